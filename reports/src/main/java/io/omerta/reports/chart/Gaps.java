package io.omerta.reports.chart;

import io.omerta.reports.text.NumberText;
import io.omerta.sim.record.Chart;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleFunction;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** What a chart says of its missing and partial values, in the same words on a page and in a picture. Each remark explains a mark. */
final class Gaps {
    /** More places or series are counted. */
    private static final int NAMED_MAX = 4;

    /**
     * A line, a series of bars or a row of cells.
     *
     * @param missing first and last place of each stretch without a value
     */
    private record Row(String name, List<double[]> missing, List<Chart.Partial> partial) {}

    private Gaps() {}

    /** The abscissae at which a line has no value. A reference is not measured, and the gaps of a scatter plot only part its points. */
    static double[] missing(Chart.Series series) {
        return IntStream.range(0, hasGaps(series) ? series.x().length : 0)
                .filter(i -> Double.isNaN(series.y()[i]))
                .mapToDouble(i -> series.x()[i])
                .toArray();
    }

    private static boolean hasGaps(Chart.Series series) {
        double[] y = series.y();
        boolean isScatter = series.low().length == 0
                && y.length % 2 == 1
                && IntStream.range(0, y.length).allMatch(i -> Double.isNaN(y[i]) == (i % 2 == 1));
        return !series.dashed() && !isScatter;
    }

    /** The height of a stack; NaN where a layer has no value. */
    static Chart.Series total(Chart.StackedAreas chart) {
        double[] sums = IntStream.range(0, chart.at().length)
                .mapToDouble(i -> Arrays.stream(chart.values())
                        .mapToDouble(layer -> layer[i])
                        .sum())
                .toArray();
        return new Chart.Series("", chart.at(), sums, sums, sums, false, chart.partial());
    }

    static List<String> remarks(List<Chart.Series> lines, Chart.Axis x) {
        List<Row> rows = lines.stream()
                .filter(line -> !line.dashed())
                .map(line ->
                        new Row(line.name(), hasGaps(line) ? stretches(line.x(), line.y()) : List.of(), line.partial()))
                .toList();
        return remarks(
                rows, "×", "○", at -> NumberText.significant(at, 4) + (x.unit().isEmpty() ? "" : " " + x.unit()));
    }

    static List<String> remarks(Chart.Bars chart) {
        return remarks(chart.series(), chart.categories(), row -> chart.values()[row], chart.partial());
    }

    static List<String> remarks(Chart.Boxes chart) {
        double[] sums = Arrays.stream(chart.quantiles())
                .mapToDouble(box -> Arrays.stream(box).sum())
                .toArray();
        return remarks(List.of(""), chart.categories(), row -> sums, chart.partial());
    }

    static List<String> remarks(Chart.HeatMap chart) {
        return remarks(chart.rows(), chart.columns(), row -> chart.values()[row], chart.partial());
    }

    private static List<String> remarks(
            List<String> names, List<String> places, IntFunction<double[]> values, List<Chart.Partial> partial) {
        List<Row> rows = IntStream.range(0, names.size())
                .mapToObj(row -> new Row(
                        names.get(row),
                        IntStream.range(0, places.size())
                                .filter(place -> Double.isNaN(values.apply(row)[place]))
                                .mapToObj(place -> new double[] {place, place})
                                .toList(),
                        partial.stream().filter(each -> each.row() == row).toList()))
                .toList();
        return remarks(rows, NumberText.NOT_OBSERVED, "*", place -> places.get((int) place));
    }

    private static List<double[]> stretches(double[] x, double[] y) {
        List<double[]> stretches = new ArrayList<>();
        for (int i = 0; i < x.length; i++) {
            if (Double.isNaN(y[i]) && i > 0 && Double.isNaN(y[i - 1])) {
                stretches.get(stretches.size() - 1)[1] = x[i];
            } else if (Double.isNaN(y[i])) {
                stretches.add(new double[] {x[i], x[i]});
            }
        }
        return stretches;
    }

    private static List<String> remarks(
            List<Row> rows, String missingMark, String partialMark, DoubleFunction<String> place) {
        Map<String, List<String>> missing = new LinkedHashMap<>();
        Map<String, List<String>> partial = new LinkedHashMap<>();
        for (Row row : rows) {
            List<String> gaps = row.missing().stream()
                    .map(gap -> span(gap[0], gap[1], place))
                    .toList();
            missing.computeIfAbsent(listed(gaps, ", "), any -> new ArrayList<>())
                    .add(row.name());
            partial.computeIfAbsent(partial(row.partial(), place), any -> new ArrayList<>())
                    .add(row.name());
        }
        List<String> remarks = new ArrayList<>(remark(missingMark + " No value", missing));
        remarks.addAll(remark(partialMark + " From only some replications or cases", partial));
        return remarks;
    }

    /** @param names of the rows, by what is to be said of them; "" for nothing */
    private static List<String> remark(String start, Map<String, List<String>> names) {
        List<String> clauses = names.entrySet().stream()
                .filter(said -> !said.getKey().isEmpty())
                .map(said -> said.getKey() + (names.size() == 1 ? "" : " for " + listed(said.getValue(), ", ")))
                .toList();
        return clauses.isEmpty() ? List.of() : List.of(start + ": " + listed(clauses, "; ") + ".");
    }

    /** Of many, the worst: the marks show where the others are. */
    private static String partial(List<Chart.Partial> all, DoubleFunction<String> place) {
        if (all.size() <= NAMED_MAX) {
            return String.join(
                    ", ",
                    all.stream()
                            .map(each -> span(each.from(), each.to(), place)
                                    + NumberText.among(each.observed(), each.replications(), each.unfinished()))
                            .toList());
        }
        long observed = all.stream().mapToLong(Chart.Partial::observed).min().orElseThrow();
        double unfinished =
                all.stream().mapToDouble(Chart.Partial::unfinished).max().orElseThrow();
        double from = all.stream().mapToDouble(Chart.Partial::from).min().orElseThrow();
        double to = all.stream().mapToDouble(Chart.Partial::to).max().orElseThrow();
        return "between " + place.apply(from) + " and " + place.apply(to)
                + NumberText.among(observed, all.get(0).replications(), unfinished)
                        .replace("(", "(at worst ");
    }

    private static String span(double from, double to, DoubleFunction<String> place) {
        return from == to ? "at " + place.apply(from) : "from " + place.apply(from) + " to " + place.apply(to);
    }

    private static String listed(List<String> items, String separator) {
        return String.join(separator, items.subList(0, Math.min(items.size(), NAMED_MAX)))
                + (items.size() > NAMED_MAX ? " and " + (items.size() - NAMED_MAX) + " more" : "");
    }
}
