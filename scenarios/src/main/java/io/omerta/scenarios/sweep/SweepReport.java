package io.omerta.scenarios.sweep;

import io.omerta.reports.html.ReportLinks;
import io.omerta.reports.text.NumberText;
import io.omerta.scenarios.data.RunData;
import io.omerta.scenarios.data.RunFiles;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Sensitivity;
import io.omerta.scenarios.model.Sensitivity.Factor;
import io.omerta.scenarios.model.Sweep;
import io.omerta.scenarios.run.chart.LossLines;
import io.omerta.scenarios.run.model.RunSetup;
import io.omerta.scenarios.run.warning.UnknownLeads;
import io.omerta.scenarios.run.warning.Warnings;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.DataTable;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.RunResult.Completion;
import io.omerta.sim.record.Table;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Puts the results of the points of a sweep together. */
public final class SweepReport {
    /** Identifier of the table of points. */
    public static final String TABLE = "points";

    private final Scenario scenario;
    private final Sweep sweep;
    private final SortedMap<Integer, RunResult> points;
    private final List<Cell> cells = new ArrayList<>();
    private final MainMetrics main;
    private final SweepData data;

    private SweepReport(Scenario scenario, Sweep sweep, SortedMap<Integer, RunResult> points) {
        this.scenario = scenario;
        this.sweep = sweep;
        this.points = points;
        points.forEach((point, run) -> cells.addAll(Cell.of(point, scenario, run)));
        this.main = MainMetrics.of(sweep, scenario.report().lead(), cells, points.values());
        this.data = new SweepData(scenario, sweep);
    }

    /** What a sweep keeps of a point until its end: not the charts, which grow with the length of the run. */
    public static RunResult kept(RunResult point) {
        return new RunResult(
                point.scenario(),
                point.title(),
                point.description(),
                point.completion(),
                point.manifest(),
                point.resolvedScenario(),
                point.verdicts(),
                point.metrics(),
                point.tables(),
                List.of(),
                point.notes(),
                point.highlights(),
                point.identifiedWarnings());
    }

    /** The results of a sweep whose points have no folders. */
    public static RunResult of(
            Scenario scenario, Sweep sweep, SortedMap<Integer, RunResult> points, RunResult.Manifest manifest) {
        return of(scenario, sweep, points, Map.of(), manifest);
    }

    /**
     * The results of a sweep as one: a table of the points, and charts of the metrics.
     *
     * @param points results of the points, by number; fewer than the sweep has after an interruption, at least one
     * @param folders of the same points
     * @param manifest what is needed to run the sweep again
     */
    public static RunResult of(
            Scenario scenario,
            Sweep sweep,
            SortedMap<Integer, RunResult> points,
            Map<Integer, Path> folders,
            RunResult.Manifest manifest) {
        SweepReport report = new SweepReport(scenario, sweep, points);
        boolean complete = points.size() == sweep.points().size()
                && points.values().stream().allMatch(point -> point.completion() == Completion.COMPLETE);
        List<Table> tables = new ArrayList<>(List.of(report.table(folders)));
        Indices indices = complete ? report.indices() : null;
        tables.addAll(indices == null ? List.of() : indices.tables());
        tables.addAll(report.differences());
        tables.addAll(report.data.impossible());
        tables.addAll(RunSetup.ofPoints(report.byName()));
        tables.addAll(RunSetup.settings(
                scenario, Map.of("", scenario), " At a point, the values of the axes replace these."));
        List<String> notes = new ArrayList<>(scenario.report().notes());
        notes.addAll(report.notes());
        List<Chart> charts = indices != null ? indices.charts() : complete ? report.charts() : List.of();
        List<Warning> warnings = new ArrayList<>(SweepData.warnings(sweep));
        warnings.addAll(Warnings.ofPoints(report.byName()));
        if (complete) {
            warnings.addAll(report.idleAxes());
            warnings.addAll(UnknownLeads.ofSweep(
                    scenario.report().lead(), charts.stream().map(Chart::id).toList()));
        }
        return new RunResult(
                        scenario.name() + "-sweep",
                        scenario.title(),
                        scenario.description(),
                        complete ? Completion.COMPLETE : Completion.INTERRUPTED,
                        manifest,
                        scenario.resolvedYaml(),
                        report.verdicts(),
                        List.of(),
                        tables,
                        charts,
                        Warnings.notes(notes, warnings),
                        report.highlights(scenario.report().lead()),
                        warnings)
                .withUnnoted(Warnings.allOfPoints(report.byName()));
    }

