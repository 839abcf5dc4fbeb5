package io.omerta.scenarios.builtin;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.workload.Attackable;
import io.omerta.scenarios.workload.Attacker;
import io.omerta.scenarios.workload.Playable;
import io.omerta.scenarios.workload.Reportable;
import io.omerta.scenarios.workload.StepLog;
import io.omerta.sim.network.session.WatchedSessions;
import io.omerta.sim.study.ReplicationModel;
import java.util.List;
import java.util.Map;

/** The workload {@code plan}. */
final class PlanAdapter implements Attackable, Playable, Reportable {

    @Override
    public Map<String, String> setup() {
        return MoneyLines.ofProtocol();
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
        return SessionPlayback.of((WatchedSessions) model, log, new SessionNames()::of);
    }
}
