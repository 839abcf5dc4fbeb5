package io.omerta.sim.network.session.history;

import io.omerta.protocol.money.Allowance;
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
 * @param beyondTrust the part of that which its trust in the consumers does not cover, for each 14 days
 * @param unclaimed under locks that count, because it has signed too low a closing
 * @param excused by lock, under those that their consumers released for less before its closing arrived, or whose receipts went with its disk
 */
public record ProviderLosses(long unpaid, long atItsRisk, long beyondTrust, long unclaimed, Map<Hash, Long> excused) {
    /** A risk that has counted for so long no longer takes up trust or allowance, though it may still be lost. */
    private static final long RISK_ENDS_NANOS = 14 * VirtualTime.DAY;

    /** Of a provider that was always online. One that meets its limit has served up to a minute more. */
    public static long allowanceMicros(long rateMicros, long nowNanos) {
        long seconds = nowNanos / VirtualTime.SECOND;
        return Allowance.ofServingMicros(RuleSet.STANDARD, List.of(new long[] {0, seconds}), rateMicros, seconds)
                + rateMicros / 60;
    }

    /**
     * @param sales on one disk, since a provider's limits begin anew with each
     * @param earlier the sales on its disks before that. The trust that they have earned comes back with their statements.
     * @param wasForgotten whether the provider has lost a disk with a lock
     * @param trustMicros what the provider trusts a consumer for, apart from its firm payments
     */
    public static ProviderLosses of(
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
        long beyond = 0;
        for (Map.Entry<PeerId, Long> loss : lost.entrySet()) {
            long trust = trustMicros.applyAsLong(loss.getKey()) + paid.getOrDefault(loss.getKey(), 0L);
            beyond += Math.max(0, loss.getValue() - trust * (1 + spanNanos / RISK_ENDS_NANOS));
        }
        return new ProviderLosses(
                unpaid,
                lost.values().stream().mapToLong(Long::longValue).sum(),
                beyond / (1 + spanNanos / RISK_ENDS_NANOS),
                unclaimed,
                excused);
    }
}
