package io.omerta.protocol.money.risk;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.ledger.Held;
import io.omerta.protocol.money.ledger.JuryAnswers;
import io.omerta.protocol.money.ledger.LedgerView;
import io.omerta.protocol.wire.PeerId;
import java.util.Map;

/** A lock in this node's favour, as {@link ProviderPolicy} reads it. */
record IncomingLock(MoneyLock lock, LedgerView ledger, JuryAnswers answers, long nowSeconds, long earnedMicros)
        implements LockView {
    @Override
    public Books books() {
        return ledger.books();
    }

    @Override
    public long receivedSeconds() {
        Held held = ledger.held(lock.id());
        return held == null ? lock.startSeconds() : held.receivedSeconds;
    }

    @Override
    public Settled settled() {
        return answers.balances(lock.amountMicros());
    }

    @Override
    public Map<PeerId, Boolean> votes() {
        return answers.votes(lock.id());
    }

    @Override
    public boolean wasOffline() {
        return ledger.absences().wasOffline();
    }
}
