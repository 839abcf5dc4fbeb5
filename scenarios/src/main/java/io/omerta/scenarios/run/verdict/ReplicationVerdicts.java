package io.omerta.scenarios.run.verdict;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.workload.Capabilities;
import io.omerta.scenarios.workload.Reportable;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.Table;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.study.ReplicationFindings;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.List;
import java.util.function.LongFunction;

/** What single replications add to the verdicts over all of them. */
public final class ReplicationVerdicts {
    private ReplicationVerdicts() {}

    /** The verdict on a property, which is inconclusive if the scenario requires it and any replication could not judge it. */
    public static Verdict required(
            Verdict verdict, Scenario scenario, List<ReplicationFindings> findings, LongFunction<String> replay) {
        Reportable workload = Capabilities.of(scenario, Reportable.class).orElse(null);
        if (verdict.outcome() != Outcome.HELD || workload == null) {
            return verdict;
        }
        for (ReplicationFindings found : findings) {
            for (Check check : found.checks()) {
                if (check.id().equals(verdict.id()) && !check.exercised() && workload.isRequired(check)) {
                    long seed = found.trace().seed();
                    return new Verdict(
                            verdict.id(),
                            verdict.kind(),
                            verdict.statement(),
                            Outcome.INCONCLUSIVE,
                            check.measured(),
                            "replication " + found.trace().index() + ", seed " + seed,
                            replay.apply(seed));
                }
            }
        }
        return verdict;
    }

    /** The workload's own tables over all replications. */
    public static List<Table> tables(
            String variant, Scenario scenario, List<ReplicationFindings> findings, LongFunction<String> replay) {
        return Capabilities.of(scenario, Reportable.class)
                .map(workload -> workload.tables(variant, findings, replay))
                .orElse(List.of());
    }
}
