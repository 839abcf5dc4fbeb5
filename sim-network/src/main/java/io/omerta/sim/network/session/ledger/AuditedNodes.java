package io.omerta.sim.network.session.ledger;

import io.omerta.protocol.money.LedgerSetup;
import io.omerta.protocol.money.PeerLedger;
import io.omerta.protocol.wire.PeerId;
import java.util.Optional;

/** The nodes whose ledgers are audited, by number. */
public interface AuditedNodes {
    /** How many ledgers an audit checks for invariants. Checking all would take time that grows with the square of the nodes. */
    int CHECKED_LEDGERS = 32;

    int count();

    /** The id that the scenario gives a node. */
    String name(int node);

    PeerId peer(int node);

    /** The node that owns an identity, or -1. */
    int node(PeerId peer);

    /** Whether a node has followed the protocol, and kept its disk, so far. */
    boolean isHonest(int node);

    default boolean isHonest(PeerId peer) {
        int node = node(peer);
        return node >= 0 && isHonest(node);
    }

    /** What a node was configured with. */
    LedgerSetup setup(int node);

    /** Empty for a faulty node, and for one that has not joined. */
    Optional<PeerLedger> money(int node);

    /** The ledger of an honest node that has joined. */
    default PeerLedger ledger(int node) {
        return money(node).orElseThrow();
    }

    /** Ends the run if a ledger is unsound. Larger networks are sampled at even steps. */
    default void requireInvariants() {
        int step = 1 + (count() - 1) / CHECKED_LEDGERS;
        for (int node = 0; node < count(); node += step) {
            if (money(node).isPresent()) {
                ledger(node).requireInvariants(name(node));
            }
        }
    }

    /** What a correct clock shows at a virtual time. */
    long clockSeconds(long timeNanos);
}
