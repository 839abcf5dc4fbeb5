package io.omerta.sim.network.session;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.wire.Hash;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The hashes of the blocks that a node signed first at each height, since the run began. */
final class FirstSigned {
    /** The height of its chain before the run. */
    private final long before;

    /** Its chain as long as that has only grown: it says what was signed, and nothing else need be written down. */
    private @Nullable Chain onlyGrown;

    /** From the first time on that the chain was built anew. */
    private @Nullable List<Hash> hashes;

    private long seen;

    FirstSigned(long before) {
        this.before = before;
        this.seen = before;
    }

    /** The node has this chain now; gives the first height that is to be looked at. */
    long lookUpTo(Chain chain, boolean fromTheStart) {
        if (fromTheStart && onlyGrown != null) {
            hashes = new ArrayList<>();
            for (long height = before + 1; height <= seen; height++) {
                hashes.add(Objects.requireNonNull(onlyGrown.hashAt(height)));
            }
        }
        onlyGrown = hashes == null ? chain : null;
        long first = (fromTheStart ? before : seen) + 1;
        seen = chain.height();
        return first;
    }

    /** What was signed at a height, or null if this block is the first there. */
    @Nullable
    Hash putIfAbsent(long height, Hash hash) {
        if (hashes == null) {
            return null;
        }
        int place = (int) (height - before - 1);
        if (place != hashes.size()) {
            return hashes.get(place);
        }
        hashes.add(hash);
        return null;
    }
}
