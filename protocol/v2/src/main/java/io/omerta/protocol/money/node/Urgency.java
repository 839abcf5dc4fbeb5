package io.omerta.protocol.money.node;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.statement.Statement;
import io.omerta.protocol.wire.PeerId;

/** Which neighbours are told of a statement at once. The others are told with the next greeting. */
enum Urgency {
    ALL,
    /** Enough to flood the network in seconds: providers wait only two minutes for a conflicting lock. */
    SOME,
    NONE;

    static Urgency of(Statement statement, Held about, PeerId self, long nowSeconds) {
        MoneyLock lock = about.lock;
        boolean isOwn = lock.account().equals(self) || lock.provider().equals(self);
        if (isOwn || nowSeconds > lock.serveUntilSeconds() || about.isDisputed()) {
            return ALL;
        }
        return statement.isLock() ? SOME : NONE;
    }
}
