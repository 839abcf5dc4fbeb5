package io.omerta.reports.chart;

import io.omerta.reports.text.NumberText;
import io.omerta.sim.record.Chart;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The lines of a chart as they are worth drawing: those that lie on each other as one, and no further than something
 * happens.
 *
 * @param series in order; each stands for one line or for several that coincide
 * @param firsts for each series the name of the first line that it stands for, whose colour it has
 * @param end abscissa up to which the chart is drawn; NaN for all of it
 * @param logarithmic whether the vertical axis is: if the chart asks for it, or its values span so much
 * @param remarks what is not drawn, missing or partial, a sentence each
 */
record Curves(List<Chart.Series> series, List<String> firsts, double end, boolean logarithmic, List<String> remarks) {
    /** Lines nearer than this part of the height are one line to the eye. */
    private static final double SAME = 1.0 / 400;

    /** Lines nearer than this part of the height differ by errors of rounding. */
    private static final double EQUAL = 1e-12;

    /** A change smaller than this part of the height is none. */
    private static final double STILL = 1.0 / 200;

    /** An axis is cut only where that gives the rest at least this much more room. */
    private static final double WORTH_CUTTING = 0.6;

    private static final double ROOM = 1.05;
    private static final int NAMED_MAX = 3;

    /** Values of which the largest is so many times the least cannot be read on a linear axis. */
    private static final double SPAN_LINEAR_MAX = 1_000;

    static Curves of(Chart.Lines chart) {
        return of(chart, Extent.NONE);
    }

    /** @param extent whose end, if it has one, is that of the axis */
    static Curves of(Chart.Lines chart, Extent extent) {
        return of(chart, extent, SAME);
    }

    /** For a reader who can ask for values and choose the scale: only lines that are equal are one. */
    static Curves exact(Chart.Lines chart, Extent extent) {
        return of(chart, extent, EQUAL);
    }

    private static Curves of(Chart.Lines chart, Extent extent, double same) {
        Nearness near = Nearness.of(chart, same);
        Nearness equal = Nearness.of(chart, EQUAL);
        List<List<Chart.Series>> groups = new ArrayList<>();
        for (Chart.Series series : chart.series()) {
            groups.stream()
                    .filter(group -> coincide(group.get(0), series, near))
                    .findFirst()
                    .ifPresentOrElse(group -> group.add(series), () -> groups.add(new ArrayList<>(List.of(series))));
        }
        List<Chart.Series> drawn =
                groups.stream().map(group -> joined(group, equal)).toList();
        double last = last(chart);
        double still = Double.isNaN(extent.end()) ? moving(chart) * ROOM : extent.end();
        boolean cut = !chart.x().logarithmic()
                && chart.series().stream().noneMatch(series -> isSetting(chart, series))
                && still > ROOM * Math.max(0, first(chart)) // else no line moves at all
                && still < (Double.isNaN(extent.end()) ? WORTH_CUTTING : 1) * last;
        List<String> remarks = new ArrayList<>(Gaps.remarks(drawn, chart.x()));
        if (cut) {
            remarks.add(
                    0,
                    (end(chart.series(), equal) <= still ? "Nothing" : "Little") + " changes after that until "
                            + text(last, chart.x().unit()) + ".");
        }
        return new Curves(
                drawn,
                groups.stream().map(group -> group.get(0).name()).toList(),
                cut ? still : Double.NaN,
                isLogarithmic(chart),
                remarks);
    }

    /** Each point of a sweep was asked for, and is shown. */
    private static boolean isSetting(Chart.Lines chart, Chart.Series series) {
        return LinesFigure.isMarked(chart, series) && series.low().length > 0;
    }

    /** The number of the colour of each series, references left out. */
    int[] colours(SeriesColours colours) {
        return colours.numbers(IntStream.range(0, series.size())
                .filter(i -> !series.get(i).dashed())
                .mapToObj(firsts::get)
                .toList());
    }

    /** The last abscissa at which a line still moves. */
    static double moving(Chart.Lines chart) {
        return end(chart.series(), Nearness.of(chart, STILL));
    }

