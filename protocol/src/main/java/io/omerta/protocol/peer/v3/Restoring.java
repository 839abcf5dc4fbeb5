package io.omerta.protocol.peer.v3;

import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.PeerId;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * Tells a restored node whom to wait for, and has a steward ask them, since most members are not its neighbours. Members that it learns
 * of meanwhile count too: one that was admitted after the backup may be the only one that holds a forgotten testimony or seal.
 */
final class Restoring {
    /** Names the table, and its only row, with the peers that the host knew when it restored the store. */
    private static final String MARK = "host.restored";

    /** Leaves room for other visitors. If these never answer, neither would the others end the wait. */
    private static final int ASKED_MAX = 32;

    /** The pause between two rounds of questions doubles while they bring no answer. */
    private static final long PAUSE_MILLIS_MIN = 10_000;

    private static final long PAUSE_MILLIS_MAX = 3_600_000;

    private final PeerId self;
    private final LedgerNode node;
    private final InputTime clock;
    private final Map<String, List<PeerId>> mark;

    /** This node and all that it has waited for. Empty unless a restore is under way. */
    private final Map<PeerId, Boolean> known;

    private long askedMillis;
    private long pauseMillis = PAUSE_MILLIS_MIN;
    private int unheardWhenAsked;

    Restoring(PeerId self, LedgerNode node, Store store, InputTime clock) {
        this.self = self;
        this.node = node;
        this.clock = clock;
        this.mark = markIn(store);
        this.known = store.summary("host.restore_known", Codec.PEER, Codec.FLAG);
    }

    static void mark(Store store, Collection<PeerId> knownPeers) {
        markIn(store).put(MARK, List.copyOf(knownPeers));
    }

    private static Map<String, List<PeerId>> markIn(Store store) {
        return store.summary(MARK, Codec.TEXT, Codec.listOf(PeerId.class));
    }

    void begin(List<PeerId> listed) {
        askedMillis = clock.millis();
        List<PeerId> ofHost = mark.remove(MARK);
        if (ofHost != null) {
            known.clear();
            known.put(self, true);
            add(ofHost);
            add(listed);
            add(node.history().members().witnesses());
        }
    }

    /** Must be called before the node follows the list, which may end its wait. */
    void listed(List<PeerId> members) {
        if (known.size() > 1 && node.office().unheardPeers().isEmpty()) {
            end();
        } else if (!known.isEmpty()) {
            add(members);
        }
    }

    /** A backup from before the first admission knows nobody, so the first neighbour stands in until a list arrives. */
    void join(PeerId neighbour) {
        if (known.size() == 1) {
            add(List.of(neighbour));
        }
    }

    /** The owner has confirmed the restore, or has had a list signed. */
    void end() {
        known.clear();
    }

    long dueMillis() {
        if (known.isEmpty()
                || !node.office().isSteward()
                || node.office().unheardPeers().isEmpty()) {
            return PeerLedger.NO_TICK;
        }
        // After the clock was set back, nobody can tell how long the pause has lasted.
        return clock.millis() < askedMillis ? clock.millis() : askedMillis + pauseMillis;
    }

    void tick() {
        if (clock.millis() < dueMillis()) {
            return;
        }
        List<PeerId> unheard = node.office().unheardPeers();
        pauseMillis =
                unheard.size() == unheardWhenAsked ? Math.min(2 * pauseMillis, PAUSE_MILLIS_MAX) : PAUSE_MILLIS_MIN;
        unheardWhenAsked = unheard.size();
        askedMillis = clock.millis();
        for (PeerId peer : unheard.subList(0, Math.min(unheard.size(), ASKED_MAX))) {
            node.links().visit(peer, askedMillis);
            node.links().reconcile(peer, askedMillis);
        }
    }

    private void add(List<PeerId> peers) {
        List<PeerId> added =
                peers.stream().filter(peer -> !known.containsKey(peer)).toList();
        added.forEach(peer -> known.put(peer, true));
        node.restored(added);
    }
}
