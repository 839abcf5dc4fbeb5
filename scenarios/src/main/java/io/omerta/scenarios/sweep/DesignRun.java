package io.omerta.scenarios.sweep;

import io.omerta.scenarios.data.RunData;
import io.omerta.scenarios.data.RunFiles;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Sensitivity;
import io.omerta.scenarios.model.Sweep;
import io.omerta.scenarios.run.FoundReplication;
import io.omerta.scenarios.run.KnownReplications;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.folder.RunManifest;
import io.omerta.scenarios.run.folder.TraceHash;
import io.omerta.sim.record.Estimate;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.RunResult.ReplicationTrace;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.ReplicationFindings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What came of a scenario at every point of a design, all with the same seeds.
 *
 * @param result which factors matter; without estimates if some points are missing
 * @param files the metrics point by point, which are read from what was found while they are written
 */
public record DesignRun(RunResult result, List<RunFiles> files) {
    /**
     * Puts together what was found.
     *
     * @param found by {@link DesignPlan}; what is missing was interrupted
     * @param startedMillis when the first was run, by the clock of the context
     */
    public static DesignRun of(
            Scenario scenario,
            Sweep sweep,
            Sensitivity sensitivity,
            KnownReplications found,
            long startedMillis,
            RunContext context) {
        DesignPlan plan = new DesignPlan(scenario, sweep);
        Set<String> needed = new HashSet<>(sweep.metrics());
        needed.addAll(
                scenario.comparison() == null
                        ? List.of()
                        : scenario.comparison().metrics());
        Set<String> measured = new LinkedHashSet<>();
        List<PointRun> runs = new ArrayList<>();
        List<Cell> cells = new ArrayList<>();
        for (int point = 0; point < sweep.points().size(); point++) {
            for (String variant : Cell.variants(scenario)) {
                List<ReplicationFindings> own = findings(plan, found, point, variant);
                for (ReplicationFindings each : own) {
                    each.observations().forEach(observation -> measured.add(observation.name()));
                    runs.add(new PointRun(point, variant, withoutObservations(each)));
                }
                cells.add(cell(point, variant, own, needed));
            }
        }
        List<ReplicationTrace> traces =
                runs.stream().map(run -> run.findings().trace()).toList();
        SweepData data = new SweepData(scenario, sweep);
        RunResult result = new SensitivityReport(plan, sensitivity, runs, cells, data)
                .result(RunManifest.of(
                        scenario,
                        context,
                        startedMillis,
                        plan.size(),
                        context.command().ofSweep(),
                        TraceHash.ofSweep(traces),
                        traces));
        List<RunFiles> files = new ArrayList<>(new RunData(cells.stream()
                        .map(cell -> data.group(cell, sweep.metrics()))
                        .toList())
                .files());
        // All metrics of all points need not fit into memory.
        files.add(data.outputs(
                measured,
                () -> cells.stream()
                        .map(cell -> cell(
                                cell.point(),
                                cell.variant(),
                                findings(plan, found, cell.point(), cell.variant()),
                                measured))
                        .iterator()));
        return new DesignRun(result, files);
    }

    private static List<ReplicationFindings> findings(
            DesignPlan plan, KnownReplications found, int point, String variant) {
        return IntStream.range(0, plan.replications(variant))
                .mapToObj(replication -> found.find(DesignPlan.run(point, variant), replication))
                .filter(Objects::nonNull)
                .map(FoundReplication::findings)
                .toList();
    }

    /** Without intervals: a point's mean is only used in indices and differences, which have their own. */
    private static Cell cell(int point, String variant, List<ReplicationFindings> findings, Set<String> metrics) {
        Map<String, @Nullable Observation[]> seen = new LinkedHashMap<>();
        for (int i = 0; i < findings.size(); i++) {
            for (Observation observation : findings.get(i).observations()) {
                if (metrics.contains(observation.name())) {
                    seen.computeIfAbsent(observation.name(), any -> new Observation[findings.size()])[i] = observation;
                }
            }
        }
        return Cell.of(
                point,
                variant,
                findings.stream().map(ReplicationFindings::trace).toList(),
                seen.values().stream().map(DesignRun::metric));
    }

    private static Metric metric(@Nullable Observation[] seen) {
        Observation any =
                Arrays.stream(seen).filter(Objects::nonNull).findFirst().orElseThrow();
        return new Metric(
                any.name(),
                any.label(),
                any.unit(),
                Arrays.stream(seen)
                        .map(each -> each == null ? Double.NaN : each.value())
                        .toList(),
                Estimate.point(Double.NaN, 0),
                Arrays.stream(seen)
                        .map(each -> each == null ? 0 : each.unfinished())
                        .toList(),
                any.kind());
    }

    private static ReplicationFindings withoutObservations(ReplicationFindings all) {
        return new ReplicationFindings(
                all.trace(),
                all.marks(),
                List.of(),
                all.panels(),
                all.checks(),
                all.coverage(),
                all.records(),
                all.undone(),
                all.highlights(),
                all.notices());
    }
}
