package io.omerta.scenarios.run.compare;

import io.omerta.sim.kernel.VirtualTime;

/**
 * One event of a trace.
 *
 * @param index number in the trace, from 0
 * @param timeNanos virtual time
 * @param source entity that scheduled it; 0 is control, n + 1 is node n
 * @param counter the source's own number for it
 * @param type name of its type
 * @param target entity it was for
 */
public record TracedEvent(
        long index, long timeNanos, int source, long counter, String type, int target, long a, long b, long c) {
    /** Whether they differ at most in the number that the source gave them. */
    boolean isLike(TracedEvent other) {
        return equals(new TracedEvent(
                other.index,
                other.timeNanos,
                other.source,
                counter,
                other.type,
                other.target,
                other.a,
                other.b,
                other.c));
    }

    /** A digest of events with this one after them; the same for events that are {@linkplain #isLike alike}. */
    long addedTo(long digest) {
        long sum = digest;
        for (long field : new long[] {timeNanos, source, type.hashCode(), target, a, b, c}) {
            sum = (sum + field + 1) * 0x9e3779b97f4a7c15L;
            sum ^= sum >>> 32;
        }
        return sum;
    }

    /** The event in one line. */
    public String text() {
        String who = source == 0 ? "control" : "node " + (source - 1);
        return "#" + index + " at " + VirtualTime.format(timeNanos) + ": \"" + type + "\" from " + who + " (its event "
                + counter + ") to " + target + ", payload " + a + " " + b + " " + c;
    }
}
