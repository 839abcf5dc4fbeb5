package io.omerta.reports;

import io.omerta.sim.record.Chart;
import java.util.List;

/** A chart of each kind with three places: a whole value, a partial one and a missing one. */
public final class GappedCharts {
    public static final String AMONG = "(in 1 of 3; 67 % unfinished)";

    private GappedCharts() {}

    public static List<Chart> all() {
        double[] at = {0, 1, 2};
        double[] values = {5, 7, Double.NaN};
        double[] low = {4, Double.NaN, Double.NaN};
        double[] high = {6, Double.NaN, Double.NaN};
        double[][] boxes = {
            {1, 2, 5, 8, 9}, {7, 7, 7, 7, 7}, {Double.NaN, Double.NaN, Double.NaN, Double.NaN, Double.NaN}
        };
        List<Chart.Partial> partial = Chart.Partial.of(0, 1, 1, 3, 0.67);
        Chart.Axis x = Chart.Axis.linear("loss", "");
        Chart.Axis y = Chart.Axis.linear("delay", "ms");
        List<String> places = List.of("0", "1", "2");
        List<String> names = List.of("a");
        return List.of(
                new Chart.Lines(
                        "lines",
                        "Lines",
                        "",
                        x,
                        y,
                        List.of(new Chart.Series("a", at, values, low, high, false, partial)),
                        false),
                new Chart.StackedAreas("areas", "Areas", "", x, y, names, at, new double[][] {values}, partial),
                new Chart.Bars(
                        "bars",
                        "Bars",
                        "",
                        "loss",
                        y,
                        places,
                        names,
                        new double[][] {values},
                        new double[][] {low},
                        new double[][] {high},
                        partial),
                new Chart.Boxes("boxes", "Boxes", "", "loss", y, places, boxes, partial),
                new Chart.HeatMap(
                        "map",
                        "Map",
                        "",
                        "fanout",
                        "loss",
                        "delay",
                        "ms",
                        names,
                        places,
                        new double[][] {values},
                        partial));
    }
}
