package io.omerta.protocol.explore.state;

import io.omerta.protocol.explore.setup.Domains;
import java.util.Arrays;

/** The clock, and when the timers that run are due: an immutable value. */
public final class Due {
    public static final long NEVER = Long.MAX_VALUE;

    /** No timer runs. */
    static final Due NONE = new Due(Domains.NOW_MILLIS, new long[0]);

    /** The key of no timer. */
    private static final long CLOCK = -1;

    private final long nowMillis;

    /** For each timer that runs its {@link #key} and when it is due, in the order of the keys. */
    private final long[] timers;

    private Due(long nowMillis, long[] timers) {
        this.nowMillis = nowMillis;
        this.timers = timers;
    }

    private static long key(int member, int timer) {
        return (long) member * Long.SIZE + timer;
    }

    /** As machines see it. */
    public long nowMillis() {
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
    public long next() {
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
            if (reaction.starts(timer)) {
                next[size++] = key;
                next[size++] = nowMillis + reaction.delayMillis(timer);
            }
        }
        System.arraycopy(timers, at, next, size, timers.length - at);
        return new Due(nowMillis, Arrays.copyOf(next, size + timers.length - at));
    }

    /** Adds its fingerprint: the sum of those of the clock and of each timer. */
    public void addTo(Sum sum) {
        sum.addPair(CLOCK, nowMillis, 1);
        for (int at = 0; at < timers.length; at += 2) {
            sum.addPair(timers[at], timers[at + 1], 1);
        }
    }

    /**
     * Adds by how much the fingerprint is another {@link #after} a reaction.
     *
     * @param atMillis the clock when the member reacts
     */
    public void addChange(Sum sum, long atMillis, Reaction reaction) {
        if (atMillis != nowMillis) {
            sum.addPair(CLOCK, nowMillis, -1);
            sum.addPair(CLOCK, atMillis, 1);
        }
        for (long left = reaction.startedTimers() | reaction.stopped(); left != 0; left &= left - 1) {
            int timer = Long.numberOfTrailingZeros(left);
            int member = reaction.next().place;
            long was = of(member, timer);
            if (was != NEVER) {
                sum.addPair(key(member, timer), was, -1);
            }
            if (reaction.starts(timer)) {
                sum.addPair(key(member, timer), atMillis + reaction.delayMillis(timer), 1);
            }
        }
    }
}
