package io.omerta.sim.network.session.history;

import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/** What honest providers have earned in rentals that have ended, and how much of it ledgers count. */
public final class Earnings {
    /**
     * @param earnedMicros what the consumer has signed receipts for
     * @param servedMicros what the VM time was worth
     */
    public record Sale(
            int provider, Hash lock, PeerId consumer, long earnedMicros, long servedMicros, long endedNanos) {}

    /**
     * In micro-credits; each sale is taken from the ledger that pays least for it.
     *
     * @param earned from honest consumers, as are {@code counted} and {@code firm}
     * @param unpaidByAttackers VM time that the others have used beyond what counts
     */
    public record Totals(long earned, long counted, long firm, long unpaidByAttackers) {
        static final Totals NONE = new Totals(0, 0, 0, 0);

        Totals plus(Totals other) {
            return new Totals(
                    earned + other.earned,
                    counted + other.counted,
                    firm + other.firm,
                    unpaidByAttackers + other.unpaidByAttackers);
        }
    }

    private final Map<Hash, Sale> all = new LinkedHashMap<>();

    private final Map<Hash, Long> highestMicros = new LinkedHashMap<>();

    /** Those that were not yet firm in every ledger. The others are not read again until {@link #reopen}. */
    private final Map<Hash, Sale> open = new LinkedHashMap<>();

    private Totals folded = Totals.NONE;

    /** A provider that was restored from a backup can end a rental again, with fewer receipts. The higher total stands. */
    void add(Sale sale) {
        Sale before = all.putIfAbsent(sale.lock, sale);
        if (before == null) {
            open.put(sale.lock, sale);
        }
        signedFor(sale.lock, sale.earnedMicros);
    }

    /** The last receipt of a rental can arrive after its end, and shows in the lock's outcome. */
    void signedFor(Hash lock, long totalMicros) {
        long highest = highestMicros.merge(lock, totalMicros, Math::max);
        Sale sale = all.get(lock);
        if (sale != null && highest > sale.earnedMicros) {
            Sale raised = new Sale(sale.provider, lock, sale.consumer, highest, sale.servedMicros, sale.endedNanos);
            all.put(lock, raised);
            if (open.replace(lock, raised) == null) {
                reopen();
            }
        }
    }

    /** The next totals are read from other ledgers than the last. */
    void reopen() {
        open.clear();
        open.putAll(all);
        folded = Totals.NONE;
    }

    Collection<Sale> all() {
        return all.values();
    }

    Totals totals(List<History> histories, Predicate<PeerId> isHonest) {
        Totals unfolded = Totals.NONE;
        List<Sale> sales = List.copyOf(open.values());
        long[] leastCounted = leastMicros(sales, histories, History::ledger);
        long[] leastFirm = leastMicros(sales, histories, History::firm);
        for (int i = 0; i < sales.size(); i++) {
            Sale sale = sales.get(i);
            long counted = leastCounted[i];
            long firm = leastFirm[i];
            Totals own = isHonest.test(sale.consumer)
                    ? new Totals(sale.earnedMicros, counted, firm, 0)
                    : new Totals(0, 0, 0, Math.max(0, sale.servedMicros - counted));
            if (firm == sale.earnedMicros) {
                open.remove(sale.lock);
                folded = folded.plus(own);
            } else {
                unfolded = unfolded.plus(own);
            }
        }
        return folded.plus(unfolded);
    }

    /** VM time beyond what counts in all of these ledgers. */
    static long unpaidMicros(Sale sale, List<History> histories) {
        return Math.max(0, sale.servedMicros - leastMicros(List.of(sale), histories, History::ledger)[0]);
    }

    /** Reads one ledger after the other, since a thousand of them do not fit the processor's cache. */
    private static long[] leastMicros(List<Sale> sales, List<History> histories, Function<History, Ledger> which) {
        long[] least = sales.stream()
                .mapToLong(sale -> histories.isEmpty() ? 0 : sale.earnedMicros)
                .toArray();
        for (History history : histories) {
            Ledger ledger = which.apply(history);
            for (int i = 0; i < least.length; i++) {
                least[i] = least[i] > 0 ? Math.min(least[i], ledger.paidMicros(sales.get(i).lock)) : least[i];
            }
        }
        return least;
    }
}
