package io.omerta.scenarios.builtin;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.workload.Attackable;
import io.omerta.scenarios.workload.Attacker;
import io.omerta.scenarios.workload.Playable;
import io.omerta.scenarios.workload.Reportable;
import io.omerta.scenarios.workload.StepLog;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.network.plan.Units;
import io.omerta.sim.network.plan.run.WatchedPlan;
import io.omerta.sim.study.ReplicationModel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The workload {@code plan}. */
final class PlanAdapter implements Attackable, Playable, Reportable {
    private final Plan plan;

    PlanAdapter(Plan plan) {
        this.plan = plan;
    }

    @Override
    public Map<String, String> setup() {
        Map<String, String> lines = new LinkedHashMap<>();
        if (!plan.moves().isEmpty()) {
            lines.put(
                    "Moves",
                    plan.moves().stream()
                            .map(move -> move.kind().word() + " at " + Units.duration(move.atSeconds()))
                            .collect(Collectors.joining(", ")));
        }
        lines.putAll(MoneyLines.ofProtocol());
        return lines;
    }

    @Override
    public Attacker attacker(Scenario scenario) {
        return new RuleKeys() {
            @Override
            public List<String> messages() {
                return ProtocolFileAdapter.messages(scenario);
            }
        };
    }

    @Override
    public Playback playback(ReplicationModel model, StepLog log) {
        return PlanPlayback.of((WatchedPlan) model, log);
    }
}