    private List<Chart> charts() {
        return SweepCharts.of(
                sweep,
                Cell.variants(scenario),
                cells,
                known(main.charted()).values(),
                scenario.report().lead());
    }

    /** Null for a grid. */
    private @Nullable Indices indices() {
        Sensitivity design = sweep.sensitivity();
        return design == null
                ? null
                : new Indices(scenario, sweep, design, Response.of(scenario, main.charted(), cells));
    }

    /** At an interrupted point, equal places need not have equal seeds. */
    private List<Table> differences() {
        return data.differences(
                cells.stream()
                        .filter(cell -> at(points, cell.point()).completion() == Completion.COMPLETE)
                        .toList(),
                main.shown());
    }

    private List<String> notes() {
        return main.constant().isEmpty()
                ? List.of()
                : List.of(
                        "The same at every point, and so without a chart: " + String.join(", ", main.constant()) + ".");
    }

    /** The headline is about the metric that the scenario names first, or else the first one that varies. */
    private Highlights highlights(List<String> lead) {
        List<String> shown = main.shown();
        List<String> named = Stream.concat(
                        lead.stream().flatMap(name -> shown.stream().filter(metric -> Highlights.names(metric, name))),
                        sweep.metrics().stream())
                .toList();
        List<SweepHeadline> candidates = known(named.isEmpty() ? shown : named).values().stream()
                .map(metric -> SweepHeadline.of(sweep, cells, metric))
                .toList();
        List<String> losses = LossLines.ofRuns(
                byName().entrySet().stream().map(point -> LossLines.Run.of(point.getKey(), point.getValue())));
        if (candidates.isEmpty() || points.values().stream().anyMatch(point -> point.outcome() == Outcome.VIOLATED)) {
            return new Highlights("", lead, List.of(), losses);
        }
        SweepHeadline headline = candidates.stream()
                .filter(each -> !named.isEmpty() || each.varies())
                .findFirst()
                .orElse(candidates.get(0));
        List<String> first = Stream.concat(Stream.of(headline.metric()), main.charted().stream())
                .distinct()
                .toList();
        return new Highlights(headline.sentence(), lead.isEmpty() ? first : lead, List.of(), losses);
    }

    /** For programs: the metrics that are asked for or shown in metrics.csv, and all of them as outputs. */
    public static List<RunFiles> files(Scenario scenario, Sweep sweep, SortedMap<Integer, RunResult> points) {
        SweepReport report = new SweepReport(scenario, sweep, points);
        List<String> all = report.cells.stream()
                .flatMap(cell -> cell.metrics().keySet().stream())
                .distinct()
                .toList();
        Set<String> shown = new HashSet<>(sweep.metrics().isEmpty() ? all : report.main.shown());
        shown.addAll(sweep.metrics());
        List<RunFiles> files = new ArrayList<>(new RunData(report.cells.stream()
                        .map(cell -> report.data.group(cell, shown))
                        .toList())
                .files());
        files.add(report.data.outputs(all, report.cells));
        return files;
    }

    private Map<String, RunResult> byName() {
        Map<String, RunResult> byName = new LinkedHashMap<>();
        for (int i : points.keySet()) {
            byName.put(sweep.points().get(i).name(), at(points, i));
        }
        return byName;
    }

    /** Of a sweep that has all its points. */
    private List<Warning> idleAxes() {
        return IntStream.range(0, sweep.axes().size())
                .filter(this::isIdle)
                .mapToObj(axis -> new Warning(
                        WarningId.SAME_RESULTS,
                        sweep.axes().get(axis).key()
                                + " has no effect: all its values give the same traces and metrics"))
                .toList();
    }

