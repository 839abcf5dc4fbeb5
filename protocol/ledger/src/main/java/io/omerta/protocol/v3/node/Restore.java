package io.omerta.protocol.v3.node;

import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Map;

/**
 * The peers that a restored node has not heard yet. It has heard one once it holds that peer's statements and follows a member list at
 * least as new. By an older list, the testimony of later witnesses would not count, and a steward could seal against it.
 */
final class Restore {
    private static final long NOT_ANSWERED = Long.MAX_VALUE;
    private static final String KNOWS_NOBODY = "knows_nobody";

    /** The number of the list that each has answered with. */
    private final Map<PeerId, Long> unheard;

    /** Has a row while the node waits for its first peer, whoever that is. */
    private final Map<String, Boolean> flags;

    /** The lowest such number of any peer since the start. */
    private long lowestAnswer = NOT_ANSWERED;

    private boolean hasHeardSomebody;

    Restore(Store store) {
        this.unheard = store.summary("restore.unheard", Codec.PEER, Codec.LONG);
        this.flags = store.summary("restore.flags", Codec.TEXT, Codec.FLAG);
    }

    List<PeerId> unheard() {
        return List.copyOf(unheard.keySet());
    }

    boolean isOver() {
        return unheard.isEmpty() && flags.isEmpty();
    }

    /** Whether the node has only its backup to go by. Its testimony could then contradict what it has forgotten, and would reach nobody. */
    boolean isAlone() {
        return !isOver() && !hasHeardSomebody;
    }

    /** That a backup knows no peer does not mean that there is none: it may be older than the first admission. */
    void waitFor(List<PeerId> peers) {
        peers.forEach(peer -> unheard.put(peer, NOT_ANSWERED));
        if (unheard.isEmpty()) {
            flags.put(KNOWS_NOBODY, true);
        } else {
            flags.remove(KNOWS_NOBODY);
        }
    }

    void answered(PeerId peer, long listNumber) {
        unheard.replace(peer, listNumber);
        lowestAnswer = Math.min(lowestAnswer, listNumber);
    }

    /** Returns whether that makes another peer heard. */
    boolean follows(long listNumber) {
        boolean wasAlone = isAlone();
        hasHeardSomebody |= lowestAnswer <= listNumber;
        return !isOver() && (unheard.values().removeIf(needed -> needed <= listNumber) || wasAlone != isAlone());
    }

    void confirm() {
        unheard.clear();
        flags.clear();
    }
}
