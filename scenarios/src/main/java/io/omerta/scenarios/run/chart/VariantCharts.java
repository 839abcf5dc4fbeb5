package io.omerta.scenarios.run.chart;

import io.omerta.sim.record.Chart;
import io.omerta.sim.study.ArrivalPanel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The charts of all variants. Line charts of one identifier over the same quantities become one chart, so that variants can be
 * compared; of many variants each line has a chart, and bars of one series stand side by side. The others are shown for each
 * variant, as panels of one figure, as long as there are few.
 */
public final class VariantCharts {
    private static final int FEW = 3;
    private static final int MOST_BARS = 60;

    /** So many charts over time can be compared as panels of one figure. */
    private static final int MOST_PANELS = 9;

    private final int variants;
    private final Map<String, Chart> charts = new LinkedHashMap<>();

    /** The panels of each figure of stacked areas, by its identifier. */
    private final Map<String, List<Chart.StackedAreas>> stacks = new LinkedHashMap<>();

    private boolean leftOut;

    public VariantCharts(int variants) {
        this.variants = variants;
    }

    public void add(String variant, List<Chart> own) {
        for (Chart chart : own) {
            if (variant.isEmpty()) {
                charts.put(chart.id(), chart);
            } else if (chart instanceof Chart.Lines lines) {
                comparable(lines).forEach(each -> add(variant, each));
            } else if (variants <= FEW || chart instanceof Chart.StackedAreas && variants <= MOST_PANELS) {
                Chart named = named(chart, variant + "-" + chart.id(), chart.title() + " (" + variant + ")");
                charts.put(named.id(), named);
                if (named instanceof Chart.StackedAreas areas) {
                    stacks.computeIfAbsent(chart.id(), id -> new ArrayList<>()).add(areas);
                }
            } else if (!(chart instanceof Chart.Bars bars) || !addBeside(variant, bars)) {
                leftOut = true;
            }
        }
    }

    /** Puts bars of one series beside those of the variants before; whether that was possible. */
    private boolean addBeside(String variant, Chart.Bars bars) {
        if (bars.series().size() != 1 || bars.categories().size() * variants > MOST_BARS) {
            return false;
        }
        Chart.Bars own = beside(bars, List.of(variant), bars.values(), bars.low(), bars.high(), bars.partial());
        if (charts.get(bars.id()) instanceof Chart.Bars before) {
            if (!before.categories().equals(own.categories()) || !before.y().equals(own.y())) {
                return false;
            }
            List<String> series = new ArrayList<>(before.series());
            series.add(variant);
            List<Chart.Partial> partial = new ArrayList<>(before.partial());
            own.partial().forEach(each -> partial.add(each.at(series.size() - 1, each.from(), each.to())));
            own = beside(
                    before,
                    series,
                    joined(before.values(), own.values()),
                    joined(before.low(), own.low()),
                    joined(before.high(), own.high()),
                    partial);
        }
        charts.put(own.id(), own);
        return true;
    }

    private static Chart.Bars beside(
            Chart.Bars c,
            List<String> series,
            double[][] values,
            double[][] low,
            double[][] high,
            List<Chart.Partial> partial) {
        return new Chart.Bars(
                c.id(),
                c.title(),
                c.caption(),
                c.categoryLabel(),
                c.y(),
                c.categories(),
                series,
                values,
                low,
                high,
                partial);
    }

    private static double[][] joined(double[][] first, double[][] second) {
        return Stream.concat(Arrays.stream(first), Arrays.stream(second)).toArray(double[][]::new);
    }

    /** A chart of several lines of many variants could not be read: each line has a chart of its own then. */
    private List<Chart.Lines> comparable(Chart.Lines lines) {
        if (variants <= FEW || lines.series().size() == 1) {
            return List.of(lines);
        }
        return lines.series().stream()
                .map(series -> new Chart.Lines(
                        lines.id() + "-"
                                + series.name().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-"),
                        lines.title() + ": " + series.name(),
                        lines.caption(),
                        lines.x(),
                        lines.y(),
                        List.of(series),
                        lines.steps()))
                .toList();
    }

