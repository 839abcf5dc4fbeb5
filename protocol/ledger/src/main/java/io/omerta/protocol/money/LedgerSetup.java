package io.omerta.protocol.money;

import io.omerta.protocol.members.Membership;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.PeerId;
import java.util.SortedMap;

/** What a peer's ledger begins with. Its type selects the ledger. */
public interface LedgerSetup {
    /** What all members of the network agree on. */
    MoneyTerms terms();

    /** From when on no lock of protocol v1 begins. */
    long fromMillis();

    /** The owner's price of an hour. */
    long rateMicros();

    /** The trust limits of a peer whose journal is empty. */
    SortedMap<PeerId, Long> introducedMicros();

    /** The member list of a peer whose journal has none. */
    default Membership firstMembers() {
        return Membership.NONE;
    }

    /** A ledger that has taken no input yet. */
    PeerLedger open(NodeIdentity identity, MoneyObserver observer);
}
