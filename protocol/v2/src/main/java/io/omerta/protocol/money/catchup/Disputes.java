package io.omerta.protocol.money.catchup;

import io.omerta.protocol.money.Books;
import io.omerta.protocol.money.Jury;
import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.journal.CatchUpEntry;
import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.journal.Journal;
import io.omerta.protocol.money.ledger.LedgerView;
import io.omerta.protocol.money.risk.Risk;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds disputed income, by asking the jury about locks that conflict with this node's income. A dispute outlives its locks,
 * because the ledgers still differ after they have forgotten them.
 */
public final class Disputes {
    /** Conflicting locks in one question; the rest of it is for other locks. */
    private static final int ASKED_MAX = 16;

    /** Income from one lock, and the jurors that confirm a conflicting one. */
    public record Payment(Hash lock, PeerId payer, long micros, List<PeerId> jurors, boolean isReleased) {}

    /** By incoming lock. Each needs a confirmed payment, a double spend and a fifth of the jury. */
    private final Map<Hash, Payment> disputed = new LinkedHashMap<>();

    /** For each incoming lock that the ledger holds, the locks that conflict with it or with one before it. */
    private final Map<Hash, List<Hash>> conflicts = new LinkedHashMap<>();

    /** For each of those locks, the jurors that have confirmed it. No honest node takes a confirmation back. */
    private final Map<Hash, Set<PeerId>> confirming = new LinkedHashMap<>();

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
        conflicts.clear();
        Set<Hash> all = new LinkedHashSet<>();
        for (MoneyLock income : contestedIncome()) {
            List<Hash> others = conflictsOf(income);
            conflicts.put(income.id(), others);
            all.addAll(others);
        }
        confirming.keySet().retainAll(all);
        List<Hash> asked = new ArrayList<>(all);
        if (asked.size() <= ASKED_MAX) {
            return asked;
        }
        turn = (turn + ASKED_MAX) % asked.size();
        Collections.rotate(asked, -turn);
        return asked.subList(0, ASKED_MAX);
    }

    /** Confirmed payments to this node by accounts that have signed conflicting locks. */
    private List<MoneyLock> contestedIncome() {
        Set<PeerId> doubleSpenders = risk.convictions().doubleSpenders();
        if (doubleSpenders.isEmpty()) {
            return List.of();
        }
        return risk.trades().locks().stream()
                .flatMap(id -> books.lock(id).stream())
                .filter(lock -> doubleSpenders.contains(lock.account())
                        && lock.provider().equals(self))
                .filter(lock -> books.own().counts(lock.id()) && books.own().paidMicros(lock.id()) > 0)
                .toList();
    }

    private List<Hash> conflictsOf(MoneyLock income) {
        return books.conflicts(income).stream()
                .filter(other -> clock.seconds() <= Math.max(other.keptUntilSeconds(), income.keptUntilSeconds()))
                .map(MoneyLock::id)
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
        if (conflicts.values().stream().anyMatch(others -> others.contains(lock))) {
            confirming.computeIfAbsent(lock, first -> new LinkedHashSet<>()).add(juror);
        }
    }

    /** Begins or updates disputes once all jurors have had time to answer. */
    void decide(Jury jury) {
        conflicts.forEach((id, others) -> books.lock(id).ifPresent(lock -> {
            Payment before = disputed.get(id);
            Set<PeerId> jurors = new TreeSet<>(before == null ? List.of() : before.jurors());
            others.forEach(other -> jurors.addAll(confirming.getOrDefault(other, Collections.emptySet())));
            Payment now = new Payment(
                    id,
                    lock.account(),
                    books.own().paidMicros(id),
                    List.copyOf(jurors),
                    before != null && before.isReleased());
            if (jury.isFifth(jurors) && !now.equals(before)) {
                disputed.put(id, now);
                journal.append(entry(now));
            }
        }));
    }

    /** A dispute rests while its jurors are less than a fifth, as after the owner has withdrawn their trust. */
    public List<Payment> current() {
        if (disputed.isEmpty()) {
            return List.of();
        }
        Jury jury = risk.trust().jury();
        return disputed.values().stream()
                .filter(payment -> jury.isFifth(new TreeSet<>(payment.jurors())))
                .toList();
    }

    public void release() {
        for (Payment payment : current()) {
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
        long micros = current().stream()
                .filter(payment -> !payment.isReleased())
                .mapToLong(Payment::micros)
                .sum();
        return micros > 0 && books.terms().has(MoneyRule.DISPUTED_INCOME)
                ? Math.min(micros, Math.max(0, freeMicros()))
                : 0;
    }

    /** The sum of all disputed payments. */
    long micros() {
        return current().stream().mapToLong(Payment::micros).sum();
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
            Payment before = disputed.get(income.lock());
            boolean isReleased = before != null && before.isReleased();
            disputed.put(
                    income.lock(),
                    new Payment(income.lock(), income.payer(), income.micros(), income.jurors(), isReleased));
        } else if (entry instanceof CatchUpEntry.Spendable spendable) {
            disputed.computeIfPresent(
                    spendable.lock(),
                    (lock, held) -> new Payment(lock, held.payer(), held.micros(), held.jurors(), true));
        } else {
            sided.add(((CatchUpEntry.Sided) entry).account());
        }
    }

    void checkpoint(Checkpoint out) {
        sided.forEach(account -> out.add(new CatchUpEntry.Sided(clock.seconds(), account)));
        disputed.values().forEach(payment -> out.add(entry(payment)));
        disputed.values().stream()
                .filter(Payment::isReleased)
                .forEach(payment -> out.add(new CatchUpEntry.Spendable(clock.seconds(), payment.lock())));
    }

    private CatchUpEntry entry(Payment payment) {
        return new CatchUpEntry.Disputed(
                clock.seconds(), payment.lock(), payment.payer(), payment.micros(), payment.jurors());
    }
}
