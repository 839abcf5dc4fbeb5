package io.omerta.sim.network.session;

import io.omerta.protocol.wire.Hash;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The hashes of the blocks that a node signed first at each height, since the run began. */
final class FirstSigned {
    /** The height of its chain before the run. */
    private final long before;

    private final List<Hash> hashes = new ArrayList<>();
    private long seen;

    FirstSigned(long before) {
        this.before = before;
        this.seen = before;
    }

    /** The chain has this height now; gives the first one that is to be looked at. */
    long lookUpTo(long height, boolean fromTheStart) {
        long first = (fromTheStart ? before : seen) + 1;
        seen = height;
        return first;
    }

    /** What was signed at a height, or null if this block is the first there. */
    @Nullable
    Hash putIfAbsent(long height, Hash hash) {
        int place = (int) (height - before - 1);
        if (place != hashes.size()) {
            return hashes.get(place);
        }
        hashes.add(hash);
        return null;
    }
}
