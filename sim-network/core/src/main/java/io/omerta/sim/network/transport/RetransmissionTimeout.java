package io.omerta.sim.network.transport;

import io.omerta.sim.kernel.VirtualTime;

/** The smoothed round-trip time plus four mean deviations, doubled with each timeout in a row. */
final class RetransmissionTimeout {
    private final long marginMinNanos;
    private long smoothedNanos = -1;
    private long deviationNanos;
    private long nanos = VirtualTime.SECOND;

    RetransmissionTimeout(long marginMinNanos) {
        this.marginMinNanos = marginMinNanos;
    }

    long nanos() {
        return nanos;
    }

    void onRoundTrip(long sampleNanos) {
        if (smoothedNanos < 0) {
            smoothedNanos = sampleNanos;
            deviationNanos = sampleNanos / 2;
        } else {
            deviationNanos += (Math.abs(sampleNanos - smoothedNanos) - deviationNanos) / 4;
            smoothedNanos += (sampleNanos - smoothedNanos) / 8;
        }
        nanos = smoothedNanos + Math.max(marginMinNanos, 4 * deviationNanos);
    }

    void backOff() {
        nanos = Math.max(nanos, Math.min(2 * nanos, VirtualTime.MINUTE));
    }
}
