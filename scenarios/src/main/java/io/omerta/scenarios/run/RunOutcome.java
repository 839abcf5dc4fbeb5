package io.omerta.scenarios.run;

import io.omerta.scenarios.data.RunData;
import io.omerta.sim.agents.policy.RecordedDecision;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.study.Coverage;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apiguardian.api.API;

/**
 * A finished run.
 *
 * @param result what is reported
 * @param traces what identifies the traces, in the order of variants and replications
 * @param attacks what became of the scenario's attack, in the order of variants; empty if it has none
 * @param decisions of agents by variant, "" for a scenario without variants; by replication, agent and order
 * @param coverage what happened in all variants together, of all that can
 * @param data for programs to read
 */
@API(status = API.Status.STABLE)
public record RunOutcome(
        RunResult result,
        List<ReplicationRecord> traces,
        List<AttackTrial> attacks,
        Map<String, List<RecordedDecision>> decisions,
        Coverage coverage,
        RunData data) {
    public RunOutcome {
        traces = List.copyOf(traces);
        attacks = List.copyOf(attacks);
        decisions = Collections.unmodifiableMap(new LinkedHashMap<>(decisions));
    }

    /** A run without attack and agents, of which nobody asks what it covered. */
    public RunOutcome(RunResult result, List<ReplicationRecord> traces) {
        this(result, traces, List.of(), Map.of(), Coverage.NONE, RunData.NONE);
    }

    /** The same run without what only its own folder holds. */
    public RunOutcome summary() {
        return new RunOutcome(result, traces, attacks, decisions, coverage, data.summary());
    }

    /** The same run with more, or less, to report. */
    public RunOutcome with(RunResult other) {
        return new RunOutcome(other, traces, attacks, decisions, coverage, data);
    }
}
