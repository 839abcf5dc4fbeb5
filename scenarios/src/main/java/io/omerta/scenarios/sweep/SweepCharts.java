package io.omerta.scenarios.sweep;

import io.omerta.scenarios.model.Sweep;
import io.omerta.scenarios.run.execute.OutcomeAssembly;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.Estimate;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.MetricKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Charts of how metrics depend on the settings of a sweep with one or two axes: lines over an axis of numbers or quantities,
 * bars over one of words, one line or series for each value of the other axis, and a heat map where there are two.
 */
final class SweepCharts {
    private static final int MOST_SERIES = 12;
    private static final int MOST_BARS = 30;

    private final List<Sweep.Axis> axes;

    /** The metrics at each combination of values, the last axis varying fastest; none at an impossible one. */
    private final List<Map<String, Metric>> points;

    private SweepCharts(List<Sweep.Axis> axes, List<Map<String, Metric>> points) {
        this.axes = axes;
        this.points = points;
    }

    /**
     * The charts of a grid. Variants are the lines over one axis; with two, each variant has its own charts.
     *
     * @param cells all of the sweep
     * @param lead the scenario's, which may ask for heat maps
     */
    static List<Chart> of(
            Sweep sweep, List<String> variants, List<Cell> cells, Collection<Metric> metrics, List<String> lead) {
        Predicate<Metric> hasMap =
                metric -> lead.contains(metric.name().substring(metric.name().indexOf('/') + 1) + "-map");
        if (variants.size() > 1 && sweep.axes().size() == 1) {
            List<Map<String, Metric>> grid =
                    new ArrayList<>(Collections.nCopies(sweep.places() * variants.size(), Map.of()));
            cells.forEach(cell -> grid.set(
                    sweep.place(cell.point()) * variants.size() + variants.indexOf(cell.variant()), cell.metrics()));
            return new SweepCharts(
                            List.of(
                                    sweep.axes().getFirst(),
                                    new Sweep.Axis("variant", variants, false, Map.of(), "variant")),
                            grid)
                    .of(metrics, hasMap);
        }
        List<Chart> charts = new ArrayList<>();
        for (String variant : variants) {
            List<Map<String, Metric>> grid = new ArrayList<>(Collections.nCopies(sweep.places(), Map.of()));
            cells.stream()
                    .filter(cell -> cell.variant().equals(variant))
                    .forEach(cell -> grid.set(
                            sweep.place(cell.point()),
                            cell.metrics().values().stream()
                                    .map(metric -> OutcomeAssembly.named(variant, metric))
                                    .collect(Collectors.toMap(Metric::name, metric -> metric))));
            charts.addAll(new SweepCharts(sweep.axes(), grid)
                    .of(
                            metrics.stream()
                                    .map(metric -> OutcomeAssembly.named(variant, metric))
                                    .toList(),
                            hasMap));
        }
        return charts;
    }

    /** @param hasMap whether a metric that has lines or bars gets a heat map as well */
    private List<Chart> of(Collection<Metric> metrics, Predicate<Metric> hasMap) {
        List<Chart> charts = new ArrayList<>();
        if (axes.size() > 2) {
            return charts;
        }
        Sweep.Axis first = axes.get(0);
        SweepScale scale = SweepScale.of(first);
        boolean few = axes.size() == 1 || axes.get(1).values().size() <= MOST_SERIES;
        for (Metric metric : metrics) {
            int before = charts.size();
            if (few && scale != null) {
                charts.add(lines(metric, scale));
            } else if (few && first.values().size() <= MOST_BARS) {
                charts.add(bars(metric, first));
            }
            if (axes.size() == 2 && (charts.size() == before || hasMap.test(metric))) {
                charts.add(heatMap(metric));
            }
        }
        return charts;
    }

    /** Names of the lines or series: the values of the second axis, if there is one. */
    private List<String> series(Metric metric) {
        return axes.size() == 1
                ? List.of(metric.label())
                : axes.get(1).values().stream()
                        .map(value -> axes.get(1).label() + " = " + value)
                        .toList();
    }

    private Chart lines(Metric metric, SweepScale scale) {
        List<Integer> ascending = scale.ascending();
        List<String> names = series(metric);
        Range range = range(metric);
        List<Chart.Series> series = new ArrayList<>();
        for (int s = 0; s < names.size(); s++) {
            int size = ascending.size();
            double[] x = new double[size];
            double[] y = new double[size];
            double[] low = new double[size];
            double[] high = new double[size];
            List<Chart.Partial> partial = new ArrayList<>();
            for (int i = 0; i < size; i++) {
                Estimate estimate = estimate(ascending.get(i) * names.size() + s, metric.name());
                x[i] = scale.values().get(ascending.get(i));
                y[i] = estimate.value();
                low[i] = range.low(estimate);
                high[i] = range.high(estimate);
                partial.addAll(partial(ascending.get(i) * names.size() + s, metric, 0, x[i]));
            }
            series.add(new Chart.Series(names.get(s), x, y, low, high, false, partial));
        }
        return new Chart.Lines(
                metric.name() + "-lines",
                metric.label() + " by " + scale.label(),
                caption(metric, range),
                scale.axis(),
                Chart.Axis.linear(metric.label(), metric.unit()),
                series,
                false);
    }

