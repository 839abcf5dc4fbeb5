package io.omerta.protocol.host;

import java.util.function.LongConsumer;
import org.apiguardian.api.API;

/**
 * What a host notes of timers that run, by open addressing. Names with the same lower half lie side by side: a node names the timers
 * of one session so, and starts and stops them together. A part of a machine may extend it, to lend its host room for the timers of
 * that part, see {@link Machine#lendsRoomForTimers}; only the host reads and writes it.
 */
@API(status = API.Status.STABLE)
public class RunningTimers {
    /** Stands where there is no timer. */
    public static final int NONE = -1;

    /** One more than the number of a timer's start, by which one that was replaced is known; 0 in a free place. */
    private static final int RUN = 0;

    /** By which the machine knows it. */
    private static final int NAME = 1;

    /** By which the host stops it. */
    private static final int HANDLE = 2;

    private static final int WORDS = 3;

    /** Two free places, shared by all who have not had a timer yet. */
    private static final long[] UNUSED = new long[2 * WORDS];

    /** One less than the places. */
    private int mask = 1;

    private long[] words = UNUSED;
    private int count;

    public final int count() {
        return count;
    }

    /** Place of the timer of a name, or {@link #NONE}. */
    public final int named(long name) {
        for (int place = home(name); isTaken(place); place = after(place)) {
            if (words[WORDS * place + NAME] == name) {
                return place;
            }
        }
        return NONE;
    }

    /** Place of the timer of a start, or {@link #NONE}; looks at them all. */
    public final int startedAs(long run) {
        for (int place = 0; place <= mask; place++) {
            if (run(place) == run) {
                return place;
            }
        }
        return NONE;
    }

    public final long name(int place) {
        return words[WORDS * place + NAME];
    }

    public final long run(int place) {
        return words[WORDS * place + RUN] - 1;
    }

    public final long handle(int place) {
        return words[WORDS * place + HANDLE];
    }

    /**
     * @param name of none that runs
     * @param run at least 0
     */
    @SuppressWarnings("ReferenceEquality") // a shared marker
    public final void add(long name, long run, long handle) {
        if (words == UNUSED) {
            words = new long[UNUSED.length];
        }
        // A search ends at a free place; in a large table about every second one is.
        if (++count > Math.min(mask, mask / 2 + 2)) {
            grow();
        }
        put(name, run, handle);
    }

    private void grow() {
        long[] fewer = words;
        words = new long[2 * fewer.length];
        mask = 2 * mask + 1;
        for (int at = 0; at < fewer.length; at += WORDS) {
            if (fewer[at + RUN] != 0) {
                put(fewer[at + NAME], fewer[at + RUN] - 1, fewer[at + HANDLE]);
            }
        }
    }

    private void put(long name, long run, long handle) {
        int place = home(name);
        while (isTaken(place)) {
            place = after(place);
        }
        set(place, name, run, handle);
    }

    private void set(int place, long name, long run, long handle) {
        words[WORDS * place + RUN] = run + 1;
        words[WORDS * place + NAME] = name;
        words[WORDS * place + HANDLE] = handle;
    }

    /** Those behind it move up where they may (Knuth 6.4, algorithm R). */
    public final void remove(int place) {
        int free = place;
        for (int next = after(free); isTaken(next); next = after(next)) {
            long name = words[WORDS * next + NAME];
            if (((next - home(name)) & mask) >= ((next - free) & mask)) {
                set(free, name, run(next), handle(next));
                free = next;
            }
        }
        words[WORDS * free + RUN] = 0;
        count--;
    }

    /** Forgets all, and gives the handle of each. */
    public final void clear(LongConsumer handles) {
        for (int place = 0; place <= mask; place++) {
            if (isTaken(place)) {
                handles.accept(handle(place));
            }
        }
        words = UNUSED;
        mask = 1;
        count = 0;
    }

    private boolean isTaken(int place) {
        return words[WORDS * place + RUN] != 0;
    }

    private int home(long name) {
        return ((int) name * 0x9e3779b9) >>> Integer.numberOfLeadingZeros(mask);
    }

    private int after(int place) {
        return (place + 1) & mask;
    }
}
