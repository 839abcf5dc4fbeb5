package io.omerta.node.mesh;

import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Attempts to begin a session: ever more rarely, but for ever. Each sends its hello a second time if no answer comes soon,
 * since a single loss should not cost a second.
 */
final class Attempts {
    private static final long SECOND = 1_000_000_000L;
    private static final long REPEAT_AFTER = SECOND / 4;
    private static final long WAIT_MAX = 60 * SECOND;

    /** The third attempt comes after about three seconds. */
    private static final int UDP_ONLY = 2;

    private final MeshContext context;
    private @Nullable Dial dial;
    private boolean repeated;
    private int count;
    private long nextAt;

    /** @param now time of the first one */
    Attempts(MeshContext context, long now) {
        this.context = context;
        this.nextAt = now;
    }

    boolean isDue(long now) {
        return now >= nextAt;
    }

    /** How many there were since the last success. */
    int count() {
        return count;
    }

    /** Whether UDP has been silent for so long that the next attempt uses TCP too. */
    boolean needsTcp() {
        return count >= UDP_ONLY;
    }

    /** Makes the next attempt no later than a time. */
    void dueBy(long time) {
        nextAt = Math.min(nextAt, time);
    }

    boolean isUnderWay() {
        return dial != null;
    }

    void begin(Dial next, List<InetSocketAddress> addresses, long now) {
        end();
        dial = next;
        repeated = false;
        next.sendTo(addresses);
        nextAt = now + context.about(Math.min(WAIT_MAX, SECOND << Math.min(count, Short.SIZE)));
        count++;
    }

    void repeat(List<InetSocketAddress> addresses, long now) {
        if (dial != null && !repeated && now - dial.startedAt() >= REPEAT_AFTER) {
            repeated = true;
            dial.sendTo(addresses);
        }
    }

    /** Ends the present attempt; the next one is made at a time, and those after it soon. */
    void restart(long time) {
        end();
        count = 0;
        nextAt = time;
    }

    void end() {
        if (dial != null) {
            dial.end();
            dial = null;
        }
    }

    /** When there is something to do. */
    long wakeAt() {
        return dial != null && !repeated ? Math.min(nextAt, dial.startedAt() + REPEAT_AFTER) : nextAt;
    }
}
