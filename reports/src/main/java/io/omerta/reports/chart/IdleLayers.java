package io.omerta.reports.chart;

import io.omerta.sim.record.Chart;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Layers of a stack that are zero whenever any was observed: they add lines and names to a drawing, and nothing to see. */
final class IdleLayers {
    private IdleLayers() {}

    /**
     * The same chart without them, unless all are.
     *
     * @throws IllegalArgumentException if the arrays of the chart do not fit each other
     */
    static Chart.StackedAreas leftOut(Chart.StackedAreas chart) {
        Shapes.require(chart, "values", chart.values(), chart.series().size(), chart.at().length);
        int[] observed = IntStream.range(0, chart.at().length)
                .filter(point -> Arrays.stream(chart.values()).anyMatch(layer -> !Double.isNaN(layer[point])))
                .toArray();
        List<Integer> kept = IntStream.range(0, chart.values().length)
                .filter(layer -> Arrays.stream(observed).anyMatch(point -> chart.values()[layer][point] != 0))
                .boxed()
                .toList();
        if (kept.isEmpty() || kept.size() == chart.values().length) {
            return chart;
        }
        return new Chart.StackedAreas(
                chart.id(),
                chart.title(),
                chart.caption(),
                chart.x(),
                chart.y(),
                kept.stream().map(chart.series()::get).toList(),
                chart.at(),
                kept.stream().map(layer -> chart.values()[layer]).toArray(double[][]::new),
                chart.partial());
    }
}
