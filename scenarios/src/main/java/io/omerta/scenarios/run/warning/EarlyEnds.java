package io.omerta.scenarios.run.warning;

import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.study.ReplicationFindings;
import java.util.List;

/** Replications that ended before their workload or study was through: at the duration, or because no node was left to go on. */
public final class EarlyEnds {
    private EarlyEnds() {}

    /**
     * The warning, or none.
     *
     * @param undone {@link ReplicationFindings#undone()} of each replication
     */
    public static List<Warning> of(Scenario scenario, List<String> undone) {
        List<String> cut = undone.stream().filter(left -> !left.isEmpty()).toList();
        if (cut.isEmpty()) {
            return List.of();
        }
        boolean isDrawn = scenario.swarm() != null && scenario.swarm().varies("duration");
        Long duration = isDrawn ? null : scenario.durationNanos();
        return List.of(new Warning(
                WarningId.ENDED_EARLY,
                (undone.size() == 1 ? "the run" : cut.size() + " of " + undone.size() + " replications")
                        + (cut.size() == 1 ? " ended without " : " ended early, the first without ") + cut.get(0)
                        + "; the results cover only the time until then"
                        + (duration == null
                                ? ""
                                : ". Raise duration, which is " + VirtualTime.format(duration)
                                        + ", or ask for less work")));
    }
}
