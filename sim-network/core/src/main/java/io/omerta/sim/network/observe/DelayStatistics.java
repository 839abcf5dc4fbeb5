package io.omerta.sim.network.observe;

import io.omerta.sim.network.NetworkObserver;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.network.region.Region;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Delays from sending to arrival, for each ordered pair of regions. Memory grows with the pairs that occur, not with messages.
 */
public final class DelayStatistics implements NetworkObserver {
    /** Beyond this, as between measured hosts, all pairs are taken together: nobody looks at a thousand boxes. */
    private static final int MOST_REGIONS = 30;

    /** Deliveries that are entered together, so that the cache misses of looking up their nodes overlap. */
    private static final int BATCH = 1024;

    /** In a long run so many, so that a bucket which had left the cache is counted up many times once it is back. */
    private static final int LONG_BATCH = 16 * BATCH;

    private static final int BATCHES_OF_A_SHORT_RUN = 256;

    private final List<String> regionKeys;
    private final int regions;

    private final NodePopulation population;

    // By pair, from x regions + to; null where nothing arrived.
    private final @Nullable DelayDistribution[] pairs;

    /** Deliveries that are not in the distributions yet, two words each. */
    private long[] waiting;

    private int waitingWords;
    private long batches;

    public DelayStatistics(NodePopulation population) {
        List<String> keys =
                population.preset().regions().stream().map(Region::key).toList();
        this.population = population;
        waiting = new long[2 * BATCH];
        regionKeys = keys.size() > MOST_REGIONS ? List.of("anywhere") : keys;
        regions = regionKeys.size();
        pairs = new DelayDistribution[regions * regions];
    }

    /** The delays by pair, from x regions + to; null where nothing arrived. */
    DelayDistribution.@Nullable Packed[] packed() {
        enterWaiting();
        DelayDistribution.@Nullable Packed[] packed = new DelayDistribution.Packed[pairs.length];
        for (int pair = 0; pair < packed.length; pair++) {
            DelayDistribution delays = pairs[pair];
            packed[pair] = delays == null ? null : delays.packed();
        }
        return packed;
    }

    @Override
    public void onDelivered(long timeNanos, int kind, int from, int to, int sizeBytes, long delayNanos) {
        waiting[waitingWords++] = (long) from << Integer.SIZE | to;
        waiting[waitingWords++] = delayNanos;
        if (waitingWords == waiting.length) {
            enterWaiting();
            if (++batches == BATCHES_OF_A_SHORT_RUN) {
                waiting = new long[2 * LONG_BATCH];
            }
        }
    }

    private void enterWaiting() {
        for (int at = 0; at < waitingWords; at += 2) {
            int pair = population.regionOf((int) (waiting[at] >>> Integer.SIZE)) * regions
                    + population.regionOf((int) waiting[at]);
            waiting[at] = regions == 1 ? 0 : pair;
        }
        for (int at = 0; at < waitingWords; at += 2) {
            ofPair((int) waiting[at]).record(waiting[at + 1]);
        }
        waitingWords = 0;
    }

    private DelayDistribution ofPair(int pair) {
        DelayDistribution known = pairs[pair];
        if (known == null) {
            known = new DelayDistribution();
            pairs[pair] = known;
        }
        return known;
    }

    /** Keys of the regions, in the order of their indices. */
    public List<String> regionKeys() {
        return regionKeys;
    }

    /** Delays from one region to another, by index; empty if nothing arrived. */
    public DelayDistribution between(int fromRegion, int toRegion) {
        enterWaiting();
        return orEmpty(pairs[fromRegion * regions + toRegion]);
    }

    /** All delays. */
    public DelayDistribution all() {
        enterWaiting();
        DelayDistribution all = new DelayDistribution();
        for (DelayDistribution pair : pairs) {
            if (pair != null) {
                all.add(pair);
            }
        }
        return all;
    }

    private static DelayDistribution orEmpty(@Nullable DelayDistribution distribution) {
        return distribution == null ? new DelayDistribution() : distribution;
    }
}
