package io.omerta.node.neighbours;

import io.omerta.node.host.GuardedClock;
import io.omerta.node.host.GuardedClock.Reading;
import io.omerta.node.host.Recurring;
import io.omerta.node.ops.EventLog;
import io.omerta.node.udp.UdpMesh;
import io.omerta.protocol.wire.PeerId;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Asks the neighbours for their time, and lets the node's clock take the computer's only by their word. */
public final class NeighbourClocks implements AutoCloseable {
    /** A new neighbour is asked at the next look. */
    private static final int LOOKS_BETWEEN_QUESTIONS = 600;

    private static final int LOOKS_WHILE_IN_DOUBT = 20;

    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /**
     * For so many looks after a jump all are asked, and it is not followed. The first to answer may be a node on the same computer, which
     * tells the right time only when its own neighbours have.
     */
    private static final int LOOKS_TO_SETTLE = 5;

    private final UdpMesh mesh;
    private final Neighbours neighbours;
    private final GuardedClock clock;
    private final Function<PeerId, CompletableFuture<Long>> weights;
    private final EventLog log;
    private final ClockVotes votes = new ClockVotes();
    private final Set<PeerId> asked = ConcurrentHashMap.newKeySet();
    private final Recurring asking;

    // Of the thread that looks.
    private int looks;
    private long jumps;
    private int settlingLooks;
    private boolean wasHeld;

    /** @param weights what the word of a neighbour weighs */
    public NeighbourClocks(
            UdpMesh mesh,
            Neighbours neighbours,
            GuardedClock clock,
            Function<PeerId, CompletableFuture<Long>> weights,
            EventLog log) {
        this.mesh = mesh;
        this.neighbours = neighbours;
        this.clock = clock;
        this.weights = weights;
        this.log = log;
        this.asking = new Recurring("clocks", BETWEEN_LOOKS, BETWEEN_LOOKS, this::look);
    }

    /** Whether a node that has started may sign by the computer's clock, which is guarded from then on. */
    public boolean confirm() {
        askTheNew();
        Reading now = clock.read();
        return votes.isNotAhead(now) && clock.guard(now);
    }

    private void look() {
        Reading now = clock.read();
        votes.keep(neighbours::areConnected);
        settlingLooks = now.jumps() == jumps ? Math.max(0, settlingLooks - 1) : LOOKS_TO_SETTLE;
        jumps = now.jumps();
        boolean isInDoubt = now.isHeld() || !votes.isNotAhead(now) || !votes.isNotBehind(now);
        boolean all = looks % (isInDoubt ? LOOKS_WHILE_IN_DOUBT : LOOKS_BETWEEN_QUESTIONS) == 0 || settlingLooks > 0;
        if (looks++ % LOOKS_WHILE_IN_DOUBT == 0) {
            asked.removeAll(neighbours.withOtherClocks());
        }
        asked.removeIf(peer -> all || !neighbours.areConnected(peer));
        if (now.isHeld()) {
            judge(now);
        } else if (wasHeld) {
            log.info("this node uses the computer's clock again");
        }
        wasHeld = now.isHeld();
        askTheNew();
    }

    private void judge(Reading now) {
        if (!wasHeld) {
            log.warn(
                    "the computer's clock has jumped; the node follows it if its neighbours do",
                    "from",
                    text(now.ownNanos()),
                    "to",
                    text(now.computerNanos()));
        }
        ClockVotes.Verdict verdict = votes.between(now);
        if (verdict == ClockVotes.Verdict.COMPUTER && settlingLooks == 0) {
            clock.guard(now);
        } else if (verdict == ClockVotes.Verdict.OWN && clock.confirm(now)) {
            log.warn(
                    "the computer's clock is wrong: set it before the next start. The node goes on by its own",
                    "its neighbours say",
                    text(now.ownNanos()));
        }
    }

    private void askTheNew() {
        neighbours.connected().stream().filter(asked::add).forEach(this::ask);
    }

    private void ask(PeerId peer) {
        Reading then = clock.read();
        var unused = mesh.time(peer, PATIENCE)
                .thenCompose(theirs -> take(peer, theirs, then))
                .exceptionally(failure -> {
                    asked.remove(peer);
                    return null;
                });
    }

    private CompletableFuture<Void> take(PeerId peer, OptionalLong answer, Reading asking) {
        if (answer.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        long theirs = answer.getAsLong() - (clock.elapsedNanos() - asking.elapsedNanos()) / 2;
        // Who has the time that the computer has jumped to is about to be followed, or outvoted.
        if (ClockVotes.agree(theirs, asking.ownNanos())) {
            neighbours.clockAgrees(peer);
        } else if (!ClockVotes.agree(theirs, asking.computerNanos())) {
            neighbours.clockDiffers(peer);
        }
        return weights.apply(peer).thenAccept(weight -> votes.told(peer, theirs, weight, asking));
    }

    /** By how much the neighbours' clocks are ahead of the computer's, the middle one of them; nothing if none has told. */
    public OptionalLong offsetNanos() {
        return votes.aheadNanos(clock.read());
    }

    /** Whether the neighbours have vouched for this node's time. Peers that cannot connect then have the wrong one. */
    public boolean wasRight() {
        return votes.wasRight(clock.read());
    }

    private static String text(long nanos) {
        return Instant.EPOCH.plusNanos(nanos).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    @Override
    public void close() {
        asking.close();
    }
}
