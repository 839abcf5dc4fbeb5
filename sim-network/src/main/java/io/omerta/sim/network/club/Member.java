package io.omerta.sim.network.club;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.wire.Hash;
import io.omerta.sim.network.session.SessionWorkload;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What outlasts a restart of a member's node: its keys, its disk and backup, and what has happened to it. */
final class Member {
    final int node;
    final NodeIdentity identity;
    final NodeIdentity vm;

    /** Whether its owner gives silent members 14 days to answer after a restore, instead of two. */
    final boolean isPatient;

    final BitSet neighbours = new BitSet();

    /** What others have asked of it. */
    final List<Deal> sales = new ArrayList<>();

    /** When it lost a disk. */
    final List<Integer> lossMinutes = new ArrayList<>();

    /** The chain that the journal continues. */
    Chain chain;

    List<byte[]> journal = new ArrayList<>();
    int compactedEntries;

    /** Whether the disk may lack something that the node has signed. */
    boolean isCopy;

    /** The peer that acts, or acted last on this disk. */
    @Nullable
    Peer peer;

    /** Why the node does not act; empty if it does. */
    String obstacle = "it has not started";

    /** Whether its owner has ended the wait after a restore by force. */
    boolean hasConfirmedRisk;

    int restoredMinute;

    /** Whether the steward admits it with a grant. */
    boolean isGranted;

    /** The grant that its owner has seen. */
    long grantMicros;

    /** The ledger of its node. */
    HeapStore store;

    /** When that store took each statement about money. */
    Map<Hash, Long> takenNanos = new LinkedHashMap<>();

    private record Backup(List<byte[]> journal, HeapStore store, Map<Hash, Long> takenNanos) {}

    /** By the minute in which each was made. */
    private final Map<Integer, Backup> backups = new TreeMap<>();

    Member(int node, NodeIdentity identity, NodeIdentity vm, boolean isPatient, HeapStore store) {
        this.store = store;
        this.node = node;
        this.identity = identity;
        this.vm = vm;
        this.isPatient = isPatient;
        this.chain = Chain.begin(SessionWorkload.clockMillis(0), identity.signer(), identity.hasher());
    }

    void backUp(int minute) {
        backups.put(minute, new Backup(List.copyOf(journal), store.copy(), new LinkedHashMap<>(takenNanos)));
    }

    void restoreBackup(int minute) {
        restore(Objects.requireNonNull(backups.get(minute)));
    }

    void restoreKeys() {
        Backup empty = new Backup(List.of(), store.sibling(), Collections.emptyMap());
        backups.replaceAll((minute, lost) -> empty);
        chain = Chain.begin(0, identity.signer(), identity.hasher());
        restore(empty);
    }

    private void restore(Backup backup) {
        journal = new ArrayList<>(backup.journal);
        store = backup.store.copy();
        takenNanos = new LinkedHashMap<>(backup.takenNanos);
        compactedEntries = 0;
        isCopy = true;
        peer = null;
    }
}
