package io.omerta.protocol.money.node;

import io.omerta.protocol.money.Books;
import io.omerta.protocol.money.Jury;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.node.DisputedIncome.Payment;
import io.omerta.protocol.money.node.MoneyEntry.Kind;
import io.omerta.protocol.wire.ByteString;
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
import java.util.stream.Stream;

/**
 * Finds {@link DisputedIncome}, by asking the jury about locks that conflict with this node's income. A dispute outlives its locks,
 * because the ledgers still differ after they have forgotten them.
 */
final class Disputes {
    /** Conflicting locks in one question; the rest of it is for other locks. */
    private static final int ASKED_MAX = 16;

    private final MoneyNode node;

    /** By incoming lock. Each needs a confirmed payment, a double spend and a fifth of the jury. */
    private final Map<Hash, Payment> disputed = new LinkedHashMap<>();

    /** For each incoming lock that the ledger holds, the locks that conflict with it or with one before it. */
    private final Map<Hash, List<Hash>> conflicts = new LinkedHashMap<>();

    /** For each of those locks, the jurors that have confirmed it. No honest node takes a confirmation back. */
    private final Map<Hash, Set<PeerId>> confirming = new LinkedHashMap<>();

    /** See {@link #hasTakenSide}. */
    private final Set<PeerId> sided = new TreeSet<>();

    private int turn;

    Disputes(MoneyNode node) {
        this.node = node;
    }

    /** The conflicting locks to ask about now. */
    List<Hash> toAsk() {
        conflicts.clear();
        Set<Hash> all = new LinkedHashSet<>();
        for (MoneyLock income : node.dealings().contestedIncome()) {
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

    private List<Hash> conflictsOf(MoneyLock income) {
        return node.books().conflicts(income).stream()
                .filter(other -> node.nowSeconds() <= Math.max(other.keptUntilSeconds(), income.keptUntilSeconds()))
                .map(MoneyLock::id)
                .toList();
    }

    /**
     * Whether this node has confirmed one of an account's conflicting locks, also if it has forgotten them since. A last lock that only
     * the jury knows is then from the other side, and to open the account with it would count the money twice.
     */
    boolean hasTakenSide(PeerId account) {
        Books books = node.books();
        if (!sided.contains(account)
                && node.dealings().hasSpentTwice(account)
                && books.lastCounted(account)
                        .flatMap(books::lock)
                        .filter(last -> !books.conflicts(last).isEmpty())
                        .isPresent()) {
            sided.add(account);
            node.write(sidedEntry(account));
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
        conflicts.forEach((id, others) -> node.books().lock(id).ifPresent(lock -> {
            Payment before = disputed.get(id);
            Set<PeerId> jurors = new TreeSet<>(before == null ? List.of() : before.jurors());
            others.forEach(other -> jurors.addAll(confirming.getOrDefault(other, Collections.emptySet())));
            Payment now = new Payment(
                    id,
                    lock.account(),
                    node.books().own().paidMicros(id),
                    List.copyOf(jurors),
                    before != null && before.isReleased());
            if (jury.isFifth(jurors) && !now.equals(before)) {
                disputed.put(id, now);
                node.write(entry(now));
            }
        }));
    }

    /** A dispute rests while its jurors are less than a fifth, as after the owner has withdrawn their trust. */
    private List<Payment> current() {
        if (disputed.isEmpty()) {
            return List.of();
        }
        Jury jury = node.jury();
        return disputed.values().stream()
                .filter(payment -> jury.isFifth(new TreeSet<>(payment.jurors())))
                .toList();
    }

    void release() {
        for (Payment payment : current()) {
            MoneyEntry entry = releaseEntry(payment);
            restore(entry);
            node.write(entry);
        }
    }

    /** The node's free money after its last lock, without what is held. */
    long spendableMicros() {
        return freeMicros() - heldMicros(current());
    }

    private long freeMicros() {
        PeerId self = node.identity().peerId();
        Settled own = node.books().own();
        return node.books()
                .lastLock(self)
                .map(last -> own.freeAfterMicros(last.id()))
                .orElseGet(() -> own.freeMicros(self));
    }

    private long heldMicros(List<Payment> payments) {
        long micros = payments.stream()
                .filter(payment -> !payment.isReleased())
                .mapToLong(Payment::micros)
                .sum();
        return micros > 0 && node.terms().has(MoneyRule.DISPUTED_INCOME)
                ? Math.min(micros, Math.max(0, freeMicros()))
                : 0;
    }

    DisputedIncome income() {
        List<Payment> payments = current();
        long micros = payments.stream().mapToLong(Payment::micros).sum();
        long shortfall = Math.max(0, micros - Math.max(0, freeMicros()));
        return new DisputedIncome(
                payments,
                heldMicros(payments),
                shortfall,
                shortfall == 0 ? OptionalLong.empty() : deadlineSeconds(micros));
    }

    private OptionalLong deadlineSeconds(long disputedMicros) {
        return node.books().lastLock(node.identity().peerId()).stream()
                .flatMap(node.books()::line)
                .takeWhile(lock -> node.books().own().freeAfterMicros(lock.id()) < disputedMicros)
                .mapToLong(MoneyLock::deadlineSeconds)
                .filter(deadline -> deadline > node.nowSeconds())
                .min();
    }

    void restore(MoneyEntry entry) {
        if (entry.kind() == Kind.SIDED) {
            sided.addAll(entry.names());
            return;
        }
        Hash lock = Hash.of(entry.statement().toByteArray());
        Payment before = disputed.get(lock);
        List<PeerId> names = entry.names();
        if (entry.kind() == Kind.DISPUTED) {
            disputed.put(
                    lock,
                    new Payment(
                            lock,
                            names.get(0),
                            entry.micros(),
                            names.subList(1, names.size()),
                            before != null && before.isReleased()));
        } else if (before != null) {
            disputed.put(lock, new Payment(lock, before.payer(), before.micros(), before.jurors(), true));
        }
    }

    List<MoneyEntry> checkpoint() {
        return Stream.of(
                        sided.stream().map(this::sidedEntry),
                        disputed.values().stream().map(this::entry),
                        disputed.values().stream().filter(Payment::isReleased).map(this::releaseEntry))
                .flatMap(entries -> entries)
                .toList();
    }

    private MoneyEntry entry(Payment payment) {
        List<PeerId> names = Stream.concat(Stream.of(payment.payer()), payment.jurors().stream())
                .toList();
        return new MoneyEntry(
                Kind.DISPUTED, node.nowSeconds(), ByteString.of(payment.lock().toByteArray()), payment.micros(), names);
    }

    private MoneyEntry releaseEntry(Payment payment) {
        return MoneyEntry.of(
                Kind.SPENDABLE, node.nowSeconds(), ByteString.of(payment.lock().toByteArray()));
    }

    private MoneyEntry sidedEntry(PeerId account) {
        return new MoneyEntry(Kind.SIDED, node.nowSeconds(), MoneyEntry.NOTHING, 0, List.of(account));
    }
}
