package io.omerta.sim.network.observe;

import io.omerta.sim.network.NetworkObserver;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.network.region.Region;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Delays from sending to arrival, for each ordered pair of regions and for each kind of message. Memory grows with the
 * pairs and kinds that occur, not with messages.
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
    private final boolean byKind;

    private final NodePopulation population;

    // By pair, from x regions + to; null where nothing arrived.
    private final @Nullable DelayDistribution[] pairs;
    // By kind.
    private @Nullable DelayDistribution[] kinds = new DelayDistribution[8];

    /** Deliveries that are not in the distributions yet, three words each. */
    private long[] waiting;

    private int waitingWords;
    private long batches;

    public DelayStatistics(NodePopulation population) {
        this(population, true);
    }

    /** @param byKind false for one who never asks for a kind */
    DelayStatistics(NodePopulation population, boolean byKind) {
        this.byKind = byKind;
        List<String> keys =
                population.preset().regions().stream().map(Region::key).toList();
        this.population = population;
        waiting = new long[3 * BATCH];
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
        waiting[waitingWords++] = kind;
        waiting[waitingWords++] = delayNanos;
        if (waitingWords == waiting.length) {
            enterWaiting();
            if (++batches == BATCHES_OF_A_SHORT_RUN) {
                waiting = new long[3 * LONG_BATCH];
            }
        }
    }

    private void enterWaiting() {
        for (int at = 0; at < waitingWords; at += 3) {
            int pair = population.regionOf((int) (waiting[at] >>> Integer.SIZE)) * regions
                    + population.regionOf((int) waiting[at]);
            waiting[at] = regions == 1 ? 0 : pair;
        }
        for (int at = 0; at < waitingWords; at += 3) {
            ofPair((int) waiting[at]).record(waiting[at + 2]);
            if (byKind) {
                ofKnownKind((int) waiting[at + 1]).record(waiting[at + 2]);
            }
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

    private DelayDistribution ofKnownKind(int kind) {
        if (kind >= kinds.length) {
            kinds = Arrays.copyOf(kinds, Math.max(kind + 1, 2 * kinds.length));
        }
        DelayDistribution known = kinds[kind];
        if (known == null) {
            known = new DelayDistribution();
            kinds[kind] = known;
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

    /** Delays of one kind of message; empty if nothing arrived. */
    public DelayDistribution ofKind(int kind) {
        enterWaiting();
        return orEmpty(kind < kinds.length ? kinds[kind] : null);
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

    /**
     * Adds what another replication saw.
     *
     * @throws IllegalArgumentException if its regions are others
     */
    public void add(DelayStatistics other) {
        if (!regionKeys.equals(other.regionKeys)) {
            throw new IllegalArgumentException("delays between " + String.join(", ", other.regionKeys)
                    + " cannot be added to delays between " + String.join(", ", regionKeys));
        }
        other.enterWaiting();
        for (int pair = 0; pair < pairs.length; pair++) {
            DelayDistribution theirs = other.pairs[pair];
            if (theirs != null) {
                ofPair(pair).add(theirs);
            }
        }
        for (int kind = 0; kind < other.kinds.length; kind++) {
            DelayDistribution theirs = other.kinds[kind];
            if (theirs != null) {
                ofKnownKind(kind).add(theirs);
            }
        }
    }
}
