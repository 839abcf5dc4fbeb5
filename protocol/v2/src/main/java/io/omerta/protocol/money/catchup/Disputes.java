package io.omerta.protocol.money.catchup;

import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.books.Jury;
import io.omerta.protocol.money.catchup.IncomeDisputes.Dispute;
import io.omerta.protocol.money.journal.CatchUpEntry;
import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.journal.Journal;
import io.omerta.protocol.money.ledger.LedgerView;
import io.omerta.protocol.money.risk.Risk;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/** Asks a node's jury about the locks that conflict with its income, and journals what {@link IncomeDisputes} decides. */
public final class Disputes {
    /** Conflicting locks in one question; the rest of it is for other locks. */
    private static final int ASKED_MAX = 16;

    private final IncomeDisputes disputes = new IncomeDisputes();

    /** See {@link #hasTakenSide}. */
    private final Set<PeerId> sided = new TreeSet<>();

    private int turn;

    private final Risk risk;
    private final Journal journal;
    private final MoneyClock clock;
    private final PeerId self;
    private final Books books;

    Disputes(LedgerView ledger, Risk risk, Journal journal, MoneyClock clock) {
        this.risk = risk;
        this.journal = journal;
        this.clock = clock;
        this.self = ledger.self();
        this.books = ledger.books();
    }

    /** The conflicting locks to ask about now. */
    List<Hash> toAsk() {
        List<Hash> asked = new ArrayList<>(disputes.watch(contestedIncome(), books, clock.seconds()));
        if (asked.size() <= ASKED_MAX) {
            return asked;
        }
        turn = (turn + ASKED_MAX) % asked.size();
        Collections.rotate(asked, -turn);
        return asked.subList(0, ASKED_MAX);
    }

    /** Locks in this node's favour, of accounts that have signed conflicting locks. */
    private List<MoneyLock> contestedIncome() {
        Set<PeerId> doubleSpenders = risk.convictions().doubleSpenders();
        if (doubleSpenders.isEmpty()) {
            return List.of();
        }
        return risk.trades().locks().stream()
                .flatMap(id -> books.lock(id).stream())
                .filter(lock -> doubleSpenders.contains(lock.account())
                        && lock.provider().equals(self))
                .toList();
    }

    /**
     * Whether this node has confirmed one of an account's conflicting locks, also if it has forgotten them since. A last lock that only
     * the jury knows is then from the other side, and to open the account with it would count the money twice.
     */
    boolean hasTakenSide(PeerId account) {

        if (!sided.contains(account)
                && risk.convictions().doubleSpenders().contains(account)
                && books.lastCounted(account)
                        .flatMap(books::lock)
                        .filter(last -> !books.conflicts(last).isEmpty())
                        .isPresent()) {
            sided.add(account);
            journal.append(new CatchUpEntry.Sided(clock.seconds(), account));
        }
        return sided.contains(account);
    }

    /** A juror has said that it confirms a lock. */
    void confirmedBy(PeerId juror, Hash lock) {
        disputes.confirmedBy(juror, lock);
    }

    /** Begins or updates disputes once all jurors have had time to answer. */
    void decide(Jury jury) {
        disputes.decide(jury, books).forEach(changed -> journal.append(entry(changed)));
    }

    /** The disputes that a fifth of the present jury upholds. */
    public List<Dispute> current() {
        return disputes.current(risk.trust()::jury);
    }

    public void release() {
        for (Dispute payment : current()) {
            CatchUpEntry.Dispute entry = new CatchUpEntry.Spendable(clock.seconds(), payment.lock());
            apply(entry);
            journal.append(entry);
        }
    }

    /** The node's free money after its last lock, without what is held. */
    public long spendableMicros() {
        return freeMicros() - heldMicros();
    }

    private long freeMicros() {

        Settled own = books.own();
        return books.lastLock(self).map(last -> own.freeAfterMicros(last.id())).orElseGet(() -> own.freeMicros(self));
    }

    /** The part of the balance that is spent only on the owner's order. */
    public long heldMicros() {
        return IncomeDisputes.heldMicros(current(), freeMicros(), books.terms());
    }

    /** The sum of all disputed payments. */
    long micros() {
        return current().stream().mapToLong(Dispute::micros).sum();
    }

    /** The disputed income that is spent already. */
    public long shortfallMicros() {
        return Math.max(0, micros() - Math.max(0, freeMicros()));
    }

    /** The earliest deadline still to come of the own locks that need the shortfall. */
    public OptionalLong deadlineSeconds() {
        if (shortfallMicros() == 0) {
            return OptionalLong.empty();
        }
        long disputedMicros = micros();
        return books.lastLock(self).stream()
                .flatMap(books::line)
                .takeWhile(lock -> books.own().freeAfterMicros(lock.id()) < disputedMicros)
                .mapToLong(MoneyLock::deadlineSeconds)
                .filter(deadline -> deadline > clock.seconds())
                .min();
    }

    void apply(CatchUpEntry.Dispute entry) {
        if (entry instanceof CatchUpEntry.Disputed income) {
            disputes.put(income.lock(), income.payer(), income.micros(), income.jurors());
        } else if (entry instanceof CatchUpEntry.Spendable spendable) {
            disputes.release(spendable.lock());
        } else {
            sided.add(((CatchUpEntry.Sided) entry).account());
        }
    }

    void checkpoint(Checkpoint out) {
        sided.forEach(account -> out.add(new CatchUpEntry.Sided(clock.seconds(), account)));
        disputes.all().forEach(payment -> out.add(entry(payment)));
        disputes.all().stream()
                .filter(Dispute::isReleased)
                .forEach(payment -> out.add(new CatchUpEntry.Spendable(clock.seconds(), payment.lock())));
    }

    private CatchUpEntry entry(Dispute payment) {
        return new CatchUpEntry.Disputed(
                clock.seconds(), payment.lock(), payment.payer(), payment.micros(), payment.jurors());
    }
}
