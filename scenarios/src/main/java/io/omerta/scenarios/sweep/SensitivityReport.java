package io.omerta.scenarios.sweep;

import io.omerta.reports.text.NumberText;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Sensitivity;
import io.omerta.scenarios.model.Sensitivity.Factor;
import io.omerta.scenarios.model.Sweep;
import io.omerta.scenarios.run.model.RunNotices;
import io.omerta.scenarios.run.model.RunSetup;
import io.omerta.scenarios.run.verdict.Validity;
import io.omerta.scenarios.run.warning.EarlyEnds;
import io.omerta.scenarios.run.warning.UnusedSettings;
import io.omerta.scenarios.run.warning.Warnings;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.Estimate;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.RunResult.Completion;
import io.omerta.sim.record.Table;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.stats.MorrisScreening;
import io.omerta.sim.stats.SobolIndices;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Says of every metric how much each factor matters for it, the most important first. */
final class SensitivityReport {
    private static final int MOST_BARS = 30;

    private final Scenario scenario;
    private final Sweep sweep;
    private final Sensitivity sensitivity;
    private final List<PointRun> runs;
    private final List<Table> tables = new ArrayList<>();
    private final List<Chart> charts = new ArrayList<>();

    /** @param runs in the order of their points */
    SensitivityReport(Scenario scenario, Sweep sweep, Sensitivity sensitivity, List<PointRun> runs) {
        this.scenario = scenario;
        this.sweep = sweep;
        this.sensitivity = sensitivity;
        this.runs = runs;
    }

