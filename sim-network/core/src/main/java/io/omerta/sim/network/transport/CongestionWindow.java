package io.omerta.sim.network.transport;

/** Reno's window in segments: slow start, additive increase, and one halving for each round trip with losses. Packets are numbered in the order of sending. */
final class CongestionWindow {
    private static final int THRESHOLD_MIN = 2;

    private final int initial;
    private double segments;
    private double threshold = Double.POSITIVE_INFINITY;

    /** The last packet sent before the window shrank. */
    private long recoveryEnd = -1;

    /** The last packet sent when the window was full: a window that is not used does not grow. */
    private long filledAt = -1;

    CongestionWindow(int initial) {
        this.initial = initial;
        this.segments = initial;
    }

    boolean allows(int inFlight) {
        return inFlight < (int) segments;
    }

    void onSent(long packet, int inFlight) {
        if (!allows(inFlight)) {
            filledAt = packet;
        }
    }

    void onAcknowledged(long packet) {
        if (packet > recoveryEnd && packet <= filledAt) {
            segments += segments < threshold ? 1 : 1 / segments;
        }
    }

    void onLost(long packet, long lastSent) {
        if (packet > recoveryEnd) {
            threshold = Math.max(THRESHOLD_MIN, segments / 2);
            segments = threshold;
            recoveryEnd = lastSent;
        }
    }

    /** Timeouts in a row lower the threshold only once. */
    void onTimeout(long lastSent) {
        if (segments > 1) {
            threshold = Math.max(THRESHOLD_MIN, segments / 2);
        }
        segments = 1;
        recoveryEnd = lastSent;
    }

    void onIdle() {
        segments = Math.min(segments, initial);
    }
}
