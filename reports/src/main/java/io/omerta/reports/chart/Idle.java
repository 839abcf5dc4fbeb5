package io.omerta.reports.chart;

import io.omerta.sim.record.Chart;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Bars without the categories in which every series is zero: they would hide the others in a chart of a dozen reasons, one of
 * which ever happened.
 *
 * @param chart what is left to draw
 * @param remarks what was left out, a sentence or none
 */
record Idle(Chart.Bars chart, List<String> remarks) {
    private static final int NAMED_MAX = 8;

    /** @throws IllegalArgumentException if the arrays of the chart do not fit each other */
    static Idle leftOut(Chart.Bars chart) {
        int categories = chart.categories().size();
        Shapes.require(chart, "values", chart.values(), chart.series().size(), categories);
        if (chart.low().length > 0 || chart.high().length > 0) {
            Shapes.require(chart, "low", chart.low(), chart.series().size(), categories);
            Shapes.require(chart, "high", chart.high(), chart.series().size(), categories);
        }
        boolean ordered =
                chart.categories().stream().allMatch(name -> !name.isEmpty() && Character.isDigit(name.charAt(0)));
        int last = IntStream.range(0, categories)
                .filter(category -> !isIdle(chart, category))
                .max()
                .orElse(-1);
        // Numbers keep their gaps, which say something; after the last of them nothing follows.
        int[] kept = IntStream.range(0, categories)
                .filter(category -> ordered ? category <= last : !isIdle(chart, category))
                .toArray();
        if (last < 0 || categories - kept.length < 2) {
            return new Idle(chart, List.of());
        }
        List<String> gone = new ArrayList<>(chart.categories());
        List<String> names =
                Arrays.stream(kept).mapToObj(chart.categories()::get).toList();
        names.forEach(gone::remove);
        if (ordered) {
            return new Idle(only(chart, names, kept), List.of("None from " + gone.get(0) + " on."));
        }
        String more = gone.size() > NAMED_MAX ? " and " + (gone.size() - NAMED_MAX) + " more" : "";
        return new Idle(
                only(chart, names, kept),
                List.of("None at "
                        + String.join(", ", gone.stream().limit(NAMED_MAX).toList()) + more + "."));
    }

    private static Chart.Bars only(Chart.Bars chart, List<String> names, int[] kept) {
        return new Chart.Bars(
                chart.id(),
                chart.title(),
                chart.caption(),
                chart.categoryLabel(),
                chart.y(),
                names,
                chart.series(),
                only(chart.values(), kept),
                only(chart.low(), kept),
                only(chart.high(), kept),
                chart.partial().stream()
                        .map(each -> each.at(
                                each.row(),
                                Arrays.binarySearch(kept, (int) each.from()),
                                Arrays.binarySearch(kept, (int) each.to())))
                        .toList());
    }

    private static boolean isIdle(Chart.Bars chart, int category) {
        return IntStream.range(0, chart.values().length)
                .allMatch(row ->
                        chart.values()[row][category] == 0 && !Chart.Partial.isAt(chart.partial(), row, category));
    }

    private static double[][] only(double[][] rows, int[] kept) {
        return Arrays.stream(rows)
                .map(row -> Arrays.stream(kept).mapToDouble(i -> row[i]).toArray())
                .toArray(double[][]::new);
    }
}
