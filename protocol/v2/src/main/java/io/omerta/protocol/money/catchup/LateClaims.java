package io.omerta.protocol.money.catchup;

import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.journal.CatchUpEntry.LateClaim;
import io.omerta.protocol.money.journal.Journal;
import io.omerta.protocol.money.ledger.Held;
import io.omerta.protocol.money.ledger.Ledger;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Claims that contradict how this ledger had settled their lock. Nodes that received one in time have settled another amount, and may
 * all be outside this node's jury. Only the owner is told: the ledger cannot tell such a split from a claim that reached nobody.
 */
public final class LateClaims {
    private static final long SHOWN_SECONDS = 14L * MoneyTerms.DAY;

    /** Journalled, since its lock is pruned once the payer spends the returned money. */
    private @Nullable LateClaim largest;

    private final Ledger ledger;
    private final Journal journal;
    private final MoneyClock clock;

    LateClaims(Ledger ledger, Journal journal, MoneyClock clock) {
        this.ledger = ledger;
        this.journal = journal;
        this.clock = clock;
    }

    /** A claim has entered the ledger. */
    public void accepted(Held.Shown claim) {
        MoneyLock lock = claim.on().lock;
        Settled settled = ledger.books().own();
        if (!settled.counts(lock.id()) || claim.on().wasOpenedExpired()) {
            return;
        }
        long returned = claim.worthMicros() - settled.capMicros(lock.id());
        long overpaid = claim.isLast() ? settled.paidMicros(lock.id()) - claim.worthMicros() : 0;
        long micros = Math.max(returned, overpaid);
        if (micros > largest().map(LateClaim::micros).orElse(0L)) {
            largest = new LateClaim(clock.seconds(), lock.account(), lock.provider(), micros);
            journal.append(largest);
        }
    }

    public Optional<LateClaim> largest() {
        return Optional.ofNullable(largest).filter(late -> clock.seconds() - late.seconds() < SHOWN_SECONDS);
    }

    void replay(LateClaim entry) {
        largest = entry;
    }
}
