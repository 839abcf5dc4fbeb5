package io.omerta.sim.study;

import java.util.Arrays;

/**
 * How a quantity stands while virtual time goes on, such as the number of nodes that are up: its integral over equal slices of
 * time. There are never more slices than a chart can show: when a change comes after the last, they become twice as wide.
 * A long rest at the end of a run leaves them as they are.
 */
public final class LevelTimeline {
    static final int SLICES = 240;

    private static final long NARROWEST_NANOS = 1_000_000;

    private final double[] integral = new double[SLICES];
    private long sliceNanos = NARROWEST_NANOS;
    private long now;
    private double level;
    private boolean moved;

    /** @param level at the start of the run */
    public LevelTimeline(double level) {
        this.level = level;
    }

    /** The level from a moment on, which no earlier change may follow. */
    public void set(long timeNanos, double newLevel) {
        if (newLevel != level) {
            until(timeNanos);
            moved = true;
            level = newLevel;
        }
    }

    public void add(long timeNanos, double change) {
        set(timeNanos, level + change);
    }

    /** Time has gone on without a change. */
    private void until(long timeNanos) {
        while (timeNanos > sliceNanos * SLICES) {
            widen();
        }
        while (now < timeNanos) {
            int slice = (int) (now / sliceNanos);
            long end = Math.min(timeNanos, (slice + 1L) * sliceNanos);
            integral[slice] += level * (end - now);
            now = end;
        }
    }

    private void widen() {
        for (int i = 0; i < SLICES / 2; i++) {
            integral[i] = integral[2 * i] + integral[2 * i + 1];
        }
        Arrays.fill(integral, SLICES / 2, SLICES, 0);
        sliceNanos *= 2;
    }

    /**
     * A replication's share of a chart of the mean level in each slice.
     *
     * @param endNanos when the replication ended
     */
    public LevelPanel panel(LevelPanel.Subject subject, long endNanos) {
        long end = Math.max(now, endNanos);
        until(Math.min(end, sliceNanos * SLICES));
        int slices = (int) ((now + sliceNanos - 1) / sliceNanos);
        return new LevelPanel(subject, moved, sliceNanos, end, Arrays.copyOf(integral, slices), level);
    }
}
