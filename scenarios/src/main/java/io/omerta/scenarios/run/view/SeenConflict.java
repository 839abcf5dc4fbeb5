package io.omerta.scenarios.run.view;

import io.omerta.reports.view.Conflict;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.model.AgentServices;
import io.omerta.scenarios.run.model.MeshModel;
import io.omerta.scenarios.run.model.ScenarioModel;
import io.omerta.sim.history.HistoryTable;
import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.study.ReplicationFindings;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Explains a violation that a checker has found in a history. Only the end of a run names the operations, so it is run once more. */
final class SeenConflict {
    /** A wrong counter may need hundreds of additions. The last operations are the ones that show it. */
    private static final int OPERATIONS_MAX = 8;

    private SeenConflict() {}

    /**
     * Empty if no operations conflict.
     *
     * @param ended the replication, after its run
     */
    static Optional<Conflict> of(Scenario scenario, long seed, MeshModel ended, AgentServices agents) {
        List<HistoryTable.Row> history = HistoryTable.rows(ended.records());
        List<HistoryTable.Row> rows =
                history.stream().filter(HistoryTable.Row::conflicts).toList();
        long endNanos = rows.stream()
                .mapToLong(row -> row.outcome().equals("unknown") ? row.calledNanos() : row.endedNanos())
                .max()
                .orElse(0);
        // The model may have violated checks of its own. The checker's is the one that names the end of its operations.
        Optional<ReplicationFindings.Check> violated = ended.checks().stream()
                .filter(check -> !check.held())
                .min(Comparator.comparingLong(
                        check -> Math.abs(SeenViolations.firstNanos(check).orElse(Long.MAX_VALUE) - endNanos)));
        if (rows.isEmpty() || violated.isEmpty()) {
            return Optional.empty();
        }
        int omitted = Math.max(0, rows.size() - OPERATIONS_MAX);
        List<Conflict.Operation> operations = rows.stream()
                .skip(omitted)
                .map(row -> new Conflict.Operation(
                        row.client(),
                        row.text(),
                        row.calledNanos(),
                        row.outcome().equals("unknown") ? Conflict.NONE : row.endedNanos()))
                .toList();
        // The other lines list the operations.
        String reason = SeenViolations.what(violated.get()).lines().findFirst().orElse("");
        ScenarioModel again = new ScenarioModel(scenario, seed, new PrimitiveKernel(scenario.queue()), agents);
        ConflictTrace trace = new ConflictTrace(((MeshModel) again.model()).network(), operations, endNanos);
        trace.watch();
        again.run();
        return Optional.of(trace.conflict(violated.get().statement(), reason, history.size(), omitted));
    }
}