    RunResult result(RunResult.Manifest manifest) {
        boolean complete = runs.size() == sweep.points().size() * scenario.replications();
        if (complete) {
            sweep.metrics().forEach(this::add);
        }
        tables.addAll(RunSetup.settings(
                scenario, Map.of("", scenario), " At a point, the values of the factors replace these."));
        List<Warning> warnings = warnings(complete);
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
                charts,
                Warnings.notes(scenario.report().notes(), warnings),
                Highlights.NONE,
                warnings);
    }

    private List<Warning> warnings(boolean complete) {
        List<Warning> warnings = new ArrayList<>();
        // Every point sets every key, but maybe to its default. After as many points as there are keys, each has moved.
        IntStream.of(0, sensitivity.factors().size())
                .mapToObj(point ->
                        UnusedSettings.warnings(sweep.points().get(point).scenario()))
                .flatMap(List::stream)
                .distinct()
                .forEach(warnings::add);
        runs.stream()
                .filter(run -> !run.undone().isEmpty())
                .findFirst()
                .map(first -> EarlyEnds.of(
                        sweep.points().get(first.point()).scenario(),
                        runs.stream().map(PointRun::undone).toList()))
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
        if (complete) {
            sweep.metrics().forEach(metric -> warnings.addAll(gaps(metric)));
            sweep.metrics().forEach(metric -> warnings.addAll(unfinished(metric)));
            warnings.addAll(DesignChance.warnings(sweep.metrics(), runs, scenario.replications()));
        }
        return warnings;
    }

    /** A warning if a metric has no value at some points: where it has none, the factors may matter most. */
    private List<Warning> gaps(String metric) {
        double[] outputs = outputs(metric);
        long missing = Arrays.stream(outputs).filter(Double::isNaN).count();
        return missing == 0
                ? List.of()
                : List.of(new Warning(
                        WarningId.MISSING_VALUES,
                        metric + " has no value at " + missing + " of " + outputs.length + " points, so "
                                + (sensitivity.method() instanceof Sensitivity.Morris
                                        ? "the effects use only the other points"
                                        : "it has no indices")
                                + "; choose ranges in which every replication observes it"));
    }

    /** A warning if a time leaves out many cases: a factor that keeps them from ending may seem to shorten it. */
    private List<Warning> unfinished(String metric) {
        long partial = runs.stream()
                .map(run -> run.observations().get(metric))
                .filter(seen ->
                        seen != null && !Double.isNaN(seen.value()) && seen.unfinished() > Metric.HARMLESS_UNFINISHED)
                .count();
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
            for (Check check : run.violated()) {
                verdicts.putIfAbsent(
                        check.id(),
                        new Verdict(
                                check.id(),
                                "always",
                                check.statement(),
                                Outcome.VIOLATED,
                                check.measured(),
                                sweep.points().get(run.point()).name() + ", seed "
                                        + run.trace().seed() + ": "
                                        + sweep.points().get(run.point()).changes(),
                                ""));
            }
        }
        return List.copyOf(verdicts.values());
    }

    private void add(String metric) {
        double[] outputs = outputs(metric);
        if (sensitivity.method() instanceof Sensitivity.Morris morris) {
            add(metric, MorrisScreening.of(sensitivity.design(morris), outputs, scenario.confidence()));
        } else if (sensitivity.method() instanceof Sensitivity.Sobol sobol) {
            addIndices(
                    metric,
                    SobolIndices.of(
                            sensitivity.design(sobol),
                            outputs,
                            scenario.confidence(),
                            new RandomStreams(scenario.seed()).stream("sweep.bootstrap")));
        }
    }

    /** The mean over replications at each point; NaN where one of them observed nothing, or nothing finite. */
    private double[] outputs(String metric) {
        double[] outputs = new double[sweep.points().size()];
        for (PointRun run : runs) {
            double value = run.value(metric);
            outputs[run.point()] += Double.isFinite(value) ? value / scenario.replications() : Double.NaN;
        }
        return outputs;
    }

    private void add(String metric, List<MorrisScreening> factors) {
        int[] order = descending(factors, factor -> factor.strength().value());
        tables.add(table(
                "morris-" + metric,
                "Sensitivity of " + metric,
                "Morris screening. Strength (mu*): by how much the metric changes on average when the factor"
                        + " moves over its whole range, with its confidence interval. Direction (mu): the same with"
                        + " its sign. Spread (sigma): how much that differs between points; where it is as large as"
                        + " the strength, the effect is nonlinear or depends on other factors.",
                List.of("strength", "direction", "spread"),
                order,
                at -> List.of(
                        NumberText.estimate(factors.get(at).strength()),
                        number(factors.get(at).direction()),
                        number(factors.get(at).spread()))));
        charts.add(bars(
                "morris-" + metric,
                metric + ": how much each factor matters",
                "Mean absolute effect of moving a factor over its whole range (mu*) with its confidence interval, and the"
                        + " standard deviation of that effect (sigma).",
                Chart.Axis.linear("change of " + metric, ""),
                order,
                List.of("strength (mu*)", "spread (sigma)"),
                at -> List.of(
                        factors.get(at).strength(),
                        Estimate.point(factors.get(at).spread(), 0))));
    }

    private void addIndices(String metric, List<SobolIndices> factors) {
        int[] order = descending(factors, factor -> factor.total().value());
        tables.add(table(
                "sobol-" + metric,
                "Variance of " + metric + " by factor",
                "Sobol indices with their bootstrap intervals. First order: the share of the variance that"
                        + " the factor causes by itself. Total: including its interactions.",
                List.of("first order", "total"),
                order,
                at -> List.of(
                        NumberText.estimate(factors.get(at).first()),
                        NumberText.estimate(factors.get(at).total()))));
        charts.add(bars(
                "sobol-" + metric,
                metric + ": share of the variance due to each factor",
                "Sobol indices with bootstrap intervals; where the total is above the first order, the"
                        + " factor interacts with others.",
                Chart.Axis.linear("share of the variance", ""),
                order,
                List.of("first order", "total"),
                at -> List.of(factors.get(at).first(), factors.get(at).total())));
    }

    private static <T> int[] descending(List<T> factors, Function<T, Double> size) {
        return IntStream.range(0, factors.size())
                .boxed()
                .sorted(Comparator.comparingDouble(at -> {
                    double value = size.apply(factors.get(at));
                    return Double.isNaN(value) ? Double.POSITIVE_INFINITY : -value;
                }))
                .mapToInt(Integer::intValue)
                .toArray();
    }

    private Table table(
            String id,
            String title,
            String caption,
            List<String> columns,
            int[] order,
            Function<Integer, List<String>> cells) {
        List<String> all = new ArrayList<>(List.of("factor", "from", "to"));
        all.addAll(columns);
        List<List<String>> rows = new ArrayList<>();
        for (int at : order) {
            Factor factor = sensitivity.factors().get(at);
            List<String> row = new ArrayList<>(List.of(factor.key(), factor.at(0), factor.at(1)));
            row.addAll(cells.apply(at));
            rows.add(row);
        }
        return new Table(id, title, caption, all, rows);
    }

    private Chart bars(
            String id,
            String title,
            String caption,
            Chart.Axis axis,
            int[] order,
            List<String> series,
            Function<Integer, List<Estimate>> values) {
        int shown = Math.min(order.length, MOST_BARS);
        double[][] value = new double[series.size()][shown];
        double[][] low = new double[series.size()][shown];
        double[][] high = new double[series.size()][shown];
        List<String> categories = new ArrayList<>();
        for (int c = 0; c < shown; c++) {
            categories.add(sensitivity.factors().get(order[c]).key());
            List<Estimate> estimates = values.apply(order[c]);
            for (int s = 0; s < series.size(); s++) {
                value[s][c] = estimates.get(s).value();
                low[s][c] = estimates.get(s).low();
                high[s][c] = estimates.get(s).high();
            }
        }
        return new Chart.Bars(id, title, caption, "factor", axis, categories, series, value, low, high);
    }

    private static String number(double value) {
        return Double.isNaN(value) ? NumberText.NOT_OBSERVED : NumberText.significant(value, 3);
    }
}
