package io.omerta.scenarios.builtin;

import io.omerta.protocol.explore.setup.Faults;
import io.omerta.protocol.v3.fuzz.Script;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.workload.Attackable;
import io.omerta.scenarios.workload.Attacker;
import io.omerta.scenarios.workload.Playable;
import io.omerta.scenarios.workload.Reportable;
import io.omerta.scenarios.workload.StepLog;
import io.omerta.sim.network.fuzz.FuzzSpec;
import io.omerta.sim.network.world.WatchedLedgers;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.study.ReplicationModel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The workload {@code fuzz}. */
record FuzzAdapter(FuzzSpec spec) implements Attackable, Playable, Reportable, RuleKeys {
    @Override
    public Map<String, String> setup() {
        Map<String, String> lines = new LinkedHashMap<>();
        List<Script.Move> moves = spec.moves();
        lines.put(
                "Moves",
                moves == null
                        ? "all that the seed draws"
                        : listed(moves.stream().map(Script.Move::name)));
        lines.put("Defences off", listed(spec.without().stream().map(ChoiceSchema::word)));
        return lines;
    }

    private static String listed(Stream<String> words) {
        return words.reduce((some, next) -> some + ", " + next).orElse("none");
    }

    @Override
    public Attacker attacker(Scenario scenario) {
        return this;
    }

    @Override
    public Faults faults() {
        return Faults.NONE;
    }

    @Override
    public List<String> moveKeys() {
        return List.of("workload.moves");
    }

    @Override
    public Playback playback(ReplicationModel model, StepLog log) {
        return PlanPlayback.of((WatchedLedgers) model, log);
    }
}
