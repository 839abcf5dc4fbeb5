package io.omerta.protocol.explore.state;

import io.omerta.protocol.wire.Fingerprint;
import io.omerta.protocol.wire.StructuralHash;

/** A sum of fingerprints, half by half: the fingerprint of a bag, from which parts can be taken out again. */
public final class Sum {
    /** Sets pairs apart from other parts. */
    private static final long PAIR = -1;

    public long high;
    public long low;

    private final StructuralHash part = new StructuralHash();

    public void set(long newHigh, long newLow) {
        high = newHigh;
        low = newLow;
    }

    /** @param times negative to take out */
    public void add(long partHigh, long partLow, int times) {
        high += times * partHigh;
        low += times * partLow;
    }

    public void add(Fingerprint part, int times) {
        add(part.high(), part.low(), times);
    }

    /** Adds the fingerprint of two numbers. */
    void addPair(long first, long second, int times) {
        part.clear().add(PAIR).add(first).add(second);
        add(part.high(), part.low(), times);
    }

    public Fingerprint fingerprint() {
        return new Fingerprint(high, low);
    }
}
