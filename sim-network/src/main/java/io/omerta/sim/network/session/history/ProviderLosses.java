package io.omerta.sim.network.session.history;

import io.omerta.protocol.money.Allowance;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.session.history.Earnings.Sale;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * What one provider's own ledger does not pay of its earnings, in micro-credits.
 *
 * @param unpaid all of it
 * @param atItsRisk under locks that never were firm, and that do not count
 * @param beyondTrust the part of that which its trust in the consumers does not cover, for each {@link ProtocolRule#RISK_RELEASE}
 * @param unclaimed under locks that count, because it has signed too low a closing
 * @param excused by lock, under those that their consumers released for less before its closing arrived, or whose receipts went with its disk
 */
public record ProviderLosses(long unpaid, long atItsRisk, long beyondTrust, long unclaimed, Map<Hash, Long> excused) {

    /** Of a provider that was always online. One that meets its limit has served the longest unpaid time more. */
    public static long allowanceMicros(RuleSet rules, long rateMicros, long nowNanos) {
        long seconds = nowNanos / VirtualTime.SECOND;
        return Allowance.ofServingMicros(rules, List.of(new long[] {0, seconds}), rateMicros, seconds)
                + rateMicros * rules.seconds(ProtocolRule.AHEAD_MAX) / 3_600;
    }

    /**
     * @param sales on one disk, since a provider's limits begin anew with each
     * @param earlier the sales on its disks before that. The trust that they have earned comes back with their statements.
     * @param wasForgotten whether the provider has lost a disk with a lock
     * @param trustMicros what the provider trusts a consumer for, apart from its firm payments
     */
    public static ProviderLosses of(
            RuleSet rules,
            List<Sale> sales,
            List<Sale> earlier,
            History history,
            Predicate<Hash> wasFirm,
            Predicate<Hash> wasForgotten,
            ToLongFunction<PeerId> trustMicros) {
        long unpaid = 0;
        long unclaimed = 0;
        Map<Hash, Long> excused = new LinkedHashMap<>();
        Map<PeerId, Long> paid = new LinkedHashMap<>();
        Map<PeerId, Long> lost = new LinkedHashMap<>();
        long firstNanos = Long.MAX_VALUE;
        long lastNanos = 0;
        Stream.concat(earlier.stream(), sales.stream()).forEach(sale -> {
            // A lock has earned trust while it was firm, also if it is lost now.
            boolean isGone = wasFirm.test(sale.lock()) && !history.ledger().counts(sale.lock());
            paid.merge(
                    sale.consumer(),
                    isGone ? sale.earnedMicros() : history.firm().paidMicros(sale.lock()),
                    Long::sum);
        });
        for (Sale sale : sales) {
            long micros = history.ledger().paidMicros(sale.lock());
            long missing = Math.max(0, sale.earnedMicros() - micros);
            unpaid += missing;
            if (!history.ledger().counts(sale.lock()) && !wasFirm.test(sale.lock())) {
                lost.merge(sale.consumer(), missing, Long::sum);
                firstNanos = Math.min(firstNanos, sale.endedNanos());
                lastNanos = Math.max(lastNanos, sale.endedNanos());
            } else if (history.ledger().counts(sale.lock()) && history.fact(sale.lock()) instanceof Fact.Lock lock) {
                List<Fact.Candidate> outcomes = history.slots().candidates(Slot.outcomeOf(lock));
                long highest = outcomes.stream()
                        .mapToLong(outcome -> ((Fact.Outcome) outcome).totalMicros())
                        .max()
                        .orElse(0);
                // Without an outcome the money is still set aside.
                long gone = outcomes.isEmpty() ? 0 : missing;
                if (highest >= sale.earnedMicros() || wasForgotten.test(sale.lock())) {
                    excused.put(sale.lock(), gone);
                } else {
                    unclaimed += gone;
                }
            }
        }
        long spanNanos = lost.isEmpty() ? 0 : lastNanos - firstNanos;
        // A risk that has counted for the release time no longer takes up trust or allowance, though it may still be
        // lost.
        long periods = 1 + spanNanos / (rules.get(ProtocolRule.RISK_RELEASE) * VirtualTime.MILLISECOND);
        long beyond = 0;
        for (Map.Entry<PeerId, Long> loss : lost.entrySet()) {
            long trust = trustMicros.applyAsLong(loss.getKey()) + paid.getOrDefault(loss.getKey(), 0L);
            beyond += Math.max(0, loss.getValue() - trust * periods);
        }
        return new ProviderLosses(
                unpaid, lost.values().stream().mapToLong(Long::longValue).sum(), beyond / periods, unclaimed, excused);
    }
}
