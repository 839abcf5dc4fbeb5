package io.omerta.scenarios.run.chart;

import io.omerta.sim.record.Chart;
import java.util.Arrays;
import java.util.List;
import java.util.function.DoubleUnaryOperator;

/**
 * Rates of several variants over equally wide slices of virtual time. A burst is lower in a wider slice, so of two variants with
 * the same traffic the one that ran longer would seem to have less.
 */
final class CommonSlices {
    private static final double ROUNDING = 1e-6;

    /** Joining more would leave too few points of a run, which is then seen to be much shorter anyway. */
    private static final int MOST_JOINED = 8;

    private CommonSlices() {}

    /** The charts with the widest slices that any has; one whose own do not fit into these stays as it is. */
    static List<Chart.StackedAreas> of(List<Chart.StackedAreas> charts) {
        double widest = charts.stream()
                .mapToDouble(CommonSlices::sliceSeconds)
                .filter(Double::isFinite)
                .max()
                .orElse(Double.NaN);
        return charts.stream()
                .map(chart -> {
                    double factor = widest / sliceSeconds(chart);
                    long whole = Math.round(factor);
                    return whole > 1 && whole <= MOST_JOINED && isNear(factor, whole)
                            ? joined(chart, (int) whole)
                            : chart;
                })
                .toList();
    }

    /** NaN unless the points are the middles of equal slices of virtual time from 0 on. */
    private static double sliceSeconds(Chart.StackedAreas chart) {
        double[] at = chart.at();
        if (at.length == 0 || at[0] <= 0 || !chart.x().label().equals(Chart.VIRTUAL_TIME)) {
            return Double.NaN;
        }
        for (int i = 0; i < at.length; i++) {
            if (!isNear(at[i] / at[0], 2 * i + 1)) {
                return Double.NaN;
            }
        }
        return 2 * at[0] * chart.x().secondsPerUnit();
    }

    private static boolean isNear(double value, double wanted) {
        return Math.abs(value - wanted) <= ROUNDING * wanted;
    }

    private static Chart.StackedAreas joined(Chart.StackedAreas chart, int factor) {
        int own = chart.at().length;
        double[] at = new double[Math.max(1, (own + factor / 2) / factor)]; // a sliver goes with its neighbour
        Arrays.setAll(at, i -> (2 * i + 1) * chart.at()[0] * factor);
        double[][] values = new double[chart.values().length][at.length];
        for (int s = 0; s < values.length; s++) {
            double[] rates = chart.values()[s];
            Arrays.setAll(values[s], i -> Arrays.stream(rates, i * factor, i + 1 == at.length ? own : (i + 1) * factor)
                    .filter(rate -> !Double.isNaN(rate))
                    .average()
                    .orElse(Double.NaN));
        }
        DoubleUnaryOperator slice = x -> at[Math.min(at.length - 1, (int) (x / (2 * at[0])))];
        List<Chart.Partial> partial = chart.partial().stream()
                .map(each -> each.at(0, slice.applyAsDouble(each.from()), slice.applyAsDouble(each.to())))
                .toList();
        return new Chart.StackedAreas(
                chart.id(), chart.title(), chart.caption(), chart.x(), chart.y(), chart.series(), at, values, partial);
    }
}
