package io.omerta.reports.chart;

import io.omerta.sim.record.Chart;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.geom.Rectangle2D;
import java.awt.image.BufferedImage;
import org.apiguardian.api.API;
import org.jfree.chart.ChartRenderingInfo;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.text.TextUtils;

/**
 * A chart laid out once and drawn as SVG and as PNG. The same chart gives the same bytes on the same fonts, in every
 * locale and time zone. Values that an axis cannot show are left out and counted in a line under the plot. Several threads may draw.
 */
@API(status = API.Status.STABLE)
public final class ChartDrawing {
    private static final int PNG_SCALE = 2;

    /** Held while JFreeChart or Batik work: their drawings share formats of numbers, which are not promised to be safe for threads. */
    private static final Object LIBRARIES = new Object();

    static {
        // Before the first AWT class reads it: a report is often written where there is no display.
        System.setProperty("java.awt.headless", "true");
        // Turned labels as text; the default draws their outlines.
        TextUtils.setUseDrawRotatedStringWorkaround(false);
    }

    private final Chart chart;
    private final JFreeChart layout;
    private final int width;
    private final int height;

    private ChartDrawing(Chart chart, Figure figure) {
        this.chart = chart;
        this.layout = figure.layout(chart.title());
        this.width = figure.width();
        this.height = figure.height();
    }

    /** A chart that is read alone. */
    public static ChartDrawing of(Chart chart) {
        return of(chart, ChartContext.alone(chart));
    }

    /**
     * @throws IllegalArgumentException if the arrays of the chart do not fit each other
     * @throws IllegalStateException if this computer has no font; the message is one line for people
     */
    public static ChartDrawing of(Chart chart, ChartContext context) {
        if (!Fonts.areThere()) {
            throw new IllegalStateException("charts need a font and this computer has none; " + Fonts.REMEDY);
        }
        synchronized (LIBRARIES) {
            return laidOut(chart, context);
        }
    }

    private static ChartDrawing laidOut(Chart chart, ChartContext context) {
        if (chart instanceof Chart.Bars bars) {
            Idle idle = Idle.leftOut(bars);
            return new ChartDrawing(idle.chart(), BarsFigure.of(idle, context));
        }
        Figure figure = figure(chart, context);
        if (figure.plot() instanceof XYPlot plot) {
            if (chart instanceof Chart.Lines lines) {
                Shades.of(lines.x(), context.stretches()).draw(plot, figure.width());
            } else if (chart instanceof Chart.StackedAreas areas) {
                Shades.of(areas.x(), context.stretches()).draw(plot, figure.width());
            }
        }
        return new ChartDrawing(chart, figure);
    }

    private static Figure figure(Chart chart, ChartContext context) {
        if (chart instanceof Chart.Lines lines) {
            return LinesFigure.of(lines, context);
        }
        if (chart instanceof Chart.StackedAreas areas) {
            return StackedAreasFigure.of(areas, context);
        }
        if (chart instanceof Chart.Boxes boxes) {
            return BoxesFigure.of(boxes, context);
        }
        if (chart instanceof Chart.HeatMap heatMap) {
            return HeatMapFigure.of(heatMap, context);
        }
        throw new AssertionError("no figure draws " + chart.getClass().getName());
    }

    /**
     * An {@code svg} element without XML declaration: as wide as its container, in generic font families.
     *
     * @param idPrefix starts every id inside, so that several drawings can share a page; letters, digits, dash, dot or
     *     underscore, starting with a letter
     */
    public String svg(String idPrefix) {
        synchronized (LIBRARIES) {
            SvgCanvas canvas = new SvgCanvas(idPrefix, width, height);
            ChartRenderingInfo drawn = new ChartRenderingInfo();
            draw(canvas.graphics(), drawn);
            String text = canvas.text(chart.title(), chart.caption());
            int end = text.lastIndexOf("</svg");
            return text.substring(0, end) + PointHints.svg(chart, drawn) + text.substring(end);
        }
    }

    /** A PNG image with two pixels for each unit of the SVG: 1600 pixels wide for a chart of the usual size. */
    public byte[] png() {
        BufferedImage image;
        synchronized (LIBRARIES) {
            image = image();
        }
        return PngImage.of(image);
    }

    private BufferedImage image() {
        BufferedImage image = new BufferedImage(width * PNG_SCALE, height * PNG_SCALE, BufferedImage.TYPE_INT_RGB);
        Graphics2D graphics = image.createGraphics();
        graphics.scale(PNG_SCALE, PNG_SCALE);
        graphics.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
        graphics.setRenderingHint(RenderingHints.KEY_FRACTIONALMETRICS, RenderingHints.VALUE_FRACTIONALMETRICS_ON);
        draw(graphics, new ChartRenderingInfo(null));
        graphics.dispose();
        return image;
    }

    private void draw(Graphics2D graphics, ChartRenderingInfo drawn) {
        graphics.setRenderingHint(RenderingHints.KEY_STROKE_CONTROL, RenderingHints.VALUE_STROKE_PURE);
        layout.draw(graphics, new Rectangle2D.Double(0, 0, width, height), drawn);
    }
}
