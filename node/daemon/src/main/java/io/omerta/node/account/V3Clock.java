package io.omerta.node.account;

import io.omerta.node.wallet.WrongClock;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.wire.Hash;
import java.util.Optional;

/** What a node without neighbours can tell of its clock. The date of a payment stays in every member's history for ever. */
public final class V3Clock {
    private V3Clock() {}

    /** A neighbour's handshake would have failed, or its answer will show a clock that is wrong. */
    public static Optional<String> doubt(AccountHolder node) {
        if (node.guardsClock() || !node.connected().isEmpty()) {
            return Optional.empty();
        }
        long paidMillis = node.ledger().read(own -> lastPaidMillis(own.node(), node));
        long signedMillis = paidMillis > 0
                ? paidMillis
                : node.look(peer -> peer.chain().head().timeMillis());
        return WrongClock.unconfirmed(node.peer().nowMillis(), signedMillis);
    }

    /** 0 if the account's last entry has no date. */
    private static long lastPaidMillis(LedgerNode ledger, AccountHolder node) {
        Hash head = ledger.history().ledger().head(node.peerId());
        return head == null ? 0 : ledger.archive().statement(head).claimedMillis();
    }
}