    private static boolean isLogarithmic(Chart.Lines chart) {
        return chart.y().logarithmic() || spansDecades(chart);
    }

    private static boolean spansDecades(Chart.Lines chart) {
        double[] values = chart.series().stream()
                .flatMapToDouble(series -> Arrays.stream(series.y()))
                .filter(Double::isFinite)
                .toArray();
        double least = Arrays.stream(values).min().orElse(0);
        return least > 0 && Arrays.stream(values).max().orElse(0) >= SPAN_LINEAR_MAX * least;
    }

    private static String text(double value, String unit) {
        return NumberText.significant(value, 3) + (unit.isEmpty() ? "" : " " + unit);
    }

    /** Which values are near each other, measured along the axis on which they are drawn. */
    private record Nearness(Scale scale, double distanceMax) {
        /** @param part of the height of all lines */
        static Nearness of(Chart.Lines chart, double part) {
            Scale scale = Scale.of(new Chart.Axis("", "", isLogarithmic(chart)));
            DoubleSummaryStatistics places = chart.series().stream()
                    .flatMapToDouble(series -> Arrays.stream(series.y()))
                    .map(scale::along)
                    .filter(Double::isFinite)
                    .summaryStatistics();
            return new Nearness(scale, part * Math.max(0, places.getMax() - places.getMin()));
        }

        /** A gap is near nothing but a gap. */
        boolean holds(double one, double other) {
            return Double.compare(one, other) == 0 || Math.abs(scale.along(one) - scale.along(other)) <= distanceMax;
        }

        boolean holds(double[] one, double[] other) {
            return one.length == other.length && IntStream.range(0, one.length).allMatch(i -> holds(one[i], other[i]));
        }
    }

    private static boolean coincide(Chart.Series one, Chart.Series other, Nearness near) {
        return one.dashed() == other.dashed()
                && Arrays.equals(one.x(), other.x())
                && one.partial().equals(other.partial())
                && near.holds(one.y(), other.y())
                && near.holds(one.low(), other.low())
                && near.holds(one.high(), other.high());
    }

    private static Chart.Series joined(List<Chart.Series> group, Nearness equal) {
        Chart.Series first = group.get(0);
        if (group.size() == 1) {
            return first;
        }
        // One name takes no more room than "1 more".
        List<String> names = group.stream()
                .map(Chart.Series::name)
                .limit(group.size() > NAMED_MAX + 1 ? NAMED_MAX : group.size())
                .toList();
        int more = group.size() - names.size();
        String sign = group.stream().allMatch(other -> coincide(first, other, equal)) ? " = " : " ≈ ";
        String name = String.join(sign, names) + (more == 0 ? "" : sign + more + " more");
        return first.called(name);
    }

    /** The last abscissa at which a line or its band still moves, or a value is missing: nobody knows that it stayed the same. */
    private static double end(List<Chart.Series> series, Nearness near) {
        double end = 0;
        for (Chart.Series each : series) {
            int last = each.y().length - 1;
            int moving = last;
            while (moving > 0 && isStill(each, moving - 1, last, near)) {
                moving--;
            }
            if (last >= 0) {
                end = Math.max(end, each.x()[moving]);
            }
        }
        return end;
    }

    private static boolean isStill(Chart.Series series, int point, int last, Nearness near) {
        return !Double.isNaN(series.y()[point])
                && Stream.of(series.y(), series.low(), series.high())
                        .allMatch(values -> values.length == 0 || near.holds(values[point], values[last]));
    }

    private static double first(Chart.Lines chart) {
        return chart.series().stream()
                .filter(series -> series.x().length > 0)
                .mapToDouble(series -> series.x()[0])
                .min()
                .orElse(0);
    }

    private static double last(Chart.Lines chart) {
        return chart.series().stream()
                .filter(series -> series.x().length > 0)
                .mapToDouble(series -> series.x()[series.x().length - 1])
                .max()
                .orElse(0);
    }
}
