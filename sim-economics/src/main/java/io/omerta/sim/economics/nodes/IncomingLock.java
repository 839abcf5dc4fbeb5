package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.risk.LockView;
import io.omerta.protocol.wire.PeerId;
import java.util.Collections;
import java.util.Map;

/** A lock as its payee sees it. All members are online and share one ledger, so no juror knows more. */
record IncomingLock(MoneyLock lock, Books books, long nowSeconds) implements LockView {
    @Override
    public long receivedSeconds() {
        return lock.startSeconds();
    }

    @Override
    public Settled settled() {
        return books.own();
    }

    @Override
    public Map<PeerId, Boolean> votes() {
        return Collections.emptyMap();
    }

    @Override
    public boolean wasOffline() {
        return false;
    }

    /** A lock pays only once, by its closing. */
    @Override
    public long earnedMicros() {
        return 0;
    }
}
