package io.omerta.scenarios.data;

import io.omerta.reports.data.MetricsCsv;
import io.omerta.reports.data.MetricsCsv.Group;
import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.RunResult.ReplicationTrace;
import io.omerta.sim.study.ReplicationFindings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * What a run leaves behind for programs to read.
 *
 * @param metrics by variant, each with the settings that tell it from the others
 * @param scenario whose replications they are; "" where each has a folder of its own
 * @param findings of its replications, by variant
 */
@API(status = API.Status.STABLE)
public record RunData(List<Group> metrics, String scenario, Map<String, List<ReplicationFindings>> findings) {
    /** Of a run of which nobody reads any. */
    public static final RunData NONE = new RunData(List.of());

    public RunData {
        metrics = List.copyOf(metrics);
        findings = Collections.unmodifiableMap(new LinkedHashMap<>(findings));
    }

    /** Metrics alone. */
    public RunData(List<Group> metrics) {
        this(metrics, "", Map.of());
    }

    /** The same without what only the run's own folder holds, which may be large. */
    public RunData summary() {
        return new RunData(metrics);
    }

    /**
     * The data of a run.
     *
     * @param metrics of all variants; the names of a variant's begin with its own and a slash
     * @param findings by variant, "" for a scenario without variants
     */
    public static RunData of(Scenario scenario, List<Metric> metrics, Map<String, List<ReplicationFindings>> findings) {
        if (scenario.variants().isEmpty()) {
            return new RunData(
                    List.of(new Group(scenario.name(), "", "", Map.of(), traces(findings.get("")), metrics)),
                    scenario.name(),
                    findings);
        }
        List<Map<String, String>> settings = SettingColumns.ofVariants(scenario.variants());
        List<Group> groups = new ArrayList<>();
        for (int i = 0; i < settings.size(); i++) {
            String variant = scenario.variants().get(i).name();
            groups.add(new Group(
                    scenario.name(),
                    variant,
                    "",
                    settings.get(i),
                    traces(findings.get(variant)),
                    metrics.stream()
                            .filter(metric -> metric.name().startsWith(variant + "/"))
                            .toList()));
        }
        return new RunData(groups, scenario.name(), findings);
    }

    /** The data of several runs in one. */
    public static RunData of(List<RunData> runs) {
        return new RunData(runs.stream().flatMap(run -> run.metrics().stream()).toList());
    }

    /** None of a variant that an interruption came before. */
    private static List<ReplicationTrace> traces(@Nullable List<ReplicationFindings> findings) {
        return findings == null
                ? List.of()
                : findings.stream().map(ReplicationFindings::trace).toList();
    }

    /** The files that a run directory has of it. */
    public List<RunFiles> files() {
        List<RunFiles> files = new ArrayList<>();
        if (!metrics.isEmpty()) {
            files.add(new RunFiles(
                    "the whole of " + MetricsCsv.NAME,
                    folder -> MetricsCsv.write(folder.resolve(MetricsCsv.NAME), metrics)));
        }
        if (!findings.isEmpty()) {
            files.add(new RunFiles(
                    "the tables of replications", folder -> ReplicationTables.write(folder, scenario, findings)));
        }
        return files;
    }
}
