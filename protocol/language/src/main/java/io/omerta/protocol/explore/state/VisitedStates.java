package io.omerta.protocol.explore.state;

import io.omerta.protocol.wire.Fingerprint;
import java.util.Arrays;

/**
 * Numbers fingerprints in the order in which they come: hash compaction (Wolper and Leroy, 1993). With n states a state is
 * overlooked with probability below n^2 / 2^129.
 *
 * <p>The open-addressing table has 32 bits of each fingerprint and its number; the whole of it is kept by number, where the
 * recent ones, which a search meets again most, lie together.
 */
public final class VisitedStates {
    /** Number of a state that is not there. */
    public static final int ABSENT = -1;

    private static final int BITS_AT_FIRST = 10;
    private static final int STATES_MAX = 1 << 29;
    private static final long TAG = -1L << Integer.SIZE;
    private static final int PAGE_BITS = 12;
    private static final int PAGE = 1 << PAGE_BITS;

    /** 0 where a slot is free. Slots are in the order of the tags, so that growing reads and writes in sequence. */
    private long[] slots = new long[1 << BITS_AT_FIRST];

    private int shift = Long.SIZE - BITS_AT_FIRST;
    private long[][] pages = new long[1][];
    private int size;

    @SuppressWarnings("UnusedVariable") // keeps the compiler from leaving out the reads of prefetch
    private long fetched;

    public int size() {
        return size;
    }

    /** Reads where a fingerprint belongs. Several such reads in a row wait for memory together, not one after another. */
    public void prefetch(long high) {
        fetched += slots[(int) (high >>> shift)];
    }

    /** The number of a state, which is {@link #size} before the call if the state is new. */
    public int add(long high, long low) {
        int slot = slot(high, low);
        if (slots[slot] != 0) {
            return (int) slots[slot] - 1;
        }
        int at = size & (PAGE - 1);
        if (at == 0) {
            addPage();
        }
        long[] page = pages[size >>> PAGE_BITS];
        page[2 * at] = high;
        page[2 * at + 1] = low;
        size++;
        slots[slot] = (high & TAG) | size;
        if (2 * size > slots.length) {
            grow();
        }
        return size - 1;
    }

    /** The number of a state, or {@link #ABSENT}. */
    public int number(Fingerprint fingerprint) {
        return (int) slots[slot(fingerprint.high(), fingerprint.low())] - 1;
    }

    public long high(int number) {
        return pages[number >>> PAGE_BITS][2 * (number & (PAGE - 1))];
    }

    public long low(int number) {
        return pages[number >>> PAGE_BITS][2 * (number & (PAGE - 1)) + 1];
    }

    /** The slot of a fingerprint, or the free one where it belongs. */
    private int slot(long high, long low) {
        for (int slot = (int) (high >>> shift); ; slot = (slot + 1) & (slots.length - 1)) {
            long entry = slots[slot];
            int number = (int) entry - 1;
            if (entry == 0 || (((entry ^ high) & TAG) == 0 && high(number) == high && low(number) == low)) {
                return slot;
            }
        }
    }

    private void addPage() {
        int page = size >>> PAGE_BITS;
        if (page == pages.length) {
            pages = Arrays.copyOf(pages, 2 * page);
        }
        pages[page] = new long[2 * PAGE];
    }

    private void grow() {
        Moves.within(size, STATES_MAX, "states");
        long[] old = slots;
        slots = new long[2 * old.length];
        shift--;
        for (long entry : old) {
            if (entry != 0) {
                int slot = (int) (entry >>> shift);
                while (slots[slot] != 0) {
                    slot = (slot + 1) & (slots.length - 1);
                }
                slots[slot] = entry;
            }
        }
    }
}
