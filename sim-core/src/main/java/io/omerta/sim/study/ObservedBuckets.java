package io.omerta.sim.study;

/**
 * The equal buckets of time, counted from time 0, that a span of observation covers. Less than half a bucket at either end goes
 * with its neighbour: a run often ends in a burst, which would fill a sliver of time and dwarf all else.
 */
final class ObservedBuckets {
    private final long widthNanos;
    private final long fromNanos;
    private final long untilNanos;
    private final long first;
    private final long last;

    ObservedBuckets(long widthNanos, long fromNanos, long untilNanos) {
        this.widthNanos = widthNanos;
        this.fromNanos = fromNanos;
        this.untilNanos = untilNanos;
        long beginning = fromNanos / widthNanos;
        long firstHalf = fromNanos % widthNanos > widthNanos / 2 ? beginning + 1 : beginning;
        long lastHalf = untilNanos / widthNanos - (untilNanos % widthNanos < (widthNanos + 1) / 2 ? 1 : 0);
        first = firstHalf <= lastHalf ? firstHalf : beginning;
        last = Math.max(first, lastHalf);
    }

    /** The bucket in which something counts that happened at a time. */
    int bucketOf(long timeNanos) {
        return (int) Math.max(first, Math.min(last, timeNanos / widthNanos));
    }

    /** For how long a bucket was observed; 0 outside of the span. */
    long nanos(int bucket) {
        return nanosAfter(fromNanos, bucket);
    }

    /** How much of that lies after a moment. */
    long nanosAfter(long timeNanos, int bucket) {
        if (bucket < first || bucket > last) {
            return 0;
        }
        long begin = bucket == first ? fromNanos : bucket * widthNanos;
        long end = bucket == last ? untilNanos : (bucket + 1) * widthNanos;
        return Math.max(0, end - Math.max(begin, timeNanos));
    }
}
