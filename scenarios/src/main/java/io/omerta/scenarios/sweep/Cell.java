package io.omerta.scenarios.sweep;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Variant;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.RunResult.ReplicationTrace;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One variant at one point of a sweep.
 *
 * @param point its number, from 0
 * @param variant its name; "" if the scenario has none
 * @param traces of its replications that have ended
 * @param metrics by name, in order, called as in a run of that variant alone
 */
record Cell(int point, String variant, List<ReplicationTrace> traces, Map<String, Metric> metrics) {
    /** The names of a scenario's variants, or "" alone. */
    static List<String> variants(Scenario scenario) {
        return scenario.variants().isEmpty()
                ? List.of("")
                : scenario.variants().stream().map(Variant::name).toList();
    }

    static Cell of(int point, String variant, List<ReplicationTrace> traces, Stream<Metric> metrics) {
        Map<String, Metric> byName = new LinkedHashMap<>();
        metrics.forEach(metric -> byName.put(metric.name(), metric));
        return new Cell(point, variant, traces, byName);
    }

    /** Those of the run of a point; none for a variant that an interruption came before. */
    static List<Cell> of(int point, Scenario scenario, RunResult run) {
        List<ReplicationTrace> traces = run.manifest().replicationTraces();
        if (scenario.variants().isEmpty()) {
            return List.of(of(point, "", traces, run.metrics().stream()));
        }
        List<Cell> cells = new ArrayList<>();
        int from = 0;
        for (String variant : variants(scenario)) {
            List<Metric> own = run.metrics().stream()
                    .filter(metric -> metric.name().startsWith(variant + "/"))
                    .map(metric -> metric.called(
                            metric.name().substring(variant.length() + 1),
                            metric.label().replace(" (" + variant + ")", "")))
                    .toList();
            if (!own.isEmpty()) {
                int to = from + own.getFirst().perReplication().size();
                cells.add(of(point, variant, traces.subList(from, to), own.stream()));
                from = to;
            }
        }
        return cells;
    }
}
