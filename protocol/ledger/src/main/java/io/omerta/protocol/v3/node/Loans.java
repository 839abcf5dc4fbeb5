package io.omerta.protocol.v3.node;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.money.Belief;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The credit that a provider gives consumers that are away: VM time beyond their receipts, charged to its trust in them. A firm lock
 * proves funds and not consent, so neither firmness nor time frees what was served. Only a receipt does, or the provider's owner.
 */
final class Loans {
    /**
     * @param signedMicros the lock's highest receipt, on top of which the loan stands
     * @param memberMicros what is charged to the trust that admission grants
     * @param earnedMicros what is charged to the trust that was earned or set
     * @param isOver whether the VM has ended, so that all of the loan was served
     */
    record Loan(PeerId consumer, long signedMicros, long memberMicros, long earnedMicros, boolean isOver) {
        long micros() {
            return memberMicros + earnedMicros;
        }

        /** The total up to which the lock is served. */
        long totalMicros() {
            return signedMicros + micros();
        }

        private Loan cutTo(long signed, long total, boolean over) {
            long rest = Math.clamp(total - signed, 0, micros());
            long member = Math.min(memberMicros, rest);
            return new Loan(consumer, signed, member, rest - member, over);
        }
    }

    private final Map<Hash, Loan> byLock;
    private final Belief belief;
    private final ObjLongConsumer<PeerId> addMemberRisk;

    Loans(Store store, Belief belief, ObjLongConsumer<PeerId> addMemberRisk) {
        this.byLock = store.summary("provider.loans", Codec.HASH, Codec.of(Loan.class));
        this.belief = belief;
        this.addMemberRisk = addMemberRisk;
        byLock.values().forEach(loan -> charge(loan, 1));
    }

    @Nullable
    Loan of(Hash lock) {
        return byLock.get(lock);
    }

    /** The total up to which a lock is served; never less than its receipt. */
    long totalMicros(Hash lock, long signedMicros) {
        Loan loan = byLock.get(lock);
        return loan == null ? signedMicros : Math.max(signedMicros, loan.totalMicros());
    }

    /** Raises a lock's loan towards a total, as far as the two kinds of spare trust go. */
    void raise(Hash lock, PeerId consumer, long signedMicros, long totalMicros, long memberSpare, long earnedSpare) {
        Loan loan = byLock.getOrDefault(lock, new Loan(consumer, signedMicros, 0, 0, false));
        long missing = Math.max(0, totalMicros - loan.totalMicros());
        long member = Math.min(missing, memberSpare);
        long earned = Math.min(missing - member, earnedSpare);
        put(lock, new Loan(consumer, signedMicros, loan.memberMicros() + member, loan.earnedMicros() + earned, false));
    }

    /** A receipt pays back its part of a loan. */
    void signed(Hash lock, long signedMicros) {
        Loan loan = byLock.get(lock);
        if (loan != null && signedMicros > loan.signedMicros()) {
            put(lock, loan.cutTo(signedMicros, loan.totalMicros(), loan.isOver()));
        }
    }

    /** Frees what a lock has not used of its loan. */
    void end(Hash lock, long usedTotalMicros) {
        Loan loan = byLock.get(lock);
        if (loan != null) {
            put(lock, loan.cutTo(loan.signedMicros(), usedTotalMicros, true));
        }
    }

    /** Writes off a consumer's loans, except for those of VMs that still run. */
    void writeOff(PeerId consumer) {
        for (Hash lock : List.copyOf(byLock.keySet())) {
            Loan loan = requireNonNull(byLock.get(lock));
            if (loan.isOver() && loan.consumer().equals(consumer)) {
                end(lock, 0);
            }
        }
    }

    private void put(Hash lock, Loan loan) {
        Loan before = byLock.get(lock);
        if (loan.equals(before) || (before == null && loan.micros() == 0)) {
            return;
        }
        if (before != null) {
            charge(before, -1);
        }
        charge(loan, 1);
        byLock.compute(lock, (unused, old) -> loan.micros() == 0 ? null : loan);
    }

    private void charge(Loan loan, int sign) {
        addMemberRisk.accept(loan.consumer(), sign * loan.memberMicros());
        belief.reserve(loan.consumer(), sign * loan.earnedMicros());
    }
}
