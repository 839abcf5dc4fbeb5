package io.omerta.node.transfer;

/**
 * Tells loss that the sender causes from loss that the path has anyway. Delay cannot: a short queue overflows before it shows in the
 * round trip. So the loss just after the window has shrunk counts as the path's own, and only loss well above that as congestion.
 */
final class LossRate {
    private static final double TOLERATED_MIN = 0.03;
    private static final double TOLERATED_MAX = 0.2;
    private static final double TOLERATED_PER_BACKGROUND = 1.5;
    private static final double STANDARD_DEVIATIONS = 2;

    /** The weight that a round keeps in the next. */
    private static final double MEMORY = 0.75;

    /** The background loss fades, because it may have been congestion after all. */
    private static final double BACKGROUND_MEMORY = 0.995;

    private static final int SAMPLE_MIN = 64;

    private double fragments;
    private double lost;
    private double background;
    private int sampleSize;
    private int sampled;
    private int lostInSample;

    /** Takes the fate of each transmission since the window last shrank, in their order. */
    void settled(boolean isLost) {
        fragments++;
        lost += isLost ? 1 : 0;
        if (sampled < sampleSize) {
            lostInSample += isLost ? 1 : 0;
            if (++sampled == sampleSize) {
                background += (Math.min(TOLERATED_MAX, lostInSample / (double) sampled) - background) / 2;
            }
        }
    }

    void wasNotLost() {
        lost = Math.max(0, lost - 1);
    }

    /** Ends a round, and returns whether the last few show congestion. */
    boolean endRound() {
        double tolerated = fragments * Math.min(TOLERATED_MAX, TOLERATED_MIN + TOLERATED_PER_BACKGROUND * background);
        boolean congested = lost > 1 + tolerated + STANDARD_DEVIATIONS * Math.sqrt(tolerated);
        fragments *= MEMORY;
        lost *= MEMORY;
        double plausible = (lost + 1 + STANDARD_DEVIATIONS * Math.sqrt(lost + 1)) / Math.max(1, fragments);
        background = Math.min(plausible, background * BACKGROUND_MEMORY);
        return congested;
    }

    /** Whether the path loses so much of its own that a loss says little about its capacity. */
    boolean isPathLossy() {
        return background > TOLERATED_MIN;
    }

    /** @param drained false if the new window may still overflow the queue, as after slow start */
    void shrunk(int window, boolean drained) {
        fragments = 0;
        lost = 0;
        sampleSize = drained ? Math.max(SAMPLE_MIN, window) : 0;
        sampled = 0;
        lostInSample = 0;
    }
}
