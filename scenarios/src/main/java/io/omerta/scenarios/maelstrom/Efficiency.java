package io.omerta.scenarios.maelstrom;

import io.omerta.sim.history.Call;
import io.omerta.sim.history.Operation;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.NetworkObserver;
import io.omerta.sim.stats.EmpiricalDistribution;
import io.omerta.sim.stats.Observation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The figures by which Maelstrom's users compare solutions, defined as there. */
final class Efficiency implements NetworkObserver {
    static final String MESSAGES = "maelstrom.messages_per_operation";
    static final String STABLE = "maelstrom.stable_latency";

    /** Maelstrom's wait before its final reads. Ours is longer, which must not raise the count of a periodic gossip. */
    private static final long RECOVERY_NANOS = 10 * VirtualTime.SECOND;

    private final MaelstromWorkload workload;
    private final int firstClient;
    private final long countedUntilNanos;
    private long messages;

    /** @param untilNanos when the clients stop */
    Efficiency(MaelstromWorkload workload, int firstClient, long untilNanos) {
        this.workload = workload;
        this.firstClient = firstClient;
        this.countedUntilNanos = untilNanos + RECOVERY_NANOS;
    }

    @Override
    public void onSent(long timeNanos, int kind, int from, int to, int sizeBytes) {
        messages += from < firstClient && to < firstClient && timeNanos <= countedUntilNanos ? 1 : 0;
    }

    List<Observation> observations(List<Operation> history) {
        List<Observation> all = new ArrayList<>();
        // A write that tests progress counts only if its messages do.
        long operations = history.stream()
                .filter(each -> !each.isProbe() || each.called().nanos() <= countedUntilNanos)
                .count();
        all.add(new Observation(
                MESSAGES,
                "messages of servers and services per operation",
                "",
                operations == 0 ? Double.NaN : (double) messages / operations));
        if (workload == MaelstromWorkload.BROADCAST || workload == MaelstromWorkload.G_SET) {
            EmpiricalDistribution millis = EmpiricalDistribution.of(stableMillis(history));
            all.add(new Observation(STABLE + ".p50", "stable latency, median", "ms", millis.quantile(0.5)));
            all.add(new Observation(STABLE + ".p99", "stable latency, 99th percentile", "ms", millis.quantile(0.99)));
            all.add(new Observation(STABLE + ".max", "stable latency, maximum", "ms", millis.quantile(1)));
        }
        return all;
    }

    /** For each element that was not lost: from its acknowledgement to the call of the last read that lacks it, or 0. */
    static double[] stableMillis(List<Operation> history) {
        Map<@Nullable Object, Long> knownNanos = new HashMap<>();
        for (Operation operation : history) {
            if (operation.isOk() && !operation.isProbe() && !operation.call().is(Call.READ)) {
                knownNanos.putIfAbsent(
                        operation.call().value(), operation.ended().nanos());
            }
        }
        Map<@Nullable Object, Double> millis = new HashMap<>();
        knownNanos.keySet().forEach(element -> millis.put(element, 0.0));
        for (Operation read : history) {
            if (read.call().is(Call.READ) && read.result() instanceof List<?> elements) {
                Set<@Nullable Object> present = new HashSet<>(elements);
                knownNanos.forEach((element, nanos) -> {
                    if (nanos < read.called().nanos() && !present.contains(element)) {
                        millis.computeIfPresent(
                                element,
                                (any, less) ->
                                        read.isFinal() ? null : (read.called().nanos() - nanos) / 1e6);
                    }
                });
            }
        }
        return millis.values().stream()
                .mapToDouble(Double::doubleValue)
                .sorted()
                .toArray();
    }
}
