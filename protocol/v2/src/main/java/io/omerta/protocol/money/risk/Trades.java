package io.omerta.protocol.money.risk;

import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.Spending;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.journal.Journal;
import io.omerta.protocol.money.journal.RiskEntry;
import io.omerta.protocol.money.ledger.JuryAnswers;
import io.omerta.protocol.money.ledger.LedgerEvent;
import io.omerta.protocol.money.ledger.LedgerView;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** The payments between this node and others. Each adds trust in the other party once it is confirmed. */
public final class Trades {
    /** For each lock of or for this node, how much of its payment has added trust. */
    private final Map<Hash, Long> creditedMicros = new LinkedHashMap<>();

    /** Those that may still pay more. The others stay for weeks, and are looked at once an hour. */
    private final Set<Hash> open = new LinkedHashSet<>();

    private final Spending spending = new Spending();
    private Predicate<Hash> isExempt = lock -> false;

    private final LedgerView ledger;
    private final ProviderPolicy policy;
    private final JuryAnswers answers;
    private final Journal journal;
    private final MoneyClock clock;
    private final PeerId self;
    private final Books books;

    Trades(LedgerView ledger, ProviderPolicy policy, JuryAnswers answers, Journal journal, MoneyClock clock) {
        this.ledger = ledger;
        this.policy = policy;
        this.answers = answers;
        this.journal = journal;
        this.clock = clock;
        this.self = ledger.self();
        this.books = ledger.books();
    }

    /** Sets which locks add no trust. */
    public void exempt(Predicate<Hash> locks) {
        isExempt = locks;
    }

    /** The locks between this node and another, in the order of arrival. */
    public Set<Hash> locks() {
        return Collections.unmodifiableSet(creditedMicros.keySet());
    }

    long creditedMicros(Hash lock) {
        return creditedMicros.getOrDefault(lock, 0L);
    }

    /** What the node has paid in the last 30 days. */
    long spentMicros() {
        return spending.micros(clock.seconds());
    }

    /** Income that adds trust only once the jury confirms it. */
    public List<MoneyLock> awaitingJury() {
        Settled own = books.own();
        List<MoneyLock> locks = new ArrayList<>();
        creditedMicros.forEach((id, micros) -> {
            if (own.paidMicros(id) > micros && own.counts(id)) {
                books.lock(id)
                        .filter(lock -> !lock.account().equals(self) && !policy.isConfirmedByOthers(view(lock)))
                        .ifPresent(locks::add);
            }
        });
        return locks;
    }

    void accepted(LedgerEvent.Addition added) {
        MoneyLock lock = added.lock();
        if (lock.account().equals(self) != lock.provider().equals(self)) {
            creditedMicros.putIfAbsent(lock.id(), 0L);
            open.add(lock.id());
        }
        if (!added.statement().isLock()) {
            policy.claimSeen(lock, books.terms(), clock.seconds());
        }
    }

    void review(boolean isHourly) {
        if (isHourly) {
            creditedMicros.keySet().removeIf(lock -> !books.isKnown(lock));
            open.clear();
            open.addAll(creditedMicros.keySet());
        }
        open.removeIf(id -> books.lock(id).map(this::credit).orElse(true));
    }

    /** Adds what a lock has paid since the last call to the trust in the other party; true if it can pay no more. */
    private boolean credit(MoneyLock lock) {
        Settled own = books.own();
        Hash id = lock.id();
        if (!own.counts(id)) {
            return false;
        }
        long credited = creditedMicros(id);
        long more = own.paidMicros(id) - credited;
        if (more > 0 && !isExempt.test(id)) {
            if (lock.account().equals(self)) {
                RiskEntry.Traded entry = new RiskEntry.Traded(clock.seconds(), id, lock.provider(), more);
                journal.append(entry);
                apply(entry);
            } else {
                creditedMicros.put(id, credited + policy.paid(view(lock)));
            }
        }
        return more <= 0 && credited >= own.capMicros(id);
    }

    LockView view(MoneyLock incoming) {
        return new IncomingLock(incoming, ledger, answers, clock.seconds(), creditedMicros(incoming.id()));
    }

    void apply(RiskEntry.Traded trade) {
        creditedMicros.merge(trade.lock(), trade.micros(), Long::sum);
        policy.apply(trade);
        if (books.lock(trade.lock()).filter(lock -> lock.account().equals(self)).isPresent()) {
            spending.add(trade.micros(), trade.seconds());
        }
    }

    void replay(RiskEntry.Credited entry) {
        creditedMicros.put(entry.lock(), entry.micros());
    }

    void replay(RiskEntry.Spent entry) {
        spending.add(entry.micros(), entry.seconds());
    }

    void checkpoint(Checkpoint out) {
        creditedMicros.forEach((lock, micros) -> out.add(new RiskEntry.Credited(clock.seconds(), lock, micros)));
        spending.days().forEach((day, micros) -> out.add(new RiskEntry.Spent(day * MoneyTerms.DAY, micros)));
    }
}
