package io.omerta.scenarios.sweep;

import io.omerta.scenarios.data.RunData;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Sensitivity;
import io.omerta.scenarios.model.Sweep;
import io.omerta.scenarios.run.FoundReplication;
import io.omerta.scenarios.run.KnownReplications;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.folder.RunManifest;
import io.omerta.scenarios.run.folder.TraceHash;
import io.omerta.scenarios.shard.ReplicationKey;
import io.omerta.sim.record.RunResult;
import java.util.ArrayList;
import java.util.List;

/**
 * What came of a scenario at every point of a design, all with the same seeds.
 *
 * @param result which factors matter; without estimates if some points are missing
 * @param data the metrics point by point
 */
public record DesignRun(RunResult result, RunData data) {
    /**
     * Puts together what was found.
     *
     * @param found by {@link DesignPlan}; what is missing was interrupted
     * @param startedMillis when the first was run, by the clock of the context
     */
    public static DesignRun of(
            Scenario scenario,
            Sweep sweep,
            Sensitivity sensitivity,
            KnownReplications found,
            long startedMillis,
            RunContext context) {
        DesignPlan plan = new DesignPlan(scenario, sweep);
        List<PointRun> runs = new ArrayList<>();
        for (int i = 0; i < plan.size(); i++) {
            ReplicationKey key = plan.key(i);
            FoundReplication replication = found.find(key.run(), key.replication());
            if (replication != null) {
                runs.add(PointRun.of(i / scenario.replications(), replication));
            }
        }
        List<RunResult.ReplicationTrace> traces =
                runs.stream().map(PointRun::trace).toList();
        RunResult result = new SensitivityReport(scenario, sweep, sensitivity, runs)
                .result(RunManifest.of(
                        scenario,
                        context,
                        startedMillis,
                        plan.size(),
                        context.command().ofSweep(),
                        TraceHash.ofSweep(traces),
                        traces));
        return new DesignRun(result, DesignData.of(scenario, sweep, sensitivity, runs));
    }
}
