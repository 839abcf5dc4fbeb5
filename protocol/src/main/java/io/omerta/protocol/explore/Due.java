package io.omerta.protocol.explore;

import io.omerta.protocol.wire.StructuralHash;
import java.util.Arrays;

/** The clock, and when the timers that run are due: an immutable value. */
final class Due {
    static final long NEVER = Long.MAX_VALUE;

    /** No timer runs. */
    static final Due NONE = new Due(Domains.NOW_MILLIS, new long[0]);

    private final long nowMillis;

    /** For each timer that runs its {@link #key} and when it is due, in the order of the keys. */
    private final long[] timers;

    private final long high;
    private final long low;

    private Due(long nowMillis, long[] timers) {
        this.nowMillis = nowMillis;
        this.timers = timers;
        StructuralHash hash = new StructuralHash().add(nowMillis);
        for (long word : timers) {
            hash.add(word);
        }
        this.high = hash.high();
        this.low = hash.low();
    }

    private static long key(int member, int timer) {
        return (long) member * Long.SIZE + timer;
    }

    /** As machines see it. */
    long nowMillis() {
        return nowMillis;
    }

    /** When a timer of the member at a place is due, or {@link #NEVER}. */
    long of(int member, int timer) {
        for (int at = 0; at < timers.length; at += 2) {
            if (timers[at] == key(member, timer)) {
                return timers[at + 1];
            }
        }
        return NEVER;
    }

    /** When the next timer is due, or {@link #NEVER}. */
    long next() {
        long next = NEVER;
        for (int at = 1; at < timers.length; at += 2) {
            next = Math.min(next, timers[at]);
        }
        return next;
    }

    /** After the clock has jumped to the next timer. */
    Due jumped() {
        long next = next();
        return next == nowMillis ? this : new Due(next, timers);
    }

    /** After a member has started and stopped timers. */
    Due after(Reaction reaction) {
        long changed = reaction.startedTimers() | reaction.stopped();
        if (changed == 0) {
            return this;
        }
        long[] next = new long[timers.length + 2 * Long.bitCount(reaction.startedTimers())];
        int size = 0;
        int at = 0;
        for (long left = changed; left != 0; left &= left - 1) {
            int timer = Long.numberOfTrailingZeros(left);
            long key = key(reaction.next().place, timer);
            for (; at < timers.length && timers[at] <= key; at += 2) {
                if (timers[at] < key) {
                    next[size++] = timers[at];
                    next[size++] = timers[at + 1];
                }
            }
            Long delayMillis = reaction.started().get(timer);
            if (delayMillis != null) {
                next[size++] = key;
                next[size++] = nowMillis + delayMillis;
            }
        }
        System.arraycopy(timers, at, next, size, timers.length - at);
        return new Due(nowMillis, Arrays.copyOf(next, size + timers.length - at));
    }

    void addTo(Sum sum, int times) {
        sum.add(high, low, times);
    }
}
