package io.omerta.scenarios.sweep;

import io.omerta.reports.data.CsvWriter;
import io.omerta.reports.data.MetricsCsv;
import io.omerta.reports.data.MetricsCsv.Group;
import io.omerta.scenarios.data.RunFiles;
import io.omerta.scenarios.data.SettingColumns;
import io.omerta.scenarios.model.Comparison;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Sensitivity;
import io.omerta.scenarios.model.Sweep;
import io.omerta.scenarios.model.Variant;
import io.omerta.scenarios.run.chart.VariantDifferences;
import io.omerta.scenarios.run.execute.OutcomeAssembly;
import io.omerta.sim.record.DataTable;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.RunResult.ReplicationTrace;
import io.omerta.sim.record.Table;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What every kind of sweep says of its points for programs, and the tables that all kinds have. */
public final class SweepData {
    static final String IMPOSSIBLE = "impossible";
    private static final String OUTPUTS = "outputs.csv.gz";

    private final Scenario scenario;
    private final Sweep sweep;

    /** Of each point: its value of each key, and the number of each quantity. */
    private final List<Map<String, String>> settings;

    SweepData(Scenario scenario, Sweep sweep) {
        this.scenario = scenario;
        this.sweep = sweep;
        Sensitivity design = sweep.sensitivity();
        if (design == null) {
            this.settings = SettingColumns.ofPoints(sweep.points());
        } else { // without reading the points
            List<double[]> places = design.points();
            this.settings =
                    SettingColumns.withNumbers(IntStream.range(0, sweep.points().size())
                            .mapToObj(point -> design.settings(places.get(sweep.place(point))))
                            .toList());
        }
    }

    /** Whether a table has a row for each point, of which a console shows only the first. */
    public static boolean hasPoints(Table table) {
        return List.of(SweepReport.TABLE, IMPOSSIBLE).contains(table.id())
                || table.id().equals(VariantDifferences.TABLE)
                        && table.columns().contains(VariantDifferences.PLACE);
    }

    /** The value of a key at a point. */
    String setting(int point, String key) {
        return settings.get(point).getOrDefault(key, "");
    }

    /** The first columns of a row about a point. */
    Map<String, Object> columns(int point) {
        Map<String, Object> columns = new LinkedHashMap<>();
        columns.put(PointFolders.NUMBER, point);
        columns.putAll(typed(settings.get(point)));
        return columns;
    }

    private static Map<String, Object> typed(Map<String, String> settings) {
        Map<String, Object> typed = new LinkedHashMap<>();
        settings.forEach((key, text) ->
                typed.put(key, text.matches("-?[0-9]+(\\.[0-9]+)?(E-?[0-9]+)?") ? new BigDecimal(text) : text));
        return typed;
    }

    /** The rows of a cell in metrics.csv. */
    Group group(Cell cell, Collection<String> metrics) {
        return new Group(
                scenario.name(),
                cell.variant(),
                Integer.toString(cell.point()),
                PointTables.apart(settings.get(cell.point()), MetricsCsv.COLUMNS),
                cell.traces(),
                cell.metrics().values().stream()
                        .filter(metric -> metrics.contains(metric.name()))
                        .map(metric -> OutcomeAssembly.named(cell.variant(), metric))
                        .toList());
    }

    /**
     * A row for each replication, with a column for each metric.
     *
     * @param cells may be made one by one, as they are written
     */
    RunFiles outputs(Collection<String> metrics, Iterable<Cell> cells) {
        List<String> first = List.of(PointFolders.NUMBER, "variant", "replication", "seed");
        List<String> columns = new ArrayList<>(first);
        columns.addAll(metrics);
        columns.addAll(
                first.size(),
                PointTables.apart(settings.getFirst(), List.copyOf(columns)).keySet());
        return new RunFiles(OUTPUTS, folder -> {
            try (CsvWriter csv = CsvWriter.compressed(folder.resolve(OUTPUTS), columns)) {
                for (Cell cell : cells) {
                    for (int i = 0; i < cell.traces().size(); i++) {
                        csv.row(row(cell, i, metrics));
                    }
                }
            }
        });
    }