    private boolean isIdle(int axis) {
        Map<String, RunResult> firsts = new LinkedHashMap<>();
        for (int i : points.keySet()) {
            int[] others = sweep.positions(i);
            others[axis] = 0;
            RunResult point = at(points, i);
            RunResult first = firsts.computeIfAbsent(Arrays.toString(others), any -> point);
            if (!first.manifest().replicationTraces().equals(point.manifest().replicationTraces())
                    || !first.metrics().equals(point.metrics())) {
                return false;
            }
        }
        return firsts.size() < points.size();
    }

    private List<Verdict> verdicts() {
        List<Verdict> verdicts = new ArrayList<>();
        for (int i : points.keySet()) {
            String name = sweep.points().get(i).name();
            for (Verdict verdict : at(points, i).verdicts()) {
                verdicts.add(new Verdict(
                        name + "/" + verdict.id(),
                        verdict.kind(),
                        name + ": " + verdict.statement(),
                        verdict.outcome(),
                        verdict.measured(),
                        verdict.evidence(),
                        verdict.replay()));
            }
        }
        return verdicts;
    }

    private Table table(Map<Integer, Path> folders) {
        boolean hasLinks = !folders.isEmpty();
        boolean hasVariants = !scenario.variants().isEmpty();
        Sensitivity design = sweep.sensitivity();
        List<String> keys = design == null
                ? sweep.axes().stream().map(Sweep.Axis::key).toList()
                : design.factors().stream().map(Factor::key).toList();
        List<String> columns = new ArrayList<>(hasLinks ? List.of(PointFolders.NUMBER, PointFolders.LINK) : List.of());
        columns.addAll(keys);
        columns.addAll(hasVariants ? List.of("variant") : List.of());
        Map<String, Metric> known = known(main.shown());
        main.shown().forEach(name -> columns.add(label(name, known.get(name))));
        List<List<String>> rows = new ArrayList<>();
        List<Map<String, Object>> estimates = new ArrayList<>();
        for (Cell cell : cells) {
            List<String> row = new ArrayList<>();
            if (hasLinks) {
                row.add(Integer.toString(cell.point()));
                row.add(ReportLinks.to(Objects.requireNonNull(folders.get(cell.point()))));
            }
            keys.forEach(key -> row.add(data.setting(cell.point(), key)));
            row.addAll(hasVariants ? List.of(cell.variant()) : List.of());
            for (String name : main.shown()) {
                Metric metric = cell.metrics().get(name);
                row.add(metric == null ? NumberText.NOT_OBSERVED : NumberText.mean(metric));
                if (metric != null) {
                    estimates.add(estimate(cell, metric));
                }
            }
            rows.add(row);
        }
        Table table = new Table(
                TABLE,
                "Points",
                "Mean over replications ± the half-width of its confidence interval, at "
                        + (design == null ? "every combination of values" : "the points of a Latin hypercube")
                        + ". All points have the same seeds."
                        + (hasLinks ? " The report of a point has all its metrics." : ""),
                columns,
                rows);
        return estimates.isEmpty() ? table : table.with(DataTable.of(TABLE, estimates));
    }

    private Map<String, Object> estimate(Cell cell, Metric metric) {
        Map<String, Object> row = data.columns(cell.point());
        row.put("variant", cell.variant());
        row.put("metric", metric.name());
        row.put("unit", metric.unit());
        row.put("value", metric.estimate().value());
        row.put("low", metric.estimate().low());
        row.put("high", metric.estimate().high());
        row.put("count", metric.estimate().count());
        return row;
    }

    private static String label(String name, @Nullable Metric metric) {
        return metric == null || metric.unit().isEmpty() ? name : name + " (" + metric.unit() + ")";
    }

    /** The metrics that some point has, by name. */
    private Map<String, Metric> known(List<String> names) {
        Map<String, Metric> known = new LinkedHashMap<>();
        for (String name : names) {
            for (Cell cell : cells) {
                Metric metric = cell.metrics().get(name);
                if (metric != null) {
                    known.putIfAbsent(name, metric);
                }
            }
        }
        return known;
    }

    private static RunResult at(Map<Integer, RunResult> points, int number) {
        return Objects.requireNonNull(points.get(number));
    }
}
