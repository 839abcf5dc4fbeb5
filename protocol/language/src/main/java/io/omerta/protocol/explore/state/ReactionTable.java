package io.omerta.protocol.explore.state;

/** The number of the first reaction to each input of a member's state: an open-addressing table that is only added to. */
final class ReactionTable {
    static final int UNKNOWN = -1;

    private static final int SLOTS_AT_FIRST = 4;

    /** For each slot the input and 1 more than the number; 0 where it is free. */
    private long[] words = new long[2 * SLOTS_AT_FIRST];

    private int size;

    int get(long input) {
        return (int) words[slot(input) + 1] - 1;
    }

    void put(long input, int reaction) {
        if (4 * size >= words.length) {
            long[] old = words;
            words = new long[2 * old.length];
            for (int at = 0; at < old.length; at += 2) {
                if (old[at + 1] != 0) {
                    System.arraycopy(old, at, words, slot(old[at]), 2);
                }
            }
        }
        int slot = slot(input);
        words[slot] = input;
        words[slot + 1] = reaction + 1L;
        size++;
    }

    private int slot(long input) {
        int mask = words.length - 2;
        int slot = (int) (input * 0x9E3779B97F4A7C15L >>> 40) & mask;
        while (words[slot] != input && words[slot + 1] != 0) {
            slot = (slot + 2) & mask;
        }
        return slot;
    }
}
