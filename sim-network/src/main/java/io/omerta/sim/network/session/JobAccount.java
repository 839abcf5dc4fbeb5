package io.omerta.sim.network.session;

import io.omerta.protocol.job.ProviderRecord;
import io.omerta.protocol.job.VmOffer;
import io.omerta.protocol.job.Waste;
import io.omerta.protocol.wire.Hash;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What the simulated jobs of one consumer share: its view of the providers, and its turn to make a lock. */
final class JobAccount {
    final int node;

    /** The session whose lock is being made. */
    @Nullable
    Hash locking;

    private final JobWorld world;
    private final List<Integer> known;
    private final boolean recordsNotices;
    private final Map<String, ProviderRecord> records = new TreeMap<>();

    JobAccount(int node, JobWorld world, List<Integer> known, boolean recordsNotices) {
        this.node = node;
        this.world = world;
        this.known = known;
        this.recordsNotices = recordsNotices;
    }

    List<VmOffer> offers() {
        return known.stream()
                .filter(provider -> world.network().isUp(provider)
                        && world.reach().isOpen(node, provider)
                        && world.places().offers(provider))
                .map(this::offer)
                .toList();
    }

    private VmOffer offer(int provider) {
        String id = Integer.toString(provider);
        return new VmOffer(
                id,
                id,
                world.places().free(provider, node),
                world.spec().arrivals().amountMicros(),
                false,
                records.getOrDefault(id, ProviderRecord.NONE));
    }

    void waitAt(List<String> providers) {
        providers.forEach(provider -> world.places().waitAt(Integer.parseInt(provider), node));
    }

    void rate(String provider, ProviderRecord change) {
        ProviderRecord sum = records.getOrDefault(provider, ProviderRecord.NONE).plus(change);
        records.put(
                provider,
                new ProviderRecord(
                        sum.completed(),
                        sum.failures(),
                        sum.wrongResults(),
                        sum.failedAtMillis(),
                        sum.timePercent(),
                        recordsNotices ? sum.waste() : Waste.NONE));
    }
}
