package io.omerta.node.transfer;

import java.util.Arrays;

/**
 * Which of the latest numbers of a sequence were seen, by the ring of RFC 6479: numbers far below the highest count as seen.
 */
public final class SequenceWindow {
    private final long[] ring;
    private long highest = -1;

    /** @param size how many numbers it tells apart at least; a multiple of 64 */
    public SequenceWindow(int size) {
        // One word more than the window: a new word is cleared while all of the window stays known.
        ring = new long[Integer.highestOneBit(size / Long.SIZE) * 2];
    }

    /** Whether a number was seen, or is too low to know. */
    public boolean covers(long number) {
        return number < 0
                || (number <= highest
                        && ((highest >>> 6) - (number >>> 6) >= ring.length || (word(number) >>> number & 1) != 0));
    }

    /** Notes a number that is not covered. */
    public void add(long number) {
        if (number > highest) {
            long words = Math.min(ring.length, (number >>> 6) - (highest >> 6));
            for (long i = 0; i < words; i++) {
                ring[place((number >>> 6) - i)] = 0;
            }
            highest = number;
        }
        ring[place(number >>> 6)] |= 1L << number;
    }

    /** The highest number seen, or -1. */
    public long highest() {
        return highest;
    }

    /** Forgets everything. */
    public void clear() {
        Arrays.fill(ring, 0);
        highest = -1;
    }

    private long word(long number) {
        return ring[place(number >>> 6)];
    }

    private int place(long word) {
        return (int) word & ring.length - 1;
    }
}
