package io.omerta.sim.network;

import io.omerta.sim.kernel.BeyondLimit;
import io.omerta.sim.kernel.VirtualTime;
import java.util.Locale;

/** Ends a run in which timers of no length start each other for ever: its time would never pass, and its memory would fill. */
final class InstantTimers {
    /** For one node at one instant. */
    static final int MOST = 100_000;

    private final long[] atNanos;
    private final int[] counts;

    InstantTimers(int nodes) {
        this.atNanos = new long[nodes];
        this.counts = new int[nodes];
    }

    /** A timer that has run out starts one that is due at once. */
    void count(int node, long nowNanos, String timer) {
        counts[node] = atNanos[node] == nowNanos ? counts[node] + 1 : 1;
        atNanos[node] = nowNanos;
        if (counts[node] > MOST) {
            throw new BeyondLimit(String.format(
                    Locale.ROOT,
                    "time stands still at %s: timers of node %d have started more than %,d others of 0 s, the"
                            + " limit for one instant; make the zero timeout or interval positive, or very long to turn it off (the last was started by the timer \"%s\")",
                    VirtualTime.format(nowNanos),
                    node,
                    MOST,
                    timer));
        }
    }
}
