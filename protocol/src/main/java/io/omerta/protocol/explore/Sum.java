package io.omerta.protocol.explore;

import io.omerta.protocol.wire.Fingerprint;

/** A sum of fingerprints, half by half: the fingerprint of a bag, from which parts can be taken out again. */
final class Sum {
    long high;
    long low;

    void set(long newHigh, long newLow) {
        high = newHigh;
        low = newLow;
    }

    /** @param times negative to take out */
    void add(long partHigh, long partLow, int times) {
        high += times * partHigh;
        low += times * partLow;
    }

    void add(Fingerprint part, int times) {
        add(part.high(), part.low(), times);
    }

    Fingerprint fingerprint() {
        return new Fingerprint(high, low);
    }
}
