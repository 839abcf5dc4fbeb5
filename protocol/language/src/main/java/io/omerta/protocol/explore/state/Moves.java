package io.omerta.protocol.explore.state;

import java.util.Arrays;

/**
 * The moves of one state, each as a word, in a list that is used again for the next state. Most moves lead to a known state
 * and are never more than this; {@link Successors} makes a {@link Move} of one that is to be told.
 */
public final class Moves {
    /** Index: place of the letter in flight. Number: the reaction. */
    public static final int DELIVER = 0;

    /** Index: the timer. Number: the reaction. */
    public static final int EXPIRE = 1;

    /** Index: the call. Number: the reaction. */
    public static final int CALL = 2;

    /** Index: place of the letter in flight. Number: the letter. */
    public static final int LOSE = 3;

    /** Index: place of the letter in flight. Number: the letter. */
    static final int REPEAT = 4;

    /** Number: the letter. */
    public static final int LIE = 5;

    /** Index: place of the member. */
    public static final int CRASH = 6;

    /** The word of no move at all. */
    public static final long NONE = 7;

    private static final int KINDS = 7;
    private static final int INDEX_SHIFT = 3;
    private static final int INDEX_MAX = (1 << 18) - 1;
    private static final int NUMBER_SHIFT = 21;
    private static final int NUMBER_MAX = (1 << 28) - 1;
    private static final int SENT_SHIFT = 49;
    private static final int SENT_MAX = (1 << 15) - 2;

    private long[] words = new long[64];
    private int size;

    void clear() {
        size = 0;
    }

    public int size() {
        return size;
    }

    public long get(int place) {
        return words[place];
    }

    void add(int kind, int index, int number) {
        add(kind
                | (long) within(index, INDEX_MAX, "calls, or messages in flight") << INDEX_SHIFT
                | (long) within(number, NUMBER_MAX, "different steps of state machines") << NUMBER_SHIFT);
    }

    private void add(long move) {
        if (size == words.length) {
            words = Arrays.copyOf(words, 2 * size);
        }
        words[size++] = move;
    }

    /** An input during which the member crashes, when so many of its messages have left. */
    void addInterrupted(long input, int sent) {
        add(input | (within(sent, SENT_MAX, "messages of one step") + 1L) << SENT_SHIFT);
    }

    public static int kind(long move) {
        return (int) move & KINDS;
    }

    public static int index(long move) {
        return (int) (move >>> INDEX_SHIFT) & INDEX_MAX;
    }

    public static int number(long move) {
        return (int) (move >>> NUMBER_SHIFT) & NUMBER_MAX;
    }

    /** Whether a member takes an input, interrupted or not. */
    public static boolean isInput(long move) {
        return kind(move) <= CALL;
    }

    public static boolean isInterrupted(long move) {
        return move >>> SENT_SHIFT != 0;
    }

    /** Messages that have left when an input is interrupted. */
    static int sent(long move) {
        return (int) (move >>> SENT_SHIFT) - 1;
    }

    /** A number for which a word has room. */
    static int within(int number, int most, String what) {
        if (number > most) {
            throw new IllegalArgumentException(
                    "an exploration has at most " + most + " " + what + "; explore a smaller session, or fewer moves");
        }
        return number;
    }
}
