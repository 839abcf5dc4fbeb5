package io.omerta.reports.data;

import io.omerta.sim.record.Metric;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.RunResult.ReplicationTrace;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apiguardian.api.API;

/**
 * {@code metrics.csv}: one row for each scenario, variant, point of a sweep, metric and replication, with the settings that
 * differ as columns. The first columns are the same in the file of every command.
 */
@API(status = API.Status.STABLE)
public final class MetricsCsv {
    /** Name of the file in a run directory. */
    public static final String NAME = "metrics.csv";

    /** The first columns. */
    public static final List<String> COLUMNS = List.of(
            "metric", "label", "unit", "replication", "value", "quantity", "scenario", "variant", "point", "seed");

    private MetricsCsv() {}

    /**
     * What was measured under the same settings.
     *
     * @param scenario name of the scenario
     * @param variant name of the variant, or ""
     * @param point number of the point of a sweep, from 0, or ""
     * @param settings dotted key to value, of those that differ from group to group
     * @param replications those that ended, in the order of the values
     * @param metrics with a value for each replication; the names of a variant's may begin with its own and a slash
     */
    public record Group(
            String scenario,
            String variant,
            String point,
            Map<String, String> settings,
            List<ReplicationTrace> replications,
            List<Metric> metrics) {
        public Group {
            settings = Collections.unmodifiableMap(new LinkedHashMap<>(settings));
            replications = List.copyOf(replications);
            metrics = List.copyOf(metrics);
        }
    }

    /** Writes the file. */
    public static void write(Path file, List<Group> groups) throws IOException {
        List<String> settings = settings(groups);
        try (CsvWriter csv = CsvWriter.create(file, columns(settings))) {
            write(csv, groups, settings);
        }
    }

    /** The file of a result by itself, which does not know the settings of its variants. */
    public static String text(RunResult result) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        List<Group> groups = List.of(new Group(
                result.scenario(), "", "", Map.of(), result.manifest().replicationTraces(), result.metrics()));
        try (CsvWriter csv = new CsvWriter(text, COLUMNS)) {
            write(csv, groups, List.of());
        } catch (IOException impossible) {
            throw new UncheckedIOException("text can always be written to", impossible);
        }
        return text.toString(StandardCharsets.UTF_8);
    }

    private static List<String> settings(List<Group> groups) {
        Set<String> keys = new LinkedHashSet<>();
        groups.forEach(group -> keys.addAll(group.settings().keySet()));
        return List.copyOf(keys);
    }

    private static List<String> columns(List<String> settings) {
        List<String> columns = new ArrayList<>(COLUMNS);
        columns.addAll(settings);
        return columns;
    }

    private static void write(CsvWriter csv, List<Group> groups, List<String> settings) throws IOException {
        for (Group group : groups) {
            for (Metric metric : group.metrics()) {
                for (int i = 0; i < metric.perReplication().size(); i++) {
                    csv.row(row(group, metric, i, settings));
                }
            }
        }
    }

    private static List<String> row(Group group, Metric metric, int position, List<String> settings) {
        // After an interruption the replications that ended need not be the first ones.
        List<ReplicationTrace> ended = group.replications();
        boolean known = ended.size() == metric.perReplication().size();
        String prefix = group.variant() + "/";
        List<String> row = new ArrayList<>(List.of(
                metric.name(),
                metric.label(),
                metric.unit(),
                Integer.toString(known ? ended.get(position).index() : position),
                CsvWriter.number(metric.perReplication().get(position)),
                metric.name().startsWith(prefix) ? metric.name().substring(prefix.length()) : metric.name(),
                group.scenario(),
                group.variant(),
                group.point(),
                known ? Long.toString(ended.get(position).seed()) : ""));
        settings.forEach(key -> row.add(group.settings().getOrDefault(key, "")));
        return row;
    }
}
