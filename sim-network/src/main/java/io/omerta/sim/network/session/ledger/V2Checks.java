package io.omerta.sim.network.session.ledger;

import io.omerta.protocol.money.PeerLedger;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.node.DisputedIncome;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.money.node.OfflineReason;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Collection;
import java.util.Optional;

/** What checks ask that only the ledger of protocol v2 knows. Another ledger is always online, and disputes nothing. */
public final class V2Checks {
    private V2Checks() {}

    /** Whether contact with these neighbours keeps a node online, if the clocks agree. */
    static boolean isOnlineWith(PeerLedger ledger, Collection<PeerId> neighbours) {
        return MoneyNode.of(ledger).map(node -> node.isOnlineWith(neighbours)).orElse(true);
    }

    static boolean isOfflineByClock(PeerLedger ledger) {
        return MoneyNode.of(ledger).flatMap(MoneyNode::whyOffline).equals(Optional.of(OfflineReason.CLOCK));
    }

    public static boolean holdsDisputedIncome(PeerLedger ledger) {
        return MoneyNode.of(ledger)
                .filter(node -> DisputedIncome.of(node).heldMicros() > 0)
                .isPresent();
    }

    /** Why a lock has not paid all that was served. */
    static String whyUnpaid(PeerLedger ledger, Hash lock) {
        Optional<Books> books = MoneyNode.of(ledger).map(MoneyNode::books);
        if (!books.map(own -> own.isKnown(lock))
                .orElseGet(() -> ledger.lock(lock).isPresent())) {
            return "there is no such lock";
        }
        if (books.filter(own -> !own.isQuiet(lock)).isPresent()) {
            return "the lock is contested, or was not known for an hour";
        }
        return ledger.counted().counts(lock)
                ? "only " + ledger.counted().paidMicros(lock) + " were claimed in time"
                : "the lock is not covered, or one before it is not confirmed";
    }
}
