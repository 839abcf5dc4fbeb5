package io.omerta.node.rent.payment;

import io.omerta.node.peer.NetworkTerms;
import io.omerta.protocol.money.PeerLedger;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Optional;
import java.util.function.Predicate;

/** What a consumer must know of its network's ledger, and tell its owner. Each text is empty if there is nothing to say. */
interface Advice {
    static Advice of(NetworkTerms terms) {
        return terms.v3() == null ? new V2Advice() : new V3Advice();
    }

    /** Why the node signs no lock. */
    String obstacle(PeerLedger ledger);

    /** Why an amount cannot be locked now; empty if it can. */
    Optional<String> shortfall(Peer peer, long amountMicros, long nowSeconds);

    /** Why less money is free than the owner may expect. */
    String missingFunds(Peer peer);

    /** When the unused part of a lock is free again. */
    String refund();

    /** How long a lock takes to become firm, if all goes well. */
    long firmMillis();

    /** Why a new rental does not wait for that; empty if it does. */
    String tooLate();

    /** See {@link Payment#notFirmSoon}. */
    String notFirmSoon(Optional<Payment.HoldUp> holdUp);

    /** Why a provider holds back the VM of a lock that is not firm. */
    Optional<Payment.HoldUp> holdUp(Peer peer, Hash lock, Predicate<PeerId> isConnected);
}
