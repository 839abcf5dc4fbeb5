package io.omerta.node.peer;

import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.peer.v3.V3Observer;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The ledger of a running peer, for other threads. No order waits for another.
 * An order that has had no effect throws {@link Refused}. After any other {@link IllegalStateException}, as when the peer has stopped,
 * it may have been carried out.
 */
public final class LiveLedger {
    private static final long POLL_MILLIS = 200;

    /** The order has had no effect, and will have none. */
    public static final class Refused extends IllegalStateException {
        private static final long serialVersionUID = 1;

        Refused(String why) {
            super(why);
        }
    }

    private final LivePeer peer;

    public LiveLedger(LivePeer peer) {
        this.peer = peer;
    }

    /** Looks at the ledger between two inputs. */
    public <T> T read(Function<PeerLedger, T> question) {
        return await(peer.look(own -> question.apply(own.ledger())));
    }

    /** The same, when all that it can see is on the disk. For answers after which an owner would not pay or sign again. */
    public <T> T readSynced(Function<PeerLedger, T> question) {
        return await(peer.lookWhenSynced(own -> question.apply(own.ledger())));
    }

    /** Sets who else is told, on the host's thread, what the ledger does. */
    public void listen(V3Observer listener) {
        peer.book().ofLedger().listen(listener);
    }

    /** Returns when the command has been carried out and is on the disk. */
    public void order(LedgerCommand command) {
        var unused = carryOut(command);
    }

    /** Returns the payment's id when it is on the disk. It waits a few seconds at most for the exchange with the payee. */
    public Hash pay(PeerId payee, long micros) {
        return pay(new LedgerCommand.Pay(payee, micros));
    }

    /** The same for any form of the command. */
    public Hash pay(LedgerCommand.Pay command) {
        return carryOut(command).orElseThrow();
    }

    private Optional<Hash> carryOut(LedgerCommand command) {
        Orders orders = peer.book().ofLedger().orders();
        Orders.Order order = orders.expect(command);
        CompletableFuture<Hash> outcome = order.outcome();
        try {
            if (!peer.command(command.toInput())) {
                throw new Refused("the node is too busy to take a command; try again in a moment");
            }
            while (command instanceof LedgerCommand.Pay && !isDoneSoon(outcome)) {
                // Fails once the peer has stopped, which would never answer.
                var unused = read(ledger -> true);
            }
            var unused = await(peer.lookWhenSynced(synced -> true));
            return outcome.isDone() ? Optional.of(await(outcome)) : Optional.empty();
        } finally {
            orders.forget(order);
        }
    }

    private static boolean isDoneSoon(CompletableFuture<?> outcome) {
        return outcome.handle((any, failure) -> true)
                .completeOnTimeout(false, POLL_MILLIS, TimeUnit.MILLISECONDS)
                .join();
    }

    private static <T> T await(CompletableFuture<T> answer) {
        try {
            return answer.join();
        } catch (CompletionException e) {
            Throwable cause = Objects.requireNonNull(e.getCause());
            throw cause instanceof Refused refused ? refused : new IllegalStateException(cause.getMessage(), cause);
        }
    }
}
