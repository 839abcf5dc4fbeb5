package io.omerta.protocol.explore.symmetry;

import java.util.Arrays;

/**
 * Remembers some words for each part of a state and {@link Naming}, side by side in one array. There may be as many namings as
 * orders of members, so it forgets everything when it is full: what a search needs now is soon there again.
 */
final class NamedRows {
    private static final int ROWS_AT_FIRST = 1 << 10;
    private static final int WORDS_MAX = 1 << 24;
    private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;

    /** A row begins with its part plus one, which is 0 in a free row, and its naming. */
    private static final int KEY_WORDS = 2;

    private final int rowWords;
    private final int wordsMax;
    private long[] words;
    private int rows = ROWS_AT_FIRST;
    private int taken;

    /** @param width words that are remembered in a row */
    NamedRows(int width) {
        this(width, WORDS_MAX);
    }

    /** @param wordsMax beyond which it does not grow */
    NamedRows(int width, int wordsMax) {
        this.rowWords = KEY_WORDS + width;
        this.wordsMax = wordsMax;
        this.words = new long[rows * rowWords];
    }

    /** Where the words of a row begin, until the next is added; negative if there is no such row. */
    int find(int part, long naming) {
        int at = place(part, naming);
        return words[at] == 0 ? -1 : at + KEY_WORDS;
    }

    /** Adds a row of zeros that is not there yet, and tells where it begins. */
    int add(int part, long naming) {
        if (2 * taken >= rows) {
            makeRoom();
        }
        int at = place(part, naming);
        words[at] = part + 1L;
        words[at + 1] = naming;
        taken++;
        return at + KEY_WORDS;
    }

    long get(int at) {
        return words[at];
    }

    void set(int at, long word) {
        words[at] = word;
    }

    /** Of the row, or of the free one that it would take. */
    private int place(int part, long naming) {
        long mixed = (naming * GOLDEN_RATIO + part) * GOLDEN_RATIO;
        int at = (int) (mixed >>> Long.numberOfLeadingZeros(rows - 1L)) * rowWords;
        while (words[at] != 0 && (words[at] != part + 1L || words[at + 1] != naming)) {
            at = at + rowWords == words.length ? 0 : at + rowWords;
        }
        return at;
    }

    private void makeRoom() {
        if (2 * words.length > wordsMax) {
            Arrays.fill(words, 0);
            taken = 0;
            return;
        }
        long[] fewer = words;
        rows *= 2;
        words = new long[rows * rowWords];
        for (int at = 0; at < fewer.length; at += rowWords) {
            if (fewer[at] != 0) {
                System.arraycopy(fewer, at, words, place((int) (fewer[at] - 1), fewer[at + 1]), rowWords);
            }
        }
    }
}
