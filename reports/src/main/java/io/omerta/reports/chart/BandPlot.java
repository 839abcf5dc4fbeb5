package io.omerta.reports.chart;

import io.omerta.sim.record.Chart;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.Shape;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Line2D;
import java.awt.geom.PathIterator;
import java.awt.geom.Rectangle2D;
import java.io.Serial;
import java.util.ArrayList;
import java.util.List;
import org.apache.batik.svggen.SVGGraphics2D;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.plot.CrosshairState;
import org.jfree.chart.plot.DatasetRenderingOrder;
import org.jfree.chart.plot.PlotRenderingInfo;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.renderer.xy.DeviationRenderer;
import org.jfree.chart.renderer.xy.XYLineAndShapeRenderer;
import org.jfree.data.xy.DefaultXYDataset;
import org.jfree.data.xy.YIntervalSeries;
import org.jfree.data.xy.YIntervalSeriesCollection;

/**
 * Lines and areas over two numeric axes, all areas under all lines. Antialiased paths are the slowest part of a PNG, so there it fills
 * areas without antialiasing and draws solid lines segment by segment: Java 2D does both in native code.
 */
final class BandPlot {
    private static final double DOT = 6;

    private final YIntervalSeriesCollection bands = new YIntervalSeriesCollection();
    private final DeviationRenderer bandRenderer = new DeviationRenderer(false, false);
    private final DefaultXYDataset lines = new DefaultXYDataset();
    private final List<Polyline> polylines = new ArrayList<>();
    private final DotRenderer lineRenderer = new DotRenderer(polylines);

    private final GapMarks marks = new GapMarks();

    /** Shows where a line, or the top of a stack, has missing and partial values. */
    void mark(Chart.Series series, Color colour) {
        marks.add(series, colour);
    }

    /** Fills between the edges of the polyline's band, once for each stretch between gaps. */
    void addBand(Polyline polyline, Color fill, float opacity) {
        bandRenderer.setAlpha(opacity);
        for (int[] stretch : polyline.bandStretches()) {
            YIntervalSeries series = new YIntervalSeries(bands.getSeriesCount(), false, true);
            for (int i = stretch[0]; i <= stretch[1]; i++) {
                series.add(polyline.x()[i], polyline.low()[i], polyline.low()[i], polyline.high()[i]);
            }
            bandRenderer.setSeriesFillPaint(bands.getSeriesCount(), fill);
            bands.addSeries(series);
        }
    }

    void addLine(Polyline polyline, Color colour, BasicStroke stroke, boolean marked) {
        int index = lines.getSeriesCount();
        lines.addSeries(index, new double[][] {polyline.x(), polyline.y()});
        polylines.add(polyline);
        lineRenderer.setSeriesPaint(index, colour);
        lineRenderer.setSeriesStroke(index, stroke);
        lineRenderer.setSeriesShapesVisible(index, marked);
    }

    XYPlot plot(ValueAxis x, ValueAxis y) {
        // The first renderer draws the grid, so it is there even if no series has a band.
        XYPlot plot = new AreasFirst(bands, x, y, bandRenderer);
        ChartStyle.styleXyPlot(plot);
        plot.addAnnotation(marks);
        plot.setDataset(1, lines);
        plot.setRenderer(1, lineRenderer);
        plot.setDatasetRenderingOrder(DatasetRenderingOrder.FORWARD);
        return plot;
    }

    private static boolean isRaster(Graphics2D graphics) {
        return !(graphics instanceof SVGGraphics2D);
    }

    /** The edge of an area is pale or lies under a line. */
    private static final class AreasFirst extends XYPlot {
        @Serial
        private static final long serialVersionUID = 1L;

        AreasFirst(YIntervalSeriesCollection areas, ValueAxis x, ValueAxis y, DeviationRenderer renderer) {
            super(areas, x, y, renderer);
        }

        @Override
        public boolean render(
                Graphics2D graphics, Rectangle2D area, int dataset, PlotRenderingInfo info, CrosshairState crosshair) {
            if (dataset > 0 || !isRaster(graphics)) {
                return super.render(graphics, area, dataset, info, crosshair);
            }
            Graphics2D plain = (Graphics2D) graphics.create();
            try {
                plain.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_OFF);
                return super.render(plain, area, dataset, info, crosshair);
            } finally {
                plain.dispose();
            }
        }
    }

    /** Draws a line as one path, and a dot for a point that is marked or that no line reaches. */
    private static final class DotRenderer extends XYLineAndShapeRenderer {
        @Serial
        private static final long serialVersionUID = 1L;

        private final transient List<Polyline> polylines;

        DotRenderer(List<Polyline> polylines) {
            super(true, false);
            this.polylines = polylines;
            setDrawSeriesLineAsPath(true);
            Shape dot = new Ellipse2D.Double(-DOT / 2, -DOT / 2, DOT, DOT);
            setDefaultShape(dot);
            setAutoPopulateSeriesShape(false);
        }

        @Override
        protected void drawFirstPassShape(Graphics2D graphics, int pass, int series, int item, Shape path) {
            BasicStroke stroke = (BasicStroke) getItemStroke(series, item);
            if (stroke.getDashArray() != null || !isRaster(graphics)) {
                super.drawFirstPassShape(graphics, pass, series, item, path);
                return;
            }
            graphics.setPaint(getItemPaint(series, item));
            graphics.setStroke(new BasicStroke(stroke.getLineWidth())); // square ends close the joins
            Line2D segment = new Line2D.Double();
            double[] to = new double[6];
            for (PathIterator points = path.getPathIterator(null); !points.isDone(); points.next()) {
                int kind = points.currentSegment(to);
                segment.setLine(segment.getX2(), segment.getY2(), to[0], to[1]);
                if (kind == PathIterator.SEG_LINETO) {
                    graphics.draw(segment);
                }
            }
        }

        @Override
        public boolean getItemShapeVisible(int series, int item) {
            return super.getItemShapeVisible(series, item)
                    || polylines.get(series).isAlone(item);
        }
    }
}
