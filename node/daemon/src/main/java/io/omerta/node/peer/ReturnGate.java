package io.omerta.node.peer;

import io.omerta.node.host.HostClock;
import io.omerta.node.host.HostListener;
import io.omerta.node.link.Link;
import io.omerta.node.link.LinkListener;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.peer.ChainRecovery;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.peer.Recall;
import io.omerta.protocol.peer.Recovery;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Stands between a peer and its link. While a peer sleeps or is alone, its owner may put a copy in its place, and what it would say
 * on its return would prove that it has two histories. So its absence lasts until the neighbours have told what they know of it. For use
 * by several threads.
 *
 * @param <L> the link
 */
public final class ReturnGate<L extends Link> implements Link {
    /**
     * What a gate rests on.
     *
     * @param clock the computer's, jumps included: that of a virtual machine jumps when it is put back to a snapshot
     * @param overtaken is told when another node has signed under this identity; nothing passes any more
     * @param listener is told of a fault of the program
     */
    public record Setup(
            NodeIdentity identity,
            ChainRecovery.Patience patience,
            HostClock clock,
            LivePeer peer,
            Runnable overtaken,
            HostListener listener) {}

    /** @param formerMillis up to when unknown blocks and locks are from before a restore */
    private record Signed(Chain chain, long formerMillis) {}

    /** So long a standstill is an absence: neighbours take a peer for gone by then, and a copy begins soon after. */
    private static final long SLEEP_NANOS = 45_000_000_000L;

    /** By how much an absence may have begun before it was noticed, by the clock of a copy. */
    private static final long UNNOTICED_NANOS = 300_000_000_000L;

    private static final long PULSE_SECONDS = 5;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Setup setup;
    private final ScheduledExecutorService thread =
            new ScheduledThreadPoolExecutor(1, ReturnGate::daemon, new ThreadPoolExecutor.DiscardPolicy());
    private final L link;

    // All of these are guarded by this object.
    private final Set<PeerId> neighbours = new LinkedHashSet<>();
    private final Detained detained = new Detained();
    private boolean watches;
    private boolean isAway;
    private boolean isAsking;
    private long absences;
    private long wallNanos;
    private long elapsedNanos;
    private long leftNanos;
    private long returnedNanos = Long.MIN_VALUE;
    private @Nullable Inquiry inquiry;

