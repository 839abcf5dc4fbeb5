package io.omerta.node.peer;

import io.omerta.node.host.Carrier;
import io.omerta.node.host.HostClock;
import io.omerta.node.host.HostListener;
import io.omerta.node.host.LiveHost;
import io.omerta.node.link.Link;
import io.omerta.node.link.LinkListener;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.InMemoryJournal;
import io.omerta.protocol.host.HostLimits;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.peer.ChainRecovery;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.peer.Recall;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Gets the chain of an identity of which only the keys are left from whoever has met it. */
public final class LostChain {
    private static final int NUMBERS_MAX = 4_096;
    private static final int INPUTS_MAX = 1_024;
    private static final long INPUT_BYTES_MAX = 64 << 20;
    private static final long POLL_MILLIS = 200;
    private static final long ANSWERS_NANOS = 10_000_000_000L;

    private volatile @Nullable Link link;

    private final boolean allowsGap;

    /** When the first member answered. */
    private volatile @Nullable Long answeredNanos;

    private LostChain(boolean allowsGap) {
        this.allowsGap = allowsGap;
    }

    /**
     * Asks the peers of a link for the chain.
     *
     * @param allowsGap whether a part of the chain will do, or a new first block if the members have none
     * @param open begins to carry messages; closed at the end
     * @return the longest chain that is known to them, or nothing if nobody knows it in time
     */
    public static Optional<Chain> fetch(
            NodeIdentity identity,
            boolean allowsGap,
            HostClock clock,
            Duration patience,
            Function<LinkListener, Link> open)
            throws InterruptedException {
        return new LostChain(allowsGap).ask(identity, clock, patience, open);
    }

    private Optional<Chain> ask(
            NodeIdentity identity, HostClock clock, Duration patience, Function<LinkListener, Link> open)
            throws InterruptedException {
        PeerNumbers numbers = new PeerNumbers(identity.peerId(), NUMBERS_MAX);
        ChainRecovery recollection = new ChainRecovery(new ChainRecovery.Setup(
                identity,
                null,
                true,
                numbers,
                asker -> new Recall.Answer(null, List.of()),
                ChainRecovery.Patience.USUAL));
        Carrier carrier = new Carrier() {
            @Override
            public boolean isPeer(int to) {
                return numbers.peer(to).isPresent();
            }

            @Override
            public void send(int to, byte[] payload) {
                Link carrying = link;
                if (carrying != null) {
                    numbers.peer(to).ifPresent(peer -> carrying.send(peer, payload));
                }
            }
        };
        LiveHost host = LiveHost.start(
                new LiveHost.Setup(
                        "lost chain",
                        PeerNumbers.SELF,
                        HostLimits.DEFAULT,
                        INPUTS_MAX,
                        INPUT_BYTES_MAX,
                        clock,
                        new InMemoryJournal(),
                        carrier,
                        new HostListener() {}),
                recollection);
        try (Link carrying = open.apply(new Received(host, numbers, this::answered))) {
            link = carrying;
            long until = System.nanoTime() + patience.toNanos();
            while (System.nanoTime() < until) {
                Optional<Chain> found = host.look(() -> found(recollection)).get();
                if (found.isPresent()) {
                    return found;
                }
                Long answered = answeredNanos;
                if (allowsGap && answered != null && System.nanoTime() - answered > ANSWERS_NANOS) {
                    // The node's first start asks for the rest.
                    return host.look(() -> Optional.ofNullable(recollection.chain()))
                            .get()
                            .or(() -> Optional.of(Chain.begin(0, identity.signer(), identity.hasher())));
                }
                Thread.sleep(POLL_MILLIS);
            }
            return Optional.empty();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        } finally {
            host.halt();
        }
    }

    private void answered() {
        if (answeredNanos == null) {
            answeredNanos = System.nanoTime();
        }
    }

    /** All who are there have told what they know. */
    private static Optional<Chain> found(ChainRecovery recollection) {
        ChainRecovery.State state = recollection.state();
        return state == ChainRecovery.State.LISTENING
                        || state == ChainRecovery.State.AMONG_STRANGERS
                        || state == ChainRecovery.State.WHOLE
                ? Optional.ofNullable(recollection.chain())
                : Optional.empty();
    }

    private record Received(LiveHost host, PeerNumbers numbers, Runnable answered) implements LinkListener {
        @Override
        public void received(PeerId from, byte[] message) {
            answered.run();
            host.receive(numbers.number(from), message);
        }

        @Override
        public void joined(PeerId peer) {
            Input.Command input = new PeerCommand.NeighbourJoined(peer).toInput();
            host.command(input.name(), input.argument());
        }

        @Override
        public void left(PeerId peer) {
            Input.Command input = new PeerCommand.NeighbourLeft(peer).toInput();
            host.command(input.name(), input.argument());
        }
    }
}
