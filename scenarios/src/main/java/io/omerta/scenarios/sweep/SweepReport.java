package io.omerta.scenarios.sweep;

import io.omerta.reports.data.MetricsCsv;
import io.omerta.reports.data.MetricsCsv.Group;
import io.omerta.reports.html.ReportLinks;
import io.omerta.reports.text.NumberText;
import io.omerta.scenarios.data.RunData;
import io.omerta.scenarios.data.SettingColumns;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Sweep;
import io.omerta.scenarios.run.chart.LossLines;
import io.omerta.scenarios.run.model.RunSetup;
import io.omerta.scenarios.run.warning.UnknownLeads;
import io.omerta.scenarios.run.warning.Warnings;
import io.omerta.sim.record.Chart;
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

    private final Sweep sweep;
    private final SortedMap<Integer, RunResult> points;

    private final MainMetrics main;

    private SweepReport(Scenario scenario, Sweep sweep, SortedMap<Integer, RunResult> points) {
        this.sweep = sweep;
        this.points = points;
        this.main = MainMetrics.of(sweep, scenario.report().lead(), points.values());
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
        tables.addAll(RunSetup.ofPoints(report.byName()));
        tables.addAll(RunSetup.settings(
                scenario, Map.of("", scenario), " At a point, the values of the axes replace these."));
        List<String> notes = new ArrayList<>(scenario.report().notes());
        notes.addAll(report.notes());
        List<Chart> charts = complete ? report.charts(scenario.report().lead()) : List.of();
        List<Warning> warnings = new ArrayList<>(Warnings.ofPoints(report.byName()));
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

    private List<Chart> charts(List<String> lead) {
        return new SweepCharts(sweep, List.copyOf(points.values()))
                .of(known(main.charted()).values(), metric -> lead.contains(metric.name() + "-map"));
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
                .map(metric -> SweepHeadline.of(sweep, points, metric))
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

    /** The metrics that are asked for or shown, point by point, for programs to read. */
    public static RunData data(Scenario scenario, Sweep sweep, SortedMap<Integer, RunResult> points) {
        SweepReport report = new SweepReport(scenario, sweep, points);
        Set<String> shown = new HashSet<>(report.metrics());
        shown.addAll(report.main.shown());
        List<Map<String, String>> settings = SettingColumns.ofPoints(sweep.points());

        List<Group> groups = new ArrayList<>();
        for (int i : points.keySet()) {
            groups.add(new Group(
                    scenario.name(),
                    "",
                    Integer.toString(i),
                    PointTables.apart(settings.get(i), MetricsCsv.COLUMNS),
                    at(points, i).manifest().replicationTraces(),
                    at(points, i).metrics().stream()
                            .filter(metric -> shown.contains(metric.name()))
                            .toList()));
        }
        return new RunData(groups);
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

    /** The metrics that are asked for, or all that any point has. */
    private List<String> metrics() {
        return sweep.metrics().isEmpty()
                ? points.values().stream()
                        .flatMap(point -> point.metrics().stream())
                        .map(Metric::name)
                        .distinct()
                        .toList()
                : sweep.metrics();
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

    private @Nullable Metric metric(int point, String name) {
        return at(points, point).metrics().stream()
                .filter(metric -> metric.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    private Table table(Map<Integer, Path> folders) {
        List<String> metrics = main.shown();
        boolean hasLinks = !folders.isEmpty();
        List<String> columns = new ArrayList<>();
        sweep.axes().forEach(axis -> columns.add(axis.key()));
        Map<String, Metric> known = known(metrics);
        metrics.forEach(name -> columns.add(label(name, known.get(name))));
        List<List<String>> rows = new ArrayList<>();
        for (int i : points.keySet()) {
            List<String> row = new ArrayList<>();
            int[] positions = sweep.positions(i);
            for (int axis = 0; axis < positions.length; axis++) {
                row.add(sweep.axes().get(axis).values().get(positions[axis]));
            }
            for (String name : metrics) {
                Metric metric = metric(i, name);
                row.add(metric == null ? NumberText.NOT_OBSERVED : NumberText.mean(metric));
            }
            if (hasLinks) {
                row.add(0, Integer.toString(i));
                row.add(1, ReportLinks.to(Objects.requireNonNull(folders.get(i))));
            }
            rows.add(row);
        }
        if (hasLinks) {
            columns.add(0, PointFolders.NUMBER);
            columns.add(1, PointFolders.LINK);
        }
        return new Table(
                TABLE,
                "Points",
                "Mean over replications ± the half-width of its confidence interval, at every combination of"
                        + " values. All points have the same seeds."
                        + (hasLinks ? " The report of a point has all its metrics." : ""),
                columns,
                rows);
    }

    private static String label(String name, @Nullable Metric metric) {
        return metric == null || metric.unit().isEmpty() ? name : name + " (" + metric.unit() + ")";
    }

    /** The metrics that some point has, by name. */
    private Map<String, Metric> known(List<String> names) {
        Map<String, Metric> known = new LinkedHashMap<>();
        for (String name : names) {
            for (int i : points.keySet()) {
                Metric metric = metric(i, name);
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
