package io.omerta.scenarios.builtin;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.workload.Attackable;
import io.omerta.scenarios.workload.Attacker;
import io.omerta.scenarios.workload.Playable;
import io.omerta.scenarios.workload.Reportable;
import io.omerta.scenarios.workload.StepLog;
import io.omerta.sim.network.club.ClubSpec;
import io.omerta.sim.network.world.WatchedLedgers;
import io.omerta.sim.record.Table;
import io.omerta.sim.study.ReplicationFindings;
import io.omerta.sim.study.ReplicationModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/** The workload {@code club}. */
record ClubAdapter(ClubSpec spec) implements Attackable, Playable, Reportable {
    @Override
    public Attacker attacker(Scenario scenario) {
        return new ClubAttacker();
    }

    @Override
    public Playback playback(ReplicationModel model, StepLog log) {
        return PlanPlayback.of((WatchedLedgers) model, log);
    }

    @Override
    public Map<String, String> setup() {
        return MoneyLines.of(spec);
    }

    /** A replay command for each bad club. */
    @Override
    public List<Table> tables(String variant, List<ReplicationFindings> findings, LongFunction<String> replay) {
        List<List<String>> rows = new ArrayList<>();
        for (ReplicationFindings found : findings) {
            found.checks().stream()
                    .filter(check -> !check.held())
                    .findFirst()
                    .ifPresent(check -> rows.add(
                            List.of(check.id(), replay.apply(found.trace().seed()))));
        }
        return rows.isEmpty()
                ? List.of()
                : List.of(new Table(
                        variant.isEmpty() ? "bad-clubs" : "bad-clubs-" + variant,
                        "Bad clubs: " + rows.size() + " of " + findings.size()
                                + (variant.isEmpty() ? "" : " (" + variant + ")"),
                        "The first property that each violates, and the command that runs it alone.",
                        List.of("violates", "replay"),
                        rows));
    }
}