    private Chart bars(Metric metric, Sweep.Axis across) {
        List<String> names = series(metric);
        int size = across.values().size();
        Range range = range(metric);
        double[][] values = new double[names.size()][size];
        double[][] low = new double[names.size()][size];
        double[][] high = new double[names.size()][size];
        List<Chart.Partial> partial = new ArrayList<>();
        for (int s = 0; s < names.size(); s++) {
            for (int i = 0; i < size; i++) {
                Estimate estimate = estimate(i * names.size() + s, metric.name());
                values[s][i] = estimate.value();
                low[s][i] = range.low(estimate);
                high[s][i] = range.high(estimate);
                partial.addAll(partial(i * names.size() + s, metric, s, i));
            }
        }
        return new Chart.Bars(
                metric.name() + "-bars",
                metric.label() + " by " + across.label(),
                caption(metric, range),
                across.label(),
                Chart.Axis.linear(metric.label(), metric.unit()),
                across.values(),
                names,
                values,
                low,
                high,
                partial);
    }

    private Chart heatMap(Metric metric) {
        Sweep.Axis down = axes.get(0);
        Sweep.Axis across = axes.get(1);
        double[][] values = new double[down.values().size()][across.values().size()];
        List<Chart.Partial> partial = new ArrayList<>();
        for (int i = 0; i < points.size(); i++) {
            int[] at = {i / across.values().size(), i % across.values().size()};
            values[at[0]][at[1]] = estimate(i, metric.name()).value();
            partial.addAll(partial(i, metric, at[0], at[1]));
        }
        return new Chart.HeatMap(
                metric.name() + "-map",
                metric.label() + " by " + down.label() + " and " + across.label(),
                "Mean over replications.",
                down.label(),
                across.label(),
                metric.label(),
                metric.unit(),
                down.values(),
                across.values(),
                values,
                partial);
    }

    /** The values that a metric can take, where its intervals are cut off. A single observation has none, not one of width 0. */
    private record Range(double least, double most) {
        double low(Estimate estimate) {
            return estimate.hasInterval() ? Math.max(least, estimate.low()) : Double.NaN;
        }

        double high(Estimate estimate) {
            return estimate.hasInterval() ? Math.min(most, estimate.high()) : Double.NaN;
        }
    }

    /** Amounts declare no range, and some percentages are changes: a limit holds unless a replication is beyond it. */
    private Range range(Metric metric) {
        DoubleSummaryStatistics seen = points.stream()
                .map(point -> point.get(metric.name()))
                .filter(Objects::nonNull)
                .flatMap(own -> own.perReplication().stream())
                .mapToDouble(Double::doubleValue)
                .filter(value -> !Double.isNaN(value))
                .summaryStatistics();
        double whole = metric.unit().equals("%") ? 100 : 1;
        boolean isBounded = metric.kind().isShare() || metric.kind() == MetricKind.COEFFICIENT;
        return new Range(
                seen.getMin() >= 0 ? 0 : Double.NEGATIVE_INFINITY,
                isBounded && seen.getMax() <= whole ? whole : Double.POSITIVE_INFINITY);
    }

    private String caption(Metric metric, Range range) {
        List<Estimate> intervals = IntStream.range(0, points.size())
                .mapToObj(point -> estimate(point, metric.name()))
                .filter(Estimate::hasInterval)
                .toList();
        if (intervals.isEmpty()) {
            return "No point has two replications with a value, so there are no confidence intervals.";
        }
        boolean isCut = intervals.stream().anyMatch(mean -> mean.low() < range.least() || mean.high() > range.most());
        return "Mean over replications with its confidence interval"
                + (intervals.size()
                                == points.stream()
                                        .filter(point -> !point.isEmpty())
                                        .count()
                        ? "."
                        : ", where at least two have a value.")
                + (isCut ? " Intervals end at the limits of the metric." : "");
    }

    private List<Chart.Partial> partial(int point, Metric shown, int row, double at) {
        Metric metric = points.get(point).get(shown.name());
        return metric == null ? List.of() : Chart.Partial.of(row, at, metric);
    }

    private Estimate estimate(int point, String name) {
        Metric metric = points.get(point).get(name);
        return metric == null ? Estimate.point(Double.NaN, 0) : metric.estimate();
    }
}
