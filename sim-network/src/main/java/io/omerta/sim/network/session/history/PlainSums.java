package io.omerta.sim.network.session.history;

import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.session.history.SignedSums.Transfer;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Balances by double entry over everything that was signed, without slots, testimony or clearing. Honest nodes repeat and top up until
 * the ledger equals them.
 */
public final class PlainSums {
    private final History history;
    private final SignedSums signed = new SignedSums();
    private final Set<PeerId> admittedByOthers = new LinkedHashSet<>();

    /** The highest of each member's witnessed admissions. The member list caps only the others. */
    private final Map<PeerId, Long> uncappedMicros = new LinkedHashMap<>();

    private PlainSums(History history) {
        this.history = history;
        history.forEach(this::note);
    }

    /** Reads the whole history. */
    public static PlainSums of(History history) {
        return new PlainSums(history);
    }

    private void note(Fact fact) {
        signed.add(fact);
        if (fact instanceof Fact.Admission admission && admission.isWitnessed()) {
            uncappedMicros.merge(admission.member(), admission.grantMicros(), Math::max);
        }
        if (fact instanceof Fact.Admission admission
                && !admission.steward().equals(history.members().steward())) {
            admittedByOthers.add(admission.member());
        }
    }

    /** The slots with rivals. */
    public long contestedSlots() {
        return signed.contestedSlots();
    }

    /**
     * The accounts whose balance must be their plain sum, with that sum. Left out are accounts that have signed for more than they are
     * sure to have, those with a fork that nobody has mended, and the payees of both.
     *
     * @param hasMended whether an account's node is honest, and has had time to repeat and top up
     */
    public Map<PeerId, Long> balancesMicros(Predicate<PeerId> hasMended) {
        Map<PeerId, Long> sums = grantsLessFees();
        List<Transfer> transfers = signed.transfers();
        transfers.forEach(transfer -> add(sums, transfer.payer(), -transfer.costsMicros()));

        Set<PeerId> unsure = new LinkedHashSet<>();
        signed.candidates().forEach((slot, count) -> {
            // A third outcome may wait for a day, since a lock is topped up only so often.
            if ((count > 1 && !hasMended.test(slot.account())) || (count > 2 && slot.isOutcome())) {
                unsure.add(slot.account());
            }
        });
        Map<PeerId, Long> sure;
        do {
            sure = new LinkedHashMap<>(sums);
            for (Transfer transfer : transfers) {
                add(sure, transfer.payee(), unsure.contains(transfer.payer()) ? 0 : transfer.paysMicros());
            }
        } while (unsure.addAll(overdrawn(sure)));

        sure.keySet().removeAll(unsure);
        for (Transfer transfer : transfers) {
            if (transfer.paysMicros() > 0 && unsure.contains(transfer.payer())) {
                sure.remove(transfer.payee());
            }
        }
        return sure;
    }

    /** Two figures come from the ledger: which admissions of former stewards count, and how long a forked chain is. */
    private Map<PeerId, Long> grantsLessFees() {
        Map<PeerId, Long> sums = new LinkedHashMap<>();
        signed.grantsMicros()
                .forEach((member, micros) -> sums.put(
                        member,
                        admittedByOthers.contains(member)
                                ? history.ledger().account(member).grantMicros()
                                : Math.max(
                                        Math.min(micros, history.members().grantMicros()),
                                        uncappedMicros.getOrDefault(member, 0L))));
        for (PeerId account : signed.entries().keySet()) {
            add(
                    sums,
                    account,
                    -signed.entriesWithFee(account, history.ledger())
                            * history.terms().feeMicros());
        }
        return sums;
    }

    private static List<PeerId> overdrawn(Map<PeerId, Long> sums) {
        return sums.keySet().stream()
                .filter(account -> sums.getOrDefault(account, 0L) < 0)
                .toList();
    }

    /** A debt that would overflow stays at the limit, so that its account is left out. */
    private static void add(Map<PeerId, Long> sums, PeerId account, long amount) {
        long sum = sums.getOrDefault(account, 0L);
        boolean isBottomless = sum == Long.MIN_VALUE || (amount < 0 && sum + amount > sum);
        sums.put(account, isBottomless ? Long.MIN_VALUE : sum + amount);
    }
}
