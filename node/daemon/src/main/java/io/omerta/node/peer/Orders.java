package io.omerta.node.peer;

import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.peer.v3.V3Observer;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The commands that threads have given a ledger, until it carries them out. Each gets its own outcome, in whatever order that is. */
final class Orders implements V3Observer {
    /** @param outcome a payment's id, or {@link LiveLedger.Refused}; any other command that succeeds has none */
    record Order(LedgerCommand command, CompletableFuture<Hash> outcome) {}

    /** The oldest first. */
    private final List<Order> waiting = new ArrayList<>();

    private @Nullable Order current;

    /** Comes before the command is given. */
    synchronized Order expect(LedgerCommand command) {
        Order order = new Order(command, new CompletableFuture<>());
        waiting.add(order);
        return order;
    }

    synchronized void forget(Order order) {
        waiting.remove(order);
    }

    @Override
    public synchronized void obeying(LedgerCommand command) {
        current = waiting.stream()
                .filter(order -> order.command().equals(command))
                .findFirst()
                .orElse(null);
        waiting.remove(current);
    }

    @Override
    public synchronized void paid(PeerId payee, long micros, Hash payment) {
        if (current != null) {
            current.outcome().complete(payment);
        }
    }

    @Override
    public synchronized void refused(String why) {
        if (current != null) {
            current.outcome().completeExceptionally(new LiveLedger.Refused(why));
        }
    }
}
