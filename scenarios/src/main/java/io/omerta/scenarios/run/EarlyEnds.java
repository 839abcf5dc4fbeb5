package io.omerta.scenarios.run;

import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.study.ReplicationFindings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Replications that ended before their workload or study was through: at the duration, or because no node was left to go on. */
public final class EarlyEnds {
    private final Map<String, List<String>> byVariant = new LinkedHashMap<>();

    EarlyEnds() {}

    void add(String variant, Scenario scenario, List<ReplicationFindings> findings) {
        byVariant.put(
                variant,
                sentence(
                        scenario,
                        findings.stream().map(ReplicationFindings::undone).toList()));
    }

    /** Once for all variants of which the same is to be said. */
    List<String> warnings() {
        return Warnings.once(byVariant, "variants");
    }

    /**
     * A warning, or none.
     *
     * @param undone {@link ReplicationFindings#undone()} of each replication
     */
    public static List<String> warnings(Scenario scenario, List<String> undone) {
        return sentence(scenario, undone).stream().map(Warnings::note).toList();
    }

    private static List<String> sentence(Scenario scenario, List<String> undone) {
        List<String> cut = undone.stream().filter(left -> !left.isEmpty()).toList();
        if (cut.isEmpty()) {
            return List.of();
        }
        Long duration = scenario.durationNanos();
        return List.of((undone.size() == 1 ? "the run" : cut.size() + " of " + undone.size() + " replications")
                + (cut.size() == 1 ? " ended without " : " ended early, the first without ") + cut.get(0)
                + "; the results are of the time until then"
                + (duration == null ? "" : " (the duration is " + VirtualTime.format(duration) + ")"));
    }
}
