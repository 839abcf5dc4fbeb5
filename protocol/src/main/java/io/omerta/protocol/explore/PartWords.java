package io.omerta.protocol.explore;

import io.omerta.protocol.wire.Fingerprint;
import java.util.Arrays;

/** Fingerprints of numbered parts of states as words in one array, for sums over the parts of many states. */
final class PartWords {
    private static final int PARTS_AT_FIRST = 1024;

    /** Two words for each part. */
    private long[] words = new long[2 * PARTS_AT_FIRST];

    private boolean[] known = new boolean[PARTS_AT_FIRST];

    boolean knows(int part) {
        return part < known.length && known[part];
    }

    void put(int part, Fingerprint fingerprint) {
        if (part >= known.length) {
            known = Arrays.copyOf(known, 2 * part);
            words = Arrays.copyOf(words, 2 * known.length);
        }
        known[part] = true;
        words[2 * part] = fingerprint.high();
        words[2 * part + 1] = fingerprint.low();
    }

    void addTo(Sum sum, int part, int times) {
        sum.add(words[2 * part], words[2 * part + 1], times);
    }
}