    private List<String> row(Cell cell, int position, Collection<String> metrics) {
        ReplicationTrace trace = cell.traces().get(position);
        List<String> row = new ArrayList<>(List.of(
                Integer.toString(cell.point()),
                cell.variant(),
                Integer.toString(trace.index()),
                Long.toString(trace.seed())));
        row.addAll(settings.get(cell.point()).values());
        for (String name : metrics) {
            Metric metric = cell.metrics().get(name);
            row.add(
                    metric == null
                            ? ""
                            : CsvWriter.number(metric.perReplication().get(position)));
        }
        return row;
    }

    /**
     * The paired differences at each point; no table without a comparison.
     *
     * @param cells of points at which no replication is missing
     * @param shown the metrics that are compared if the comparison names none
     */
    List<Table> differences(List<Cell> cells, List<String> shown) {
        Comparison asked = scenario.comparison();
        if (asked == null) {
            return List.of();
        }
        Map<Integer, Map<String, Map<String, Metric>>> byPoint = new LinkedHashMap<>();
        cells.forEach(cell -> byPoint.computeIfAbsent(cell.point(), any -> new LinkedHashMap<>())
                .put(cell.variant(), cell.metrics()));
        List<VariantDifferences.Place> places = new ArrayList<>();
        byPoint.forEach(
                (point, metrics) -> places.add(new VariantDifferences.Place(name(point), columns(point), metrics)));
        return VariantDifferences.at(
                new Comparison(asked.baseline(), asked.metrics().isEmpty() ? shown : asked.metrics()),
                places,
                scenario.confidence());
    }

    private String name(int point) {
        return sweep.axes().isEmpty()
                ? "point " + point
                : sweep.axes().stream().map(axis -> setting(point, axis.key())).collect(Collectors.joining(", "));
    }

    /** The points that are left out; no table if there are none. */
    List<Table> impossible() {
        if (sweep.impossible().isEmpty()) {
            return List.of();
        }
        List<Map<String, String>> values = SettingColumns.ofChanges(
                sweep.impossible().stream().map(Sweep.Impossible::changes).toList());
        List<String> keys = List.copyOf(sweep.impossible().getFirst().changes().keySet());
        List<List<String>> rows = new ArrayList<>();
        List<Map<String, Object>> data = new ArrayList<>();
        for (int i = 0; i < values.size(); i++) {
            Map<String, String> own = values.get(i);
            String reason = sweep.impossible().get(i).reason();
            rows.add(Stream.concat(keys.stream().map(key -> own.getOrDefault(key, "")), Stream.of(reason))
                    .toList());
            data.add(typed(own));
            data.getLast().put("reason", reason);
        }
        return List.of(new Table(
                        IMPOSSIBLE,
                        "Impossible points",
                        "These were left out, since their values do not go together.",
                        Stream.concat(keys.stream(), Stream.of("reason")).toList(),
                        rows)
                .with(DataTable.of(IMPOSSIBLE, data)));
    }

    /** What is known before a sweep runs: which points are left out, and which variants take away the value of a point. */
    public static List<Warning> warnings(Sweep sweep) {
        List<Warning> warnings = new ArrayList<>();
        if (!sweep.impossible().isEmpty()) {
            Sweep.Impossible first = sweep.impossible().getFirst();
            warnings.add(new Warning(
                    WarningId.CONFLICTING_SETTINGS,
                    sweep.impossible().size() + " of " + sweep.places()
                            + " points are impossible and left out; the first is " + first.changes() + ": "
                            + first.reason()));
        }
        Variant point = sweep.points().getFirst();
        for (Variant variant : point.scenario().variants()) {
            variant.overridden().stream()
                    .filter(point.changes()::containsKey)
                    .forEach(key ->
                            warnings.add(new Warning(WarningId.OVERRIDDEN_CHANGE, overridden(key, variant.name()))));
        }
        return warnings;
    }

    /** The sentence for a key of a sweep that a variant sets itself. */
    public static String overridden(String key, String variant) {
        return "the sweep does not vary " + key + " in " + variant
                + ": the variant overrides it; change variants[N].set";
    }
}
