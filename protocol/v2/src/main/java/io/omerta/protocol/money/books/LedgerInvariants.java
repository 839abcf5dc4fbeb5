package io.omerta.protocol.money.books;

import io.omerta.protocol.money.Invariant;
import io.omerta.protocol.money.InvariantViolation;
import io.omerta.protocol.money.MoneyRule;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks one layer of a ledger against each {@link Invariant}, and remembers its amounts for the next check. Only reads the ledger. */
final class LedgerInvariants {
    /** An experiment without one of these is meant to pay both sides, or to change a lock after its deadline. */
    private static final Set<MoneyRule> CLAIM_RULES =
            EnumSet.of(MoneyRule.CLOSINGS, MoneyRule.DEADLINE, MoneyRule.LATE, MoneyRule.RELEASE);

    private record Snapshot(HeardLock lock, long paidMicros, long capMicros, boolean isConfirmed) {}

    private final Records records;
    private final Layer layer;
    private final String layerName;
    private final boolean hasClaimRules;
    private final List<Snapshot> previous = new ArrayList<>();
    private final Map<Invariant, InvariantViolation> found = new EnumMap<>(Invariant.class);

    LedgerInvariants(Records records, Layer layer, String layerName) {
        this.records = records;
        this.layer = layer;
        this.layerName = layerName;
        this.hasClaimRules = records.terms.rules().containsAll(CLAIM_RULES);
    }

    /** The first violation of each invariant. */
    List<InvariantViolation> check() {
        found.clear();
        previous.forEach(this::checkProgress);
        previous.clear();
        long lockedMicros = 0;
        for (HeardLock lock : records.locks.values()) {
            if (lock.lock == null) {
                continue;
            }
            checkAmounts(lock);
            if (layer.counts(lock)) {
                checkConfirmation(lock);
                lockedMicros += layer.cap(lock) - layer.paid(lock);
            }
            previous.add(new Snapshot(lock, layer.paid(lock), layer.cap(lock), layer.counts(lock)));
        }
        if (hasClaimRules) {
            checkTotal(lockedMicros);
        }
        return found.isEmpty() ? List.of() : List.copyOf(found.values());
    }

    private void checkProgress(Snapshot earlier) {
        HeardLock lock = earlier.lock();
        if (layer.paid(lock) < earlier.paidMicros()) {
            report(Invariant.PAID_ONLY_RISES, lock, "had paid " + earlier.paidMicros());
        }
        if (layer.cap(lock) > earlier.capMicros()) {
            report(Invariant.CAP_ONLY_FALLS, lock, "had cap " + earlier.capMicros());
        }
        if (earlier.isConfirmed() && !layer.counts(lock) && records.known(lock.id) == lock) {
            report(Invariant.CONFIRMATION_IS_FINAL, lock, "is no longer " + layerName);
        }
    }

    private void checkAmounts(HeardLock lock) {
        long paid = layer.paid(lock);
        long cap = layer.cap(lock);
        long amount = lock.known().amountMicros();
        if (paid < 0 || cap > amount || (hasClaimRules && paid > cap)) {
            report(Invariant.AMOUNTS_ARE_ORDERED, lock, "has amount " + amount);
        }
        if (paid > lock.highestClaimMicros()) {
            report(Invariant.PAID_IS_CLAIMED, lock, "has no claim above " + lock.highestClaimMicros());
        }
    }

    private void checkConfirmation(HeardLock lock) {
        if (!layer.stands(lock)) {
            report(Invariant.CONFIRMED_IN_ORDER, lock, "is not quiet");
        }
        if (lock.before != null && !layer.counts(lock.before)) {
            report(Invariant.CONFIRMED_IN_ORDER, lock, "follows a lock that is not " + layerName);
        }
        for (HeardLock other = lock.rival; other != null; other = other.rival) {
            if (layer.counts(other)) {
                report(Invariant.ONE_SUCCESSOR, lock, "conflicts with " + other.id + ", and both are " + layerName);
            }
        }
    }

    /** Sums may wrap around: a difference of zero is still exact. */
    private void checkTotal(long lockedMicros) {
        long surplus = lockedMicros + layer.depositsMicros() + layer.strandedMicros() - layer.adjustmentsMicros();
        for (MoneyAccount account : records.accounts.values()) {
            surplus += layer.balance(account).freeMicros - records.terms.grant(account.name);
        }
        if (surplus != 0) {
            report(
                    Invariant.MONEY_ADDS_UP,
                    layerName + " money differs from grants, openings and corrections by " + surplus
                            + " micro-credits");
        }
    }

    private void report(Invariant invariant, HeardLock lock, String what) {
        report(
                invariant,
                "lock " + lock.id + " " + what + " (" + layerName + " micro-credits: paid " + layer.paid(lock)
                        + ", cap " + layer.cap(lock) + ")");
    }

    private void report(Invariant invariant, String detail) {
        found.putIfAbsent(invariant, new InvariantViolation(invariant, detail));
    }
}
