package io.omerta.protocol.money.risk;

import io.omerta.protocol.money.Allowance;
import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.journal.Journal;
import io.omerta.protocol.money.journal.RiskEntry;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Optional;

/** What a node risks by paying a provider ahead. */
public final class ConsumerRisk {

    private final Books books;
    private final Belief limits;
    private final Trades trades;
    private final Journal journal;
    private final MoneyClock clock;

    ConsumerRisk(Books books, Belief limits, Trades trades, Journal journal, MoneyClock clock) {
        this.books = books;
        this.limits = limits;
        this.trades = trades;
        this.journal = journal;
        this.clock = clock;
    }

    /** Whether trust and the allowance cover so much time. */
    public boolean mayPayAhead(PeerId provider, long rateMicros, long aheadSeconds) {
        return Allowance.paysAhead(limits, trades.spentMicros(), provider, rateMicros, aheadSeconds, clock.seconds());
    }

    /** Puts an advance at risk, once for each lock; false if the lock is unknown. */
    public boolean payAhead(Hash id, long micros) {
        Optional<MoneyLock> lock = books.lock(id);
        if (lock.isPresent() && limits.riskOf(id).isEmpty()) {
            limits.pay(id, micros, lock.get().provider(), clock.seconds());
            limits.riskOf(id).ifPresent(risk -> journal.append(new RiskEntry.AtRisk(id, risk)));
        }
        return lock.isPresent();
    }

    /** Releases an advance except for the part that was not served, and returns what stays at risk. */
    public long settle(Hash lock, long lostMicros) {
        if (limits.riskOf(lock)
                .filter(risk -> risk.isPaid() && Math.max(risk.knownMicros(), risk.strangersMicros()) > lostMicros)
                .isPresent()) {
            journal.append(new RiskEntry.Reduced(clock.seconds(), lock, lostMicros));
            limits.settleAdvance(lock, lostMicros);
        }
        return limits.riskOf(lock)
                .map(risk -> risk.knownMicros() + risk.strangersMicros())
                .orElse(0L);
    }
}
