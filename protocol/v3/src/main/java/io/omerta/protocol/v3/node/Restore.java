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

    /** The number of the list that each has answered with. */
    private final Map<PeerId, Long> unheard;

    /** The lowest such number of any peer since the start. */
    private long lowestAnswer = NOT_ANSWERED;

    private boolean hasHeardSomebody;

    Restore(Store store) {
        this.unheard = store.summary("restore.unheard", Codec.PEER, Codec.LONG);
    }

    List<PeerId> unheard() {
        return List.copyOf(unheard.keySet());
    }

    boolean isOver() {
        return unheard.isEmpty();
    }

    /** Whether the node has only its backup to go by. Its testimony could then contradict what it has forgotten, and would reach nobody. */
    boolean isAlone() {
        return !isOver() && !hasHeardSomebody;
    }

    void waitFor(PeerId peer) {
        unheard.put(peer, NOT_ANSWERED);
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
    }
}
