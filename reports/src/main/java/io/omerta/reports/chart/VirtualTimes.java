package io.omerta.reports.chart;

import io.omerta.sim.record.Chart;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Charts over virtual time, which are read together: on one axis, in one unit, up to the last time at which any of them moves. */
final class VirtualTimes {
    private static final double ROOM = 1.05;

    /** An axis is cut only where that gives the rest at least this much more room. */
    private static final double WORTH_CUTTING = 0.6;

    private VirtualTimes() {}

    static boolean isOver(Chart chart) {
        Chart.Axis x = axis(chart);
        return x != null && x.label().equals(Chart.VIRTUAL_TIME) && !Double.isNaN(x.secondsPerUnit());
    }

    private static Chart.@Nullable Axis axis(Chart chart) {
        return chart instanceof Chart.Lines lines
                ? lines.x()
                : chart instanceof Chart.StackedAreas areas ? areas.x() : null;
    }

    private static double seconds(Chart chart) {
        return Objects.requireNonNull(axis(chart)).secondsPerUnit();
    }

    /** The same charts, those over virtual time in the largest unit that any of them has. */
    static List<Chart> inOneUnit(List<Chart> charts) {
        return charts.stream()
                .filter(VirtualTimes::isOver)
                .max(Comparator.comparingDouble(VirtualTimes::seconds))
                .map(largest -> charts.stream()
                        .map(chart -> isOver(chart) && seconds(chart) != seconds(largest)
                                ? rescaled(
                                        chart, Objects.requireNonNull(axis(largest)), seconds(chart) / seconds(largest))
                                : chart)
                        .toList())
                .orElse(charts);
    }

    private static Chart rescaled(Chart chart, Chart.Axis x, double factor) {
        if (chart instanceof Chart.StackedAreas c) {
            return new Chart.StackedAreas(
                    c.id(),
                    c.title(),
                    c.caption(),
                    x,
                    c.y(),
                    c.series(),
                    times(c.at(), factor),
                    c.values(),
                    Chart.Partial.scaled(c.partial(), factor));
        }
        Chart.Lines c = (Chart.Lines) chart;
        List<Chart.Series> series =
                c.series().stream().map(each -> each.scaled(factor)).toList();
        return new Chart.Lines(c.id(), c.title(), c.caption(), x, c.y(), series, c.steps());
    }

    private static double[] times(double[] values, double factor) {
        return Arrays.stream(values).map(value -> value * factor).toArray();
    }

    /**
     * Where all charts over virtual time end: soon after the last of them has come to rest.
     *
     * @param charts in one unit
     * @return NaN if there are none
     */
    static double end(List<Chart> charts) {
        double last = Double.NaN;
        double moving = Double.NaN;
        for (Chart chart : charts) {
            if (isOver(chart)) {
                last = Extent.most(last, last(chart));
                moving = Extent.most(moving, moving(chart));
            }
        }
        return moving > 0 && moving * ROOM < WORTH_CUTTING * last ? moving * ROOM : last;
    }

    private static double last(Chart chart) {
        return chart instanceof Chart.StackedAreas areas
                ? Arrays.stream(areas.at()).max().orElse(0)
                : ((Chart.Lines) chart)
                        .series().stream()
                                .flatMapToDouble(series -> Arrays.stream(series.x()))
                                .max()
                                .orElse(0);
    }

    private static double moving(Chart chart) {
        if (chart instanceof Chart.Lines lines) {
            return Curves.moving(lines);
        }
        Chart.StackedAreas areas = (Chart.StackedAreas) chart;
        for (int i = areas.at().length - 1; i >= 0; i--) {
            for (double[] values : areas.values()) {
                if (values[i] != 0) { // or missing
                    return areas.at()[i];
                }
            }
        }
        return 0;
    }
}