    private void add(String variant, Chart.Lines lines) {
        String id = lines.id();
        List<Chart.Series> series = new ArrayList<>();
        Chart.Axis x = lines.x();
        if (charts.get(id) instanceof Chart.Lines before) {
            Chart.@Nullable Axis common = common(before.x(), x);
            if (common != null && before.y().equals(lines.y())) {
                series.addAll(rescaled(before, common));
                x = common;
            } else {
                id = variant + "-" + id;
            }
        }
        for (Chart.Series own : rescaled(lines, x)) {
            String name = lines.series().size() == 1 ? variant : variant + ": " + own.name();
            series.add(own.called(name));
        }
        charts.put(id, new Chart.Lines(id, lines.title(), lines.caption(), x, lines.y(), series, lines.steps()));
    }

    /** The axis on which both can be drawn: of two units of time, the larger. Null if there is none. */
    private static Chart.@Nullable Axis common(Chart.Axis one, Chart.Axis two) {
        if (one.equals(two)) {
            return one;
        }
        double first = one.secondsPerUnit();
        double second = two.secondsPerUnit();
        boolean alike = one.label().equals(two.label()) && one.logarithmic() == two.logarithmic();
        return !alike || Double.isNaN(first) || Double.isNaN(second) ? null : first > second ? one : two;
    }

    private static List<Chart.Series> rescaled(Chart.Lines lines, Chart.Axis x) {
        if (lines.x().equals(x)) {
            return lines.series();
        }
        double factor = lines.x().secondsPerUnit() / x.secondsPerUnit();
        return lines.series().stream().map(series -> series.scaled(factor)).toList();
    }

    private static Chart named(Chart chart, String id, String title) {
        if (chart instanceof Chart.StackedAreas c) {
            return new Chart.StackedAreas(
                    id, title, c.caption(), c.x(), c.y(), c.series(), c.at(), c.values(), c.partial());
        }
        if (chart instanceof Chart.Bars c) {
            return new Chart.Bars(
                    id,
                    title,
                    c.caption(),
                    c.categoryLabel(),
                    c.y(),
                    c.categories(),
                    c.series(),
                    c.values(),
                    c.low(),
                    c.high(),
                    c.partial());
        }
        if (chart instanceof Chart.Boxes c) {
            return new Chart.Boxes(
                    id, title, c.caption(), c.categoryLabel(), c.y(), c.categories(), c.quantiles(), c.partial());
        }
        if (chart instanceof Chart.HeatMap c) {
            return new Chart.HeatMap(
                    id,
                    title,
                    c.caption(),
                    c.rowLabel(),
                    c.columnLabel(),
                    c.valueLabel(),
                    c.unit(),
                    c.rows(),
                    c.columns(),
                    c.values(),
                    c.partial());
        }
        throw new IllegalStateException("no way to rename " + chart.getClass());
    }

    public List<Chart> all() {
        Map<String, Chart> shown = new LinkedHashMap<>(charts);
        stacks.values().forEach(panels -> CommonSlices.of(panels).forEach(panel -> shown.put(panel.id(), panel)));
        return shown.values().stream()
                .map(chart ->
                        chart instanceof Chart.Lines lines && lines.x().label().equals(ArrivalPanel.SINCE_START)
                                ? toTheEnd(lines)
                                : chart)
                .toList();
    }

    /** What has arrived stays there: a variant that was done early is drawn as far as the others. */
    private static Chart toTheEnd(Chart.Lines lines) {
        double end = lines.series().stream()
                .flatMapToDouble(series -> Arrays.stream(series.x()))
                .max()
                .orElse(0);
        List<Chart.Series> series = lines.series().stream()
                .map(each -> each.x().length == 0 || each.x()[each.x().length - 1] >= end
                        ? each
                        : new Chart.Series(
                                each.name(),
                                and(each.x(), end),
                                and(each.y(), last(each.y())),
                                each.low().length == 0 ? each.low() : and(each.low(), last(each.low())),
                                each.high().length == 0 ? each.high() : and(each.high(), last(each.high())),
                                each.dashed(),
                                each.partial()))
                .toList();
        return new Chart.Lines(lines.id(), lines.title(), lines.caption(), lines.x(), lines.y(), series, lines.steps());
    }

    private static double last(double[] values) {
        return values[values.length - 1];
    }

    private static double[] and(double[] values, double more) {
        double[] longer = Arrays.copyOf(values, values.length + 1);
        longer[values.length] = more;
        return longer;
    }

    /** What the reader should know of charts that are not there. */
    public List<String> notes() {
        return leftOut
                ? List.of("With more than " + FEW
                        + " variants only charts that compare them are drawn; run one with --variant NAME for all of its"
                        + " charts.")
                : List.of();
    }
}
