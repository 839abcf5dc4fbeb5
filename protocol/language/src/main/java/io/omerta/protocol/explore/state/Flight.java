package io.omerta.protocol.explore.state;

import java.util.Arrays;

/**
 * Letters on their way, as an array of words that is never written to. A word has the number of a letter, how many copies
 * of it there are, and what a search asks of every letter, so that it need not look at the letter itself.
 *
 * <p>A bag has one word for equal letters, in the order of their numbers. Where channels are ordered there is one for each
 * copy, oldest first.
 */
public final class Flight {
    private static final long[] EMPTY = {};

    private static final int SIX_BITS = 63;
    private static final int TO_SHIFT = 6;
    private static final long OF_LIAR = 1L << 12;
    private static final int COPIES_SHIFT = 13;
    private static final int NUMBER_SHIFT = 37;
    private static final int COPIES_MAX = (1 << (NUMBER_SHIFT - COPIES_SHIFT)) - 1;
    private static final int NUMBER_MAX = (int) (Long.MAX_VALUE >>> NUMBER_SHIFT);
    private static final long COPY = 1L << COPIES_SHIFT;

    private Flight() {}

    public static long[] empty() {
        return EMPTY;
    }

    /** One copy of a letter. */
    public static long word(Letter letter) {
        return (long) Moves.within(letter.number(), NUMBER_MAX, "different messages") << NUMBER_SHIFT
                | COPY
                | (letter.from().byzantine() || letter.to().byzantine() ? OF_LIAR : 0)
                | (long) letter.to().place() << TO_SHIFT
                | (letter.kind() & SIX_BITS);
    }

    public static int number(long word) {
        return (int) (word >>> NUMBER_SHIFT);
    }

    public static int copies(long word) {
        return (int) (word >>> COPIES_SHIFT) & COPIES_MAX;
    }

    /** Place of the recipient. */
    public static int to(long word) {
        return (int) (word >>> TO_SHIFT) & SIX_BITS;
    }

    /** The bit of its {@link Letter#kind}. */
    public static long kindBit(long word) {
        return 1L << (word & SIX_BITS);
    }

    /** Whether it is from a liar or to one. */
    public static boolean isOfLiar(long word) {
        return (word & OF_LIAR) != 0;
    }

    /** With one copy less, which may leave none. */
    public static long fewer(long word) {
        return word - COPY;
    }

    /** Without one copy of the letter at a place. */
    public static long[] without(long[] flight, int place) {
        boolean isLast = copies(flight[place]) == 1;
        long[] rest = Arrays.copyOf(flight, flight.length - (isLast ? 1 : 0));
        if (isLast) {
            System.arraycopy(flight, place + 1, rest, place, rest.length - place);
        } else {
            rest[place] -= COPY;
        }
        return rest;
    }

    static long[] withoutThoseTo(long[] flight, int member) {
        long[] rest = new long[flight.length];
        int size = 0;
        for (long word : flight) {
            if (to(word) != member) {
                rest[size++] = word;
            }
        }
        return Arrays.copyOf(rest, size);
    }

    /** @param sent words of one copy each */
    static long[] and(long[] flight, long[] sent, boolean ordered) {
        if (sent.length == 0) {
            return flight;
        }
        long[] more = Arrays.copyOf(flight, flight.length + sent.length);
        if (ordered) {
            System.arraycopy(sent, 0, more, flight.length, sent.length);
            return more;
        }
        int size = flight.length;
        for (long word : sent) {
            size = insert(more, size, word);
        }
        return size == more.length ? more : Arrays.copyOf(more, size);
    }

    /** Puts one copy into a bag that is being built and has room. Its number of words afterwards. */
    public static int insert(long[] bag, int size, long word) {
        int at = size;
        while (at > 0 && bag[at - 1] >= word) {
            at--;
        }
        if (at < size && number(bag[at]) == number(word)) {
            Moves.within(copies(bag[at]) + 1, COPIES_MAX, "copies of a message in flight");
            bag[at] += COPY;
            return size;
        }
        System.arraycopy(bag, at, bag, at + 1, size - at);
        bag[at] = word;
        return size + 1;
    }
}
