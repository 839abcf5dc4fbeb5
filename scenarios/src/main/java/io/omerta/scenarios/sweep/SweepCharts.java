package io.omerta.scenarios.sweep;

import io.omerta.reports.text.NumberText;
import io.omerta.scenarios.model.Sweep;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.Estimate;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.MetricKind;
import io.omerta.sim.record.RunResult;
import java.util.ArrayList;
import java.util.Collection;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Charts of how metrics depend on the settings of a sweep with one or two axes: lines over an axis of numbers or quantities,
 * bars over one of words, one line or series for each value of the other axis, and a heat map where there are two.
 */
final class SweepCharts {
    private static final int MOST_SERIES = 12;
    private static final int MOST_BARS = 30;

    private final Sweep sweep;
    private final List<Map<String, Metric>> points = new ArrayList<>();

    /** @param points results of all points, in order */
    SweepCharts(Sweep sweep, List<RunResult> points) {
        this.sweep = sweep;
        for (RunResult point : points) {
            Map<String, Metric> metrics = new LinkedHashMap<>();
            point.metrics().forEach(metric -> metrics.put(metric.name(), metric));
            this.points.add(metrics);
        }
    }

    /** @param hasMap whether a metric that has lines or bars gets a heat map as well */
    List<Chart> of(Collection<Metric> metrics, Predicate<Metric> hasMap) {
        List<Chart> charts = new ArrayList<>();
        int axes = sweep.axes().size();
        if (axes > 2) {
            return charts;
        }
        Sweep.Axis first = sweep.axes().get(0);
        SweepScale scale = SweepScale.of(first);
        boolean few = axes == 1 || sweep.axes().get(1).values().size() <= MOST_SERIES;
        for (Metric metric : metrics) {
            int before = charts.size();
            if (few && scale != null) {
                charts.add(lines(metric, scale));
            } else if (few && first.values().size() <= MOST_BARS) {
                charts.add(bars(metric, first));
            }
            if (axes == 2 && (charts.size() == before || hasMap.test(metric))) {
                charts.add(heatMap(metric));
            }
        }
        return charts;
    }

    /** Names of the lines or series: the values of the second axis, if there is one. */
    private List<String> series(Metric metric) {
        return sweep.axes().size() == 1
                ? List.of(metric.label())
                : sweep.axes().get(1).values().stream()
                        .map(value -> sweep.axes().get(1).label() + " = " + value)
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
            for (int i = 0; i < size; i++) {
                Estimate estimate = estimate(ascending.get(i) * names.size() + s, metric.name());
                x[i] = scale.values().get(ascending.get(i));
                y[i] = estimate.value();
                low[i] = range.low(estimate);
                high[i] = range.high(estimate);
            }
            series.add(Chart.Series.banded(names.get(s), x, y, low, high));
        }
        return new Chart.Lines(
                metric.name() + "-lines",
                metric.label() + " by " + scale.label(),
                "Mean over replications with the band of its confidence interval." + cuts(metric, range) + gaps(metric),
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
        for (int s = 0; s < names.size(); s++) {
            for (int i = 0; i < size; i++) {
                Estimate estimate = estimate(i * names.size() + s, metric.name());
                values[s][i] = estimate.value();
                low[s][i] = range.low(estimate);
                high[s][i] = range.high(estimate);
            }
        }
        return new Chart.Bars(
                metric.name() + "-bars",
                metric.label() + " by " + across.label(),
                "Mean over replications with its confidence interval." + cuts(metric, range) + gaps(metric),
                across.label(),
                Chart.Axis.linear(metric.label(), metric.unit()),
                across.values(),
                names,
                values,
                low,
                high);
    }

    private Chart heatMap(Metric metric) {
        Sweep.Axis down = sweep.axes().get(0);
        Sweep.Axis across = sweep.axes().get(1);
        double[][] values = new double[down.values().size()][across.values().size()];
        for (int i = 0; i < points.size(); i++) {
            int[] at = sweep.positions(i);
            values[at[0]][at[1]] = estimate(i, metric.name()).value();
        }
        return new Chart.HeatMap(
                metric.name() + "-map",
                metric.label() + " by " + down.label() + " and " + across.label(),
                "Mean over replications." + gaps(metric),
                down.label(),
                across.label(),
                metric.label(),
                metric.unit(),
                down.values(),
                across.values(),
                values);
    }

    /** The values that a metric can take, where its intervals are cut off. */
    private record Range(double least, double most) {
        double low(Estimate estimate) {
            return estimate.hasInterval() ? Math.max(least, estimate.low()) : estimate.value();
        }

        double high(Estimate estimate) {
            return estimate.hasInterval() ? Math.min(most, estimate.high()) : estimate.value();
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

    private String cuts(Metric metric, Range range) {
        boolean isCut = IntStream.range(0, points.size())
                .mapToObj(point -> estimate(point, metric.name()))
                .anyMatch(mean -> mean.hasInterval() && (mean.low() < range.least() || mean.high() > range.most()));
        return isCut ? " Intervals end at the limits of the metric." : "";
    }

    /** What a caption says if some means are not of all replications or cases. */
    private String gaps(Metric shown) {
        long partial = points.stream()
                .map(point -> point.get(shown.name()))
                .filter(metric -> metric != null && !NumberText.among(metric).isEmpty())
                .count();
        return partial == 0
                ? ""
                : " At " + partial + " of " + points.size()
                        + " points it excludes replications or unfinished cases; the table says how many.";
    }

    private Estimate estimate(int point, String name) {
        Metric metric = points.get(point).get(name);
        return metric == null ? Estimate.point(Double.NaN, 0) : metric.estimate();
    }
}
