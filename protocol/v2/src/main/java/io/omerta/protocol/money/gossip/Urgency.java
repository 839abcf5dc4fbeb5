package io.omerta.protocol.money.gossip;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.ledger.LedgerEvent;
import io.omerta.protocol.wire.PeerId;

/** Which neighbours are told of a statement at once. The others are told with the next greeting. */
enum Urgency {
    ALL,
    /** Enough to flood the network in seconds: providers wait only two minutes for a conflicting lock. */
    SOME,
    NONE;

    static Urgency of(LedgerEvent.Addition added, PeerId self, long nowSeconds) {
        MoneyLock lock = added.lock();
        boolean isOwn = lock.account().equals(self) || lock.provider().equals(self);
        if (isOwn || nowSeconds > lock.serveUntilSeconds() || added.exceedsClosing()) {
            return ALL;
        }
        return added.statement().isLock() ? SOME : NONE;
    }
}