    /**
     * One that lets everything pass until {@link #watch}.
     *
     * @param open begins to carry messages, and tells the listener what comes
     */
    public ReturnGate(Setup setup, LinkListener peer, Function<LinkListener, L> open) {
        this.setup = setup;
        this.link = open.apply(new Arrivals(peer));
    }

    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "return gate");
        thread.setDaemon(true);
        return thread;
    }

    public L link() {
        return link;
    }

    /** The peer has begun to act. */
    public synchronized void watch() {
        watches = true;
        wallNanos = setup.clock().wallNanos();
        elapsedNanos = setup.clock().elapsedNanos();
        var unused = thread.scheduleWithFixedDelay(this::isAway, PULSE_SECONDS, PULSE_SECONDS, TimeUnit.SECONDS);
        if (neighbours.isEmpty()) {
            leave();
        }
    }

    /** Whether the peer has slept or been alone, and is not let back yet. */
    public synchronized boolean isAway() {
        if (watches) {
            long wall = setup.clock().wallNanos();
            long elapsed = setup.clock().elapsedNanos();
            if (Math.max(wall - wallNanos, elapsed - elapsedNanos) > SLEEP_NANOS) {
                leave();
            }
            wallNanos = wall;
            elapsedNanos = elapsed;
        }
        return isAway;
    }

    /** Whether it was away at a time, in milliseconds since 1970, or later. */
    public synchronized boolean wasAwaySince(long millis) {
        return isAway() || Math.floorDiv(returnedNanos, NANOS_PER_MILLI) >= millis;
    }

    private void leave() {
        leftNanos = isAway ? Math.min(leftNanos, wallNanos) : wallNanos;
        isAway = true;
        absences++;
        if (inquiry != null) {
            inquiry.giveUp();
        }
        ask();
    }

    private void ask() {
        if (isAway && !isAsking && !neighbours.isEmpty()) {
            isAsking = true;
            long absence = absences;
            var unused = setup.peer()
                    .look(peer -> new Signed(peer.chain(), Recovery.formerMillis(peer)))
                    .thenAcceptAsync(signed -> begin(signed, absence), thread)
                    .exceptionally(busy -> askLater());
        }
    }

    /** The peer had no room for the question. */
    private @Nullable Void askLater() {
        var unused = thread.schedule(() -> conclude(Inquiry.Finding.NONE, -1), 1, TimeUnit.SECONDS);
        return null;
    }

    private synchronized void begin(Signed signed, long absence) {
        if (thread.isShutdown()) {
            return;
        }
        long sinceMillis = Math.max(signed.formerMillis(), Math.floorDiv(leftNanos - UNNOTICED_NANOS, NANOS_PER_MILLI));
        Inquiry begun = new Inquiry(
                setup.identity(),
                signed.chain(),
                signed.formerMillis(),
                held -> areOfAnother(held, sinceMillis),
                setup.patience(),
                setup.clock(),
                link,
                setup.listener());
        inquiry = begun;
        neighbours.forEach(neighbour -> begun.tell(new PeerCommand.NeighbourJoined(neighbour)));
        var unused = begun.finding().thenAcceptAsync(finding -> conclude(finding, absence), thread);
        if (absence != absences) {
            begun.giveUp();
        }
    }

    private CompletableFuture<Boolean> areOfAnother(List<byte[]> statements, long sinceMillis) {
        return setup.peer().look(peer -> Recovery.showAnotherSelf(peer, statements, sinceMillis));
    }

    private synchronized void conclude(Inquiry.Finding finding, long absence) {
        endInquiry();
        if (finding == Inquiry.Finding.OVERTAKEN) {
            setup.overtaken().run();
            return;
        }
        if (isAway() && finding == Inquiry.Finding.WHOLE && absence == absences) {
            isAway = false;
            returnedNanos = wallNanos;
            detained.release(elapsedNanos);
        }
        isAsking = false;
        ask();
    }

    private void endInquiry() {
        if (inquiry != null) {
            inquiry.close();
            inquiry = null;
        }
    }

    /** What a neighbour asks about itself is answered: it may be in the same state. */
    @Override
    public synchronized void send(PeerId to, byte[] message) {
        if (isAway() && !Recall.tellsOf(to, message)) {
            detained.add(elapsedNanos, message.length, () -> link.send(to, message));
        } else {
            link.send(to, message);
        }
    }

    @Override
    public int messageBytesMax() {
        return link.messageBytesMax();
    }

    @Override
    public void close() {
        synchronized (this) {
            thread.shutdownNow();
            endInquiry();
        }
        link.close();
    }

    private final class Arrivals implements LinkListener {
        private final LinkListener peer;

        Arrivals(LinkListener peer) {
            this.peer = peer;
        }

        /** What others say would make the peer sign. */
        @Override
        public void received(PeerId from, byte[] message) {
            synchronized (ReturnGate.this) {
                if (!isAway() || Recall.asksOf(from, message)) {
                    peer.received(from, message);
                } else if (!Recall.tellsOf(setup.identity().peerId(), message)) {
                    detained.add(elapsedNanos, message.length, () -> peer.received(from, message));
                } else if (inquiry != null) {
                    inquiry.receive(from, message);
                }
            }
        }

        @Override
        public void joined(PeerId neighbour) {
            synchronized (ReturnGate.this) {
                neighbours.add(neighbour);
                if (inquiry != null) {
                    inquiry.tell(new PeerCommand.NeighbourJoined(neighbour));
                }
                ask();
            }
            peer.joined(neighbour);
        }

        @Override
        public void left(PeerId neighbour) {
            synchronized (ReturnGate.this) {
                neighbours.remove(neighbour);
                if (inquiry != null) {
                    inquiry.tell(new PeerCommand.NeighbourLeft(neighbour));
                }
                if (watches && neighbours.isEmpty()) {
                    leave();
                }
            }
            peer.left(neighbour);
        }
    }
}
