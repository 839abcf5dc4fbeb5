package io.omerta.scenarios.builtin;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.model.AgentServices;
import io.omerta.scenarios.run.model.AgentWorkload;
import io.omerta.scenarios.workload.Attackable;
import io.omerta.scenarios.workload.Attacker;
import io.omerta.scenarios.workload.HeapEstimator;
import io.omerta.scenarios.workload.HeapEstimator.Need;
import io.omerta.scenarios.workload.Playable;
import io.omerta.scenarios.workload.Reportable;
import io.omerta.scenarios.workload.SettingsCheck;
import io.omerta.scenarios.workload.StepLog;
import io.omerta.sim.agents.node.AgentsSpec;
import io.omerta.sim.network.session.SessionWorkload;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.network.world.World;
import io.omerta.sim.record.Warning;
import io.omerta.sim.study.ReplicationFindings;
import io.omerta.sim.study.ReplicationModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The workload {@code sessions}. */
record SessionsAdapter(SessionsSpec spec)
        implements AgentWorkload, Attackable, SettingsCheck, HeapEstimator, Reportable, Playable {
    @Override
    public ReplicationModel model(WorkloadContext context, AgentsSpec agents, AgentServices services) {
        return new SessionsModel(spec, context, agents, services);
    }

    @Override
    public Attacker attacker(Scenario scenario) {
        return new SessionAttacker(spec, scenario);
    }

    @Override
    public List<Warning> warnings(Scenario scenario) {
        List<Warning> warnings = new ArrayList<>();
        UnusedSessionKeys.add(scenario, spec, warnings);
        return warnings;
    }

    @Override
    public Optional<Need> heap(Scenario scenario) {
        return LedgerHeap.of(spec, scenario);
    }

    @Override
    public Map<String, String> setup() {
        return MoneyLines.of(spec);
    }

    @Override
    public boolean isRequired(ReplicationFindings.Check unexercised) {
        return spec.metered().requiredProperties().contains(unexercised.id());
    }

    @Override
    public Playback playback(ReplicationModel model, StepLog log) {
        SessionWorkload sessions = ((SessionsModel) model).sessions();
        SessionPlayback playback = new SessionPlayback(
                spec.protocol().known(),
                new SeenSteps.Peers(sessions::peer, sessions::address, World::clockMillis),
                log,
                new SessionNames()::of);
        sessions.listen(playback);
        return sessions.ledgers()
                .<Playback>map(ledgers -> PlanPlayback.of(ledgers, log, playback))
                .orElse(playback);
    }
}
