package io.omerta.sim.network.observe;

import io.omerta.sim.kernel.EventKernel;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * The distribution of delays, in a log-linear histogram: quantiles to within 1 %, count and mean exact. Adding two gives
 * the same whatever the order.
 */
public final class DelayDistribution {
    private static final int SIGNIFICANT_DIGITS = 2;

    /** The sum of delays outgrows a long, so whole multiples of this are counted apart. No delay is longer. */
    private static final long CARRY_NANOS = EventKernel.MAX_TIME_NANOS + 1;

    /** So many delays are kept as they are: a histogram has thousands of buckets, which a short run leaves empty. */
    private static final int FEW = 64;

    private static final byte[] NO_HISTOGRAM = {};

    private final long[] few = new long[FEW];
    private int fewCount;

    /** All delays; null while they are few. */
    private @Nullable Histogram histogram;

    private long sumNanos;
    private long carries;

    DelayDistribution() {}

    /** A distribution for as long as a study lasts: thousands of replications are to fit in memory. */
    record Packed(long[] few, byte[] histogram, long sumNanos, long carries) implements Serializable {
        DelayDistribution unpacked() {
            DelayDistribution delays = new DelayDistribution();
            Arrays.stream(few).forEach(delays::enter);
            if (histogram.length > 0) {
                delays.histogram = Histogram.decodeFromByteBuffer(ByteBuffer.wrap(histogram), 0);
                delays.histogram.setAutoResize(true);
            }
            delays.sumNanos = sumNanos;
            delays.carries = carries;
            return delays;
        }
    }

    Packed packed() {
        if (histogram == null) {
            return new Packed(Arrays.copyOf(few, fewCount), NO_HISTOGRAM, sumNanos, carries);
        }
        Histogram all = all();
        ByteBuffer bytes = ByteBuffer.allocate(all.getNeededByteBufferCapacity());
        return new Packed(
                new long[0], Arrays.copyOf(bytes.array(), all.encodeIntoByteBuffer(bytes)), sumNanos, carries);
    }

    void record(long delayNanos) {
        enter(delayNanos);
        addToSum(delayNanos);
    }

    private void enter(long delayNanos) {
        if (histogram == null && fewCount < FEW) {
            few[fewCount++] = delayNanos;
        } else {
            all().recordValue(delayNanos);
        }
    }

    /** The histogram, which from now on holds all delays. */
    private Histogram all() {
        if (histogram == null) {
            // Made as large as it is likely to get: each time it grows, it is copied.
            long longest = Arrays.stream(few, 0, fewCount).max().orElse(0);
            histogram = new Histogram(Math.max(2, longest), SIGNIFICANT_DIGITS);
            histogram.setAutoResize(true);
            for (int i = 0; i < fewCount; i++) {
                histogram.recordValue(few[i]);
            }
            fewCount = 0;
        }
        return histogram;
    }

    void add(DelayDistribution other) {
        if (other.histogram == null) {
            Arrays.stream(other.few, 0, other.fewCount).forEach(this::enter);
        } else {
            all().add(other.histogram);
        }
        addToSum(other.sumNanos);
        carries += other.carries;
    }

    private void addToSum(long nanos) {
        sumNanos += nanos;
        if (sumNanos >= CARRY_NANOS) {
            sumNanos -= CARRY_NANOS;
            carries++;
        }
    }

    /** Number of delays recorded. */
    public long count() {
        return histogram == null ? fewCount : histogram.getTotalCount();
    }

    /** Mean delay in nanoseconds; NaN if there is none. */
    public double meanNanos() {
        return ((double) carries * CARRY_NANOS + sumNanos) / count();
    }

    /**
     * The delay that a fraction {@code p} of all does not exceed, in nanoseconds to within 1 %; 0 if there is none.
     *
     * @param p in [0, 1]
     */
    public long quantileNanos(double p) {
        if (!(p >= 0 && p <= 1)) {
            throw new IllegalArgumentException("a quantile is asked for a fraction in [0, 1], not " + p);
        }
        return all().getValueAtPercentile(100 * p);
    }
}
