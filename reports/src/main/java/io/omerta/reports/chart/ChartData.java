package io.omerta.reports.chart;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.omerta.reports.text.NumberText;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.Highlights;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * A chart as JSON, for the scripts of a report to draw again: lines with as many points as can be told apart, five digits each.
 */
public final class ChartData {
    private static final MathContext DIGITS = new MathContext(5);

    /** Of single points no two may fall together. */
    private static final MathContext POINT_DIGITS = new MathContext(12);

    private static final BigDecimal NEARLY_ALL = new BigDecimal("0.9");
    private static final JsonFactory JSON = new JsonFactory();

    private final JsonGenerator json;
    private final ChartContext context;

    private ChartData(JsonGenerator json, ChartContext context) {
        this.json = json;
        this.context = context;
    }

    /** @param context as for the drawing of the same chart */
    public static String json(Chart chart, ChartContext context) {
        StringWriter text = new StringWriter(1 << 12);
        try (JsonGenerator json = JSON.createGenerator(text)) {
            json.writeStartObject();
            json.writeStringField("title", chart.title());
            new ChartData(json, context).write(chart);
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    private void write(Chart chart) throws IOException {
        if (chart instanceof Chart.Lines lines) {
            lines(lines);
        } else if (chart instanceof Chart.StackedAreas areas) {
            areas(IdleLayers.leftOut(areas));
        } else if (chart instanceof Chart.Bars bars) {
            bars(Idle.leftOut(bars));
        } else if (chart instanceof Chart.Boxes boxes) {
            boxes(boxes);
        } else if (chart instanceof Chart.HeatMap map) {
            map(map);
        }
    }

    private void lines(Chart.Lines chart) throws IOException {
        Curves curves = Curves.exact(chart, context.extent());
        json.writeStringField("kind", "lines");
        json.writeBooleanField("steps", chart.steps());
        json.writeBooleanField("time", VirtualTimes.isOver(chart));
        axis("x", chart.x(), chart.x().logarithmic());
        axis("y", chart.y(), curves.logarithmic());
        number("end", curves.end());
        remarks(curves.remarks());
        int[] numbers = curves.colours(context.colours());
        int measured = 0;
        json.writeArrayFieldStart("series");
        for (Chart.Series series : curves.series()) {
            double[] none = new double[series.x().length];
            Arrays.fill(none, Double.NaN);
            boolean banded = series.low().length > 0;
            Polyline line = new Polyline(
                            series.x(), series.y(), banded ? series.low() : none, banded ? series.high() : none)
                    .thinned(Figure.WIDTH / 2, Scale.of(chart.x()));
            json.writeStartObject();
            json.writeStringField("name", series.name());
            json.writeStringField(
                    "colour",
                    ChartStyle.css(series.dashed() ? ChartStyle.SOFT_INK : ChartStyle.colour(numbers[measured++])));
            json.writeBooleanField("dashed", series.dashed());
            json.writeBooleanField("points", line.isOfPoints());
            if (LinesFigure.isMarked(chart, series)) {
                json.writeBooleanField("marked", true);
            }
            json.writeFieldName("x");
            json.writeStartArray();
            for (double x : line.x()) {
                number(x, line.isOfPoints() ? POINT_DIGITS : DIGITS);
            }
            json.writeEndArray();
            numbers("y", line.y());
            if (banded) {
                numbers("low", line.low());
                numbers("high", line.high());
            }
            json.writeBooleanField("gaps", Gaps.missing(series).length > 0);
            partial(series.partial(), line.isOfPoints() ? POINT_DIGITS : DIGITS);
            json.writeEndObject();
        }
        json.writeEndArray();
        shades(Shades.of(chart.x(), context.stretches()));
    }

    private void areas(Chart.StackedAreas chart) throws IOException {
        json.writeStringField("kind", "areas");
        json.writeBooleanField("time", VirtualTimes.isOver(chart));
        axis("x", chart.x(), chart.x().logarithmic());
        axis("y", chart.y(), false);
        number("end", context.extent().end());
        number("top", context.extent().high());
        numbers("at", chart.at());
        series(chart.series(), chart.values(), new double[0][], new double[0][]);
        partial(chart.partial(), DIGITS);
        remarks(Gaps.remarks(List.of(Gaps.total(chart)), chart.x()));
        shades(Shades.of(chart.x(), context.stretches()));
    }

    private void bars(Idle idle) throws IOException {
        Chart.Bars chart = idle.chart();
        json.writeStringField("kind", "bars");
        json.writeStringField("of", chart.categoryLabel());
        strings("categories", chart.categories());
        axis("y", chart.y(), false);
        number("bottom", context.extent().low());
        number("top", context.extent().high());
        series(chart.series(), chart.values(), chart.low(), chart.high());
        partial(chart.partial(), DIGITS);
        remarks(Stream.concat(Gaps.remarks(chart).stream(), idle.remarks().stream())
                .toList());
    }

    private void boxes(Chart.Boxes chart) throws IOException {
        json.writeStringField("kind", "boxes");
        json.writeStringField("of", chart.categoryLabel());
        strings("categories", chart.categories());
        axis("y", chart.y(), chart.y().logarithmic());
        number("bottom", context.extent().low());
        number("top", context.extent().high());
        matrix("quantiles", chart.quantiles());
        partial(chart.partial(), DIGITS);
        remarks(Gaps.remarks(chart));
    }

    private void map(Chart.HeatMap chart) throws IOException {
        json.writeStringField("kind", "map");
        json.writeStringField("down", chart.rowLabel());
        json.writeStringField("across", chart.columnLabel());
        axis("y", Chart.Axis.linear(chart.valueLabel(), chart.unit()), false);
        strings("rows", chart.rows());
        strings("columns", chart.columns());
        strings("ramp", ColourRamp.anchors());
        number("bottom", context.extent().low());
        number("top", context.extent().high());
        matrix("values", chart.values());
        partial(chart.partial(), DIGITS);
        remarks(Gaps.remarks(chart));
    }

    /** Series over common places, with their limits if there are any. */
    private void series(List<String> names, double[][] values, double[][] low, double[][] high) throws IOException {
        int[] colours = context.colours().numbers(names);
        json.writeArrayFieldStart("series");
        for (int i = 0; i < names.size(); i++) {
            json.writeStartObject();
            json.writeStringField("name", names.get(i));
            json.writeStringField("colour", ChartStyle.css(ChartStyle.colour(colours[i])));
            numbers("y", values[i]);
            if (low.length > 0) {
                numbers("low", low[i]);
                numbers("high", high[i]);
            }
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    /** @param digits those of the abscissae, with which the script compares */
    private void partial(List<Chart.Partial> all, MathContext digits) throws IOException {
        json.writeArrayFieldStart("partial");
        for (Chart.Partial each : all) {
            json.writeStartObject();
            json.writeNumberField("row", each.row());
            json.writeFieldName("from");
            number(each.from(), digits);
            json.writeFieldName("to");
            number(each.to(), digits);
            json.writeNumberField("observed", each.observed());
            json.writeNumberField("replications", each.replications());
            number("unfinished", each.unfinished());
            json.writeStringField("text", NumberText.among(each.observed(), each.replications(), each.unfinished()));
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private void shades(Shades shades) throws IOException {
        json.writeArrayFieldStart("shades");
        for (Highlights.Stretch stretch : shades.stretches()) {
            json.writeStartObject();
            json.writeStringField("label", stretch.label());
            number("from", stretch.from());
            number("until", stretch.until());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private void axis(String name, Chart.Axis axis, boolean logarithmic) throws IOException {
        json.writeObjectFieldStart(name);
        json.writeStringField("label", axis.text());
        json.writeStringField("unit", axis.unit());
        json.writeBooleanField("log", logarithmic);
        json.writeEndObject();
    }

    private void remarks(List<String> remarks) throws IOException {
        json.writeStringField("remark", String.join(" ", remarks));
    }

    private void strings(String name, List<String> values) throws IOException {
        json.writeFieldName(name);
        json.writeArray(values.toArray(String[]::new), 0, values.size());
    }

    private void matrix(String name, double[][] rows) throws IOException {
        json.writeArrayFieldStart(name);
        for (double[] row : rows) {
            numbers(row);
        }
        json.writeEndArray();
    }

    private void numbers(String name, double[] values) throws IOException {
        json.writeFieldName(name);
        numbers(values);
    }

    private void numbers(double[] values) throws IOException {
        json.writeStartArray();
        for (double value : values) {
            number(value);
        }
        json.writeEndArray();
    }

    private void number(String name, double value) throws IOException {
        json.writeFieldName(name);
        number(value);
    }

    private void number(double value) throws IOException {
        number(value, DIGITS);
    }

    private void number(double value, MathContext digits) throws IOException {
        if (!Double.isFinite(value)) {
            json.writeNull();
        } else if (value == Math.rint(value) && Math.abs(value) < 1e15) {
            json.writeNumber((long) value);
        } else {
            json.writeNumber(rounded(BigDecimal.valueOf(value), digits)
                    .stripTrailingZeros()
                    .toString());
        }
    }

    /** Digits before the point are all kept; of a share near 1 those count that say what is missing. */
    private static BigDecimal rounded(BigDecimal value, MathContext digits) {
        if (value.compareTo(NEARLY_ALL) > 0 && value.compareTo(BigDecimal.ONE) < 0) {
            return BigDecimal.ONE.subtract(BigDecimal.ONE.subtract(value).round(digits));
        }
        return value.round(new MathContext(Math.max(digits.getPrecision(), value.precision() - value.scale())));
    }
}
