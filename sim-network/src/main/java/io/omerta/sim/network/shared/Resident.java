package io.omerta.sim.network.shared;

import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.wire.PeerId;
import java.util.Collections;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** An identity of the economy, and where its node is. */
final class Resident {
    static final int NO_PLACE = -1;

    final int number;
    final NodeIdentity identity;

    /** That of its place, once it has had one. */
    String name;

    /** Whom it trusted when its node first ran. */
    SortedMap<PeerId, Long> introducedMicros = Collections.emptySortedMap();

    /** Its node of the network. It keeps that after it has left, until another member gets it. */
    int place = NO_PLACE;

    /** What it has had as a guest besides the shared ledger; null before its first visit. */
    @Nullable
    HeapStore disk;

    long awayUntilNanos;
    boolean hasLeft;

    /** Whether its owner lets its full node testify. */
    boolean testifies = true;

    /** Whether it has had a place that misbehaves at some time. */
    boolean isFaulty;

    int disksLost;

    /** Of the locks that it has ordered, and that are not signed yet. */
    long orderedMicros;

    Resident(int number, NodeIdentity identity, String name) {
        this.name = name;
        this.number = number;
        this.identity = identity;
    }

    PeerId id() {
        return identity.peerId();
    }
}
