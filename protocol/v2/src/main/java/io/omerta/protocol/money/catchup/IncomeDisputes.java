package io.omerta.protocol.money.catchup;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.books.Jury;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Decides which income a node holds back, because a fifth of its jury confirms a conflicting lock (money-v2.md, "Disputed income"). A
 * dispute outlives its locks, because ledgers still differ after they have forgotten them. Nodes and simulators both use this class.
 */
public final class IncomeDisputes {
    /**
     * One disputed payment.
     *
     * @param jurors those who confirm a conflicting lock
     * @param isReleased whether the owner has allowed it to be spent
     */
    public record Dispute(Hash lock, PeerId payer, long micros, List<PeerId> jurors, boolean isReleased) {
        public Dispute {
            jurors = List.copyOf(jurors);
        }
    }

    /** By incoming lock. Each needs a confirmed payment, a double spend and a fifth of the jury. */
    private final Map<Hash, Dispute> disputes = new LinkedHashMap<>();

    /** For each watched payment, the locks that conflict with its lock or with an earlier one. */
    private final Map<Hash, List<Hash>> conflicts = new LinkedHashMap<>();

    /** For each of those locks, the jurors that have confirmed it. No honest node takes a confirmation back. */
    private final Map<Hash, Set<PeerId>> confirming = new LinkedHashMap<>();

    /** From now on watches those of these incoming locks that have paid. Returns the locks to ask the jury about. */
    public List<Hash> watch(List<MoneyLock> incoming, Books books, long nowSeconds) {
        conflicts.clear();
        Set<Hash> all = new LinkedHashSet<>();
        for (MoneyLock income : incoming) {
            if (books.own().counts(income.id()) && books.own().paidMicros(income.id()) > 0) {
                List<Hash> others = books.conflicts(income).stream()
                        .filter(other -> nowSeconds <= Math.max(other.keptUntilSeconds(), income.keptUntilSeconds()))
                        .map(MoneyLock::id)
                        .toList();
                conflicts.put(income.id(), others);
                all.addAll(others);
            }
        }
        confirming.keySet().retainAll(all);
        return List.copyOf(all);
    }

    /** A juror has said that it confirms a lock. */
    public void confirmedBy(PeerId juror, Hash lock) {
        if (conflicts.values().stream().anyMatch(others -> others.contains(lock))) {
            confirming.computeIfAbsent(lock, first -> new LinkedHashSet<>()).add(juror);
        }
    }

    /** Once all jurors have had time to answer, begins or updates disputes, and returns those. */
    public List<Dispute> decide(Jury jury, Books books) {
        List<Dispute> changed = new ArrayList<>();
        conflicts.forEach((id, others) -> books.lock(id).ifPresent(lock -> {
            Dispute before = disputes.get(id);
            Set<PeerId> jurors = new TreeSet<>(before == null ? List.of() : before.jurors());
            others.forEach(other -> jurors.addAll(confirming.getOrDefault(other, Collections.emptySet())));
            if (jury.isFifth(jurors)) {
                Dispute after = put(id, lock.account(), books.own().paidMicros(id), List.copyOf(jurors));
                if (!after.equals(before)) {
                    changed.add(after);
                }
            }
        }));
        return changed;
    }

    /** Begins or updates a dispute. One that the owner has released stays so. */
    public Dispute put(Hash lock, PeerId payer, long micros, List<PeerId> jurors) {
        boolean isReleased = Optional.ofNullable(disputes.get(lock))
                .filter(Dispute::isReleased)
                .isPresent();
        Dispute dispute = new Dispute(lock, payer, micros, jurors, isReleased);
        disputes.put(lock, dispute);
        return dispute;
    }

    /** The owner allows a disputed payment to be spent. */
    public void release(Hash lock) {
        disputes.computeIfPresent(
                lock, (id, held) -> new Dispute(id, held.payer(), held.micros(), held.jurors(), true));
    }

    /** Oldest first. */
    public List<Dispute> all() {
        return List.copyOf(disputes.values());
    }

    /** A dispute rests while its jurors are less than a fifth, as after the owner has withdrawn their trust. */
    public List<Dispute> current(Supplier<Jury> currentJury) {
        if (disputes.isEmpty()) {
            return List.of();
        }
        Jury jury = currentJury.get();
        return disputes.values().stream()
                .filter(dispute -> jury.isFifth(new TreeSet<>(dispute.jurors())))
                .toList();
    }

    /** The part of its free money that a node with these disputes does not spend. */
    public static long heldMicros(List<Dispute> current, long freeMicros, MoneyTerms terms) {
        long micros = current.stream()
                .filter(dispute -> !dispute.isReleased())
                .mapToLong(Dispute::micros)
                .sum();
        return terms.has(MoneyRule.DISPUTED_INCOME) ? Math.min(micros, Math.max(0, freeMicros)) : 0;
    }
}
