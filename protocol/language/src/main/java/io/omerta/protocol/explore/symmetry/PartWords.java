package io.omerta.protocol.explore.symmetry;

import io.omerta.protocol.explore.state.Sum;
import io.omerta.protocol.wire.Fingerprint;
import java.util.Arrays;

/** Fingerprints of numbered parts of states as words in one array, for sums over the parts of many states. */
final class PartWords {
    private static final int PARTS_AT_FIRST = 1024;

    /** Two words for each part. The first is complemented, so that a fingerprint of nothing is not taken for none. */
    private long[] words = new long[2 * PARTS_AT_FIRST];

    /** May be false of one fingerprint in 2^64, which is then put again. */
    boolean knows(int part) {
        return 2 * part < words.length && words[2 * part] != 0;
    }

    void put(int part, Fingerprint fingerprint) {
        if (2 * part >= words.length) {
            words = Arrays.copyOf(words, 4 * part);
        }
        words[2 * part] = ~fingerprint.high();
        words[2 * part + 1] = fingerprint.low();
    }

    void addTo(Sum sum, int part, int times) {
        sum.add(~words[2 * part], words[2 * part + 1], times);
    }
}
