package io.omerta.scenarios.sweep;

import io.omerta.reports.text.NumberText;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Sensitivity;
import io.omerta.scenarios.model.Sweep;
import io.omerta.scenarios.run.model.RunNotices;
import io.omerta.scenarios.run.model.RunSetup;
import io.omerta.scenarios.run.verdict.Validity;
import io.omerta.scenarios.run.warning.EarlyEnds;
import io.omerta.scenarios.run.warning.UnusedSettings;
import io.omerta.scenarios.run.warning.Warnings;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.RunResult.Completion;
import io.omerta.sim.record.Table;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** The report of Morris's or Sobol's method: which factors matter, and whether that can be trusted. */
final class SensitivityReport {
    private final Scenario scenario;
    private final Sweep sweep;
    private final Sensitivity sensitivity;
    private final List<PointRun> runs;
    private final List<Cell> cells;
    private final SweepData data;
    private final boolean complete;

    /** None unless it is complete. */
    private final List<Response> responses;

    /** @param runs in the order of their points, as are the cells */
    SensitivityReport(DesignPlan plan, Sensitivity sensitivity, List<PointRun> runs, List<Cell> cells, SweepData data) {
        this.scenario = plan.scenario();
        this.sweep = plan.sweep();
        this.sensitivity = sensitivity;
        this.runs = runs;
        this.cells = cells;
        this.data = data;
        this.complete = runs.size() == plan.size();
        this.responses = complete ? Response.of(scenario, sweep.metrics(), cells) : List.of();
    }

    RunResult result(RunResult.Manifest manifest) {
        Indices indices = new Indices(scenario, sweep, sensitivity, responses);
        List<Table> tables = new ArrayList<>(indices.tables());
        tables.addAll(data.differences(complete ? cells : List.of(), sweep.metrics()));
        tables.addAll(data.impossible());
        tables.addAll(RunSetup.settings(
                scenario, Map.of("", scenario), " At a point, the values of the factors replace these."));
        List<Warning> warnings = warnings();
        List<Verdict> verdicts = new ArrayList<>(verdicts());
        verdicts.addAll(Validity.verdicts(warnings));
        warnings.removeIf(Validity::isVerdict);
        return new RunResult(
                scenario.name() + "-sweep",
                scenario.title(),
                scenario.description(),
                complete ? Completion.COMPLETE : Completion.INTERRUPTED,
                manifest,
                scenario.resolvedYaml(),
                verdicts,
                List.of(),
                tables,
                indices.charts(),
                Warnings.notes(scenario.report().notes(), warnings),
                Highlights.NONE,
                warnings);
    }

    private List<Warning> warnings() {
        List<Warning> warnings = new ArrayList<>(SweepData.warnings(sweep));
        // Every point sets every key, but maybe to its default. After as many points as there are keys, each has moved.
        IntStream.of(0, Math.min(sensitivity.factors().size(), sweep.points().size() - 1))
                .mapToObj(point ->
                        UnusedSettings.warnings(sweep.points().get(point).scenario()))
                .flatMap(List::stream)
                .distinct()
                .forEach(warnings::add);
        runs.stream()
                .filter(run -> !run.findings().undone().isEmpty())
                .findFirst()
                .map(first -> EarlyEnds.of(
                        sweep.points().get(first.point()).scenario().variant(first.variant()),
                        runs.stream().map(run -> run.findings().undone()).toList()))
                .ifPresent(warnings::addAll);
        if (!runs.isEmpty()) {
            warnings.addAll(new RunNotices(
                            scenario, runs.stream().map(PointRun::findings).toList())
                    .warnings(warnings));
        }
        if (!scenario.expectations().isEmpty() || !scenario.figures().isEmpty() || scenario.attack() != null) {
            warnings.add(new Warning(
                    WarningId.NOT_CHECKED,
                    "a sensitivity analysis checks no expectations, figures or attacks; remove them, as with"
                            + " --set 'expect=[]', and check them with \"omerta run\""));
        }
        if (scenario.precision() != null) {
            warnings.add(new Warning(
                    WarningId.UNUSED_SETTING,
                    "a sensitivity analysis ignores the precision target: every point runs replications.at_most"));
        }
        responses.stream()
                .filter(response -> response.baseline().isEmpty())
                .forEach(response -> warnings.addAll(gaps(response)));
        if (complete) {
            sweep.metrics().forEach(metric -> warnings.addAll(unfinished(metric)));
            warnings.addAll(DesignChance.warnings(responses));
        }
        return warnings;
    }

    /** A warning if a metric has no value at some points: where it has none, the factors may matter most. */
    private List<Warning> gaps(Response response) {
        double[] outputs = response.means();
        long missing = Arrays.stream(outputs).filter(Double::isNaN).count();
        return missing == 0
                ? List.of()
                : List.of(new Warning(
                        WarningId.MISSING_VALUES,
                        response.name() + " has no value at " + missing + " of " + outputs.length + " points, so "
                                + (sensitivity.method() instanceof Sensitivity.Morris
                                        ? "the effects use only the other points"
                                        : "it has no indices")
                                + "; choose ranges in which every replication observes it"));
    }

    /** A warning if a time leaves out many cases: a factor that keeps them from ending may seem to shorten it. */
    private List<Warning> unfinished(String metric) {
        long partial = cells.stream()
                .map(cell -> cell.metrics().get(metric))
                .filter(Objects::nonNull)
                .mapToLong(seen -> IntStream.range(0, seen.perReplication().size())
                        .filter(i -> !seen.perReplication().get(i).isNaN()
                                && seen.unfinishedIn(i) > Metric.HARMLESS_UNFINISHED)
                        .count())
                .sum();
        return partial == 0
                ? List.of()
                : List.of(new Warning(
                        WarningId.MISSING_VALUES,
                        metric + " excludes over " + NumberText.percentWritten(Metric.HARMLESS_UNFINISHED)
                                + " of its cases as unfinished in " + partial + " of " + runs.size()
                                + " runs; the effects describe the finished cases"));
    }

    /** A check that failed anywhere, with the first place where it did. */
    private List<Verdict> verdicts() {
        Map<String, Verdict> verdicts = new LinkedHashMap<>();
        for (PointRun run : runs) {
            for (Check check : run.findings().checks()) {
                verdicts.putIfAbsent(
                        check.id(),
                        new Verdict(
                                check.id(),
                                "always",
                                check.statement(),
                                Outcome.VIOLATED,
                                check.measured(),
                                sweep.points().get(run.point()).name()
                                        + (run.variant().isEmpty() ? "" : ", variant " + run.variant()) + ", seed "
                                        + run.findings().trace().seed() + ": "
                                        + sweep.points().get(run.point()).changes(),
                                ""));
            }
        }
        return List.copyOf(verdicts.values());
    }
}
