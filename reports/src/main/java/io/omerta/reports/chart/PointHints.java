package io.omerta.reports.chart;

import io.omerta.reports.text.Markup;
import io.omerta.reports.text.NumberText;
import io.omerta.sim.record.Chart;
import java.awt.geom.Rectangle2D;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Locale;
import org.jfree.chart.ChartRenderingInfo;
import org.jfree.chart.entity.CategoryItemEntity;
import org.jfree.data.category.CategoryDataset;

/** What a reader sees who points at a bar or a box: its exact values. Every browser shows them, without a script. */
final class PointHints {
    private static final int DIGITS = 4;

    private PointHints() {}

    /** Invisible areas over the marks of a drawing, each with its text, as elements of an {@code svg}. */
    static String svg(Chart chart, ChartRenderingInfo drawn) {
        StringBuilder areas = new StringBuilder();
        Iterator<?> entities = drawn.getEntityCollection().iterator();
        while (entities.hasNext()) {
            if (entities.next() instanceof CategoryItemEntity mark) {
                CategoryDataset data = mark.getDataset();
                String text = text(chart, data.getRowIndex(mark.getRowKey()), data.getColumnIndex(mark.getColumnKey()));
                Rectangle2D area = mark.getArea().getBounds2D();
                areas.append(String.format(
                        Locale.ROOT,
                        "<rect x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\" fill=\"none\" stroke=\"none\" pointer-events=\"all\"><title>%s</title></rect>",
                        area.getX(),
                        area.getY(),
                        area.getWidth(),
                        area.getHeight(),
                        Markup.escape(text)));
            }
        }
        return areas.toString();
    }

    private static String text(Chart chart, int series, int category) {
        if (chart instanceof Chart.Bars bars) {
            String name = bars.series().size() > 1 ? ", " + bars.series().get(series) : "";
            return bars.categories().get(category) + name + ": " + value(bars.values()[series][category], bars.y())
                    + (bars.low().length == 0
                            ? ""
                            : limits(bars.low()[series][category], bars.high()[series][category]));
        }
        if (chart instanceof Chart.Boxes boxes) {
            double[] quantiles = boxes.quantiles()[category];
            return boxes.categories().get(category) + ": " + value(quantiles[2], boxes.y()) + ", quantiles "
                    + String.join(
                            " · ",
                            Arrays.stream(quantiles)
                                    .mapToObj(value -> NumberText.significant(value, DIGITS))
                                    .toList());
        }
        return "";
    }

    private static String value(double value, Chart.Axis axis) {
        return NumberText.significant(value, DIGITS) + (axis.unit().isEmpty() ? "" : " " + axis.unit());
    }

    private static String limits(double low, double high) {
        return Double.isNaN(low) || Double.isNaN(high)
                ? ""
                : " [" + NumberText.significant(low, DIGITS) + ", " + NumberText.significant(high, DIGITS) + "]";
    }
}
