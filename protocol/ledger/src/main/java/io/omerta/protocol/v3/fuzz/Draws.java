package io.omerta.protocol.v3.fuzz;

import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The random draws of one history: hashes of its seed and a counter, so they are the same on every computer. */
public final class Draws {
    private static final HashDomain DOMAIN = HashDomain.of("omerta.v3.fuzz");

    private final Hasher hasher;
    private final Value seed;

    /** The number of the next draw. */
    long drawn;

    Draws(Hasher hasher, long seed) {
        this.hasher = hasher;
        this.seed = new Value.Int(seed);
    }

    public long below(long bound) {
        return Long.remainderUnsigned(
                hasher.hash(DOMAIN, ValueList.of(seed, new Value.Int(drawn++))).word(0), bound);
    }

    public int below(int bound) {
        return (int) below((long) bound);
    }

    public <T> T any(List<T> list) {
        return list.get(below(list.size()));
    }

    boolean oneIn(int cases) {
        return below(cases) == 0;
    }

    boolean chance(double probability) {
        return probability > 0 && below(1_000_000) < probability * 1_000_000;
    }

    <T> List<T> shuffled(List<T> list) {
        List<T> shuffled = new ArrayList<>(list);
        for (int i = shuffled.size(); i > 1; i--) {
            Collections.swap(shuffled, i - 1, below(i));
        }
        return shuffled;
    }
}
