package io.omerta.protocol.money.books;

import io.omerta.protocol.money.Amounts;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.wire.PeerId;
import java.util.Map;
import java.util.TreeMap;

/** Money that a ledger will add to accounts by itself, for statements that it already has. */
final class Pending {
    private Pending() {}

    static Map<PeerId, Long> micros(Records records, Books books) {
        Map<PeerId, Long> pending = new TreeMap<>();
        long now = books.nowSeconds();
        for (HeardLock heard : records.locks.values()) {
            Standing standing = heard.afterHour;
            boolean isSettled = standing.counts && standing.paidMicros == standing.capMicros;
            boolean awaitsJury = heard.isDoubted && !standing.quiet;
            if (isSettled || heard.sinceSeconds > now || awaitsJury || !books.isUncontested(heard.id)) {
                continue;
            }
            MoneyLock lock = heard.known();
            long paid = standing.paidMicros;
            long cap = standing.capMicros;
            for (ShownClaim claim : heard.claims()) {
                if (records.naps.over(claim.heardSeconds(), MoneyTerms.HOUR) > now) {
                    paid = Math.max(paid, claim.worthMicros());
                    cap = claim.isLast() ? Math.min(cap, claim.worthMicros()) : cap;
                }
            }
            // The hour after the deadline begins anew with each return, so others may have released the remainder long
            // ago.
            if (!standing.over && records.settledSeconds >= lock.deadlineSeconds()) {
                cap = Math.min(cap, Math.max(paid, Verdict.mostClaimed(records.terms, heard, now)));
            }
            add(pending, lock.account(), (standing.quiet ? standing.capMicros : lock.amountMicros()) - cap);
            add(pending, lock.provider(), paid - (standing.counts ? standing.paidMicros : 0));
            if (!standing.counts) {
                lock.witnesses().forEach(witness -> add(pending, witness, records.terms.feeMicros()));
                lock.meters().forEach(meter -> add(pending, meter, records.terms.feeMicros() * lock.begunHours()));
            }
        }
        return pending;
    }

    static long unassignedMicros(Records records) {
        long micros = 0;
        for (MoneyAccount account : records.accounts.values()) {
            micros = Amounts.plus(micros, records.terms.grant(account.name) - account.afterHour.freeMicros);
        }
        for (HeardLock lock : records.locks.values()) {
            // What was claimed too late for this ledger is nobody's here, and may be the provider's elsewhere.
            boolean isExpired = lock.afterHour.over && lock.known().keptUntilSeconds() < records.settledSeconds;
            if (lock.afterHour.counts && !isExpired) {
                micros = Amounts.plus(micros, lock.afterHour.paidMicros - lock.afterHour.capMicros);
            }
        }
        return micros;
    }

    private static void add(Map<PeerId, Long> pending, PeerId account, long micros) {
        if (micros > 0) {
            pending.merge(account, micros, Amounts::plus);
        }
    }
}
