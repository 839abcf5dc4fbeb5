package io.omerta.scenarios.builtin;

import io.omerta.protocol.wire.Hash;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.model.MeshModel;
import io.omerta.scenarios.run.model.UnmeasuredMetric;
import io.omerta.scenarios.workload.Attackable;
import io.omerta.scenarios.workload.Attacker;
import io.omerta.scenarios.workload.LyingNodes;
import io.omerta.scenarios.workload.Playable;
import io.omerta.scenarios.workload.StepLog;
import io.omerta.sim.network.protocol.NumberedSessions;
import io.omerta.sim.network.session.WatchedSessions;
import io.omerta.sim.network.workload.WorkloadKinds;
import io.omerta.sim.schema.Extensions;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.UnionSchema;
import io.omerta.sim.study.ReplicationModel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The workload {@code protocol}: sessions of a user's protocol file. */
final class ProtocolFileAdapter implements Attackable, Playable {
    @Override
    public Attacker attacker(Scenario scenario) {
        return new LyingNodes(liars(), () -> messages(scenario)) {
            @Override
            public List<String> parameterKeys() {
                return List.of("workload.parameters");
            }
        };
    }

    private static SchemaNode<?> liars() {
        UnionSchema<?> workloads = (UnionSchema<?>) WorkloadKinds.UNION.in(Extensions.shipped());
        return Objects.requireNonNull(workloads.kinds().get("protocol")).schema().keys().stream()
                .filter(key -> key.name().equals("liars"))
                .findFirst()
                .orElseThrow()
                .type();
    }

    /** Of a scenario whose model is {@link WatchedSessions}. */
    static List<String> messages(Scenario scenario) {
        MeshModel mesh = (MeshModel) UnmeasuredMetric.model(scenario).model();
        return MessageLies.signatures(((WatchedSessions) mesh.workload()).transactions());
    }

    /** Sessions have the numbers by which the verdicts name them. */
    @Override
    public Playback playback(ReplicationModel model, StepLog log) {
        Map<Hash, String> known = new HashMap<>();
        NumberedSessions numbered = (NumberedSessions) model;
        return SessionPlayback.of(
                (WatchedSessions) model,
                log,
                session -> known.computeIfAbsent(session, id -> Integer.toString(numbered.numberOf(id))));
    }
}
