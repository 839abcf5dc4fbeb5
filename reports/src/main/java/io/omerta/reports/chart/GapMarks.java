package io.omerta.reports.chart;

import io.omerta.sim.record.Chart;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Line2D;
import java.awt.geom.Rectangle2D;
import java.io.Serial;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import org.jfree.chart.annotations.AbstractXYAnnotation;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.plot.PlotRenderingInfo;
import org.jfree.chart.plot.XYPlot;

/**
 * What a line alone would hide: a cross above the axis where it has no value, a ring around a partial value, and a bar for an interval
 * that has no neighbour to form a band with.
 */
final class GapMarks extends AbstractXYAnnotation {
    @Serial
    private static final long serialVersionUID = 1L;

    private static final double RADIUS = 4;

    /** Marks nearer to each other would merge. */
    private static final double SPACING = 12;

    private static final BasicStroke STROKE = new BasicStroke(1.6f);

    private record Line(Chart.Series series, Color colour) {}

    private final transient List<Line> lines = new ArrayList<>();

    void add(Chart.Series series, Color colour) {
        lines.add(new Line(series, colour));
    }

    @Override
    public void draw(
            Graphics2D graphics,
            XYPlot plot,
            Rectangle2D area,
            ValueAxis xAxis,
            ValueAxis yAxis,
            int renderer,
            PlotRenderingInfo info) {
        DoubleUnaryOperator across =
                x -> xAxis.getRange().contains(x) ? xAxis.valueToJava2D(x, area, plot.getDomainAxisEdge()) : Double.NaN;
        DoubleUnaryOperator up = y -> yAxis.valueToJava2D(yAxis.getRange().constrain(y), area, plot.getRangeAxisEdge());
        graphics.setStroke(STROKE);
        double height = area.getMaxY() - 2 * RADIUS;
        for (Line line : lines) {
            graphics.setPaint(line.colour());
            intervals(graphics, line.series(), across, up);
            rings(graphics, line, across, y -> yAxis.getRange().contains(y) ? up.applyAsDouble(y) : Double.NaN);
            double[] missing = Gaps.missing(line.series());
            crosses(graphics, missing, across, height);
            height -= missing.length == 0 ? 0 : SPACING;
        }
    }

    private static void intervals(
            Graphics2D graphics, Chart.Series series, DoubleUnaryOperator across, DoubleUnaryOperator up) {
        if (series.low().length == 0) {
            return;
        }
        for (int[] stretch : new Polyline(series.x(), series.y(), series.low(), series.high()).bandStretches()) {
            int i = stretch[0];
            double x = across.applyAsDouble(series.x()[i]);
            if (i == stretch[1] && !Double.isNaN(x)) {
                graphics.draw(
                        new Line2D.Double(x, up.applyAsDouble(series.low()[i]), x, up.applyAsDouble(series.high()[i])));
            }
        }
    }

    private static void rings(Graphics2D graphics, Line line, DoubleUnaryOperator across, DoubleUnaryOperator up) {
        Chart.Series series = line.series();
        double free = Double.NEGATIVE_INFINITY;
        for (int i = 0; i < series.x().length && !series.partial().isEmpty(); i++) {
            double x = across.applyAsDouble(series.x()[i]);
            double y = up.applyAsDouble(series.y()[i]);
            if (x >= free && !Double.isNaN(y) && Chart.Partial.isAt(series.partial(), 0, series.x()[i])) {
                Ellipse2D ring = new Ellipse2D.Double(x - RADIUS, y - RADIUS, 2 * RADIUS, 2 * RADIUS);
                graphics.setPaint(Color.WHITE);
                graphics.fill(ring);
                graphics.setPaint(line.colour());
                graphics.draw(ring);
                free = x + SPACING;
            }
        }
    }

    private static void crosses(Graphics2D graphics, double[] missing, DoubleUnaryOperator across, double y) {
        double free = Double.NEGATIVE_INFINITY;
        for (double at : missing) {
            double x = across.applyAsDouble(at);
            if (x >= free) {
                graphics.draw(new Line2D.Double(x - RADIUS, y - RADIUS, x + RADIUS, y + RADIUS));
                graphics.draw(new Line2D.Double(x - RADIUS, y + RADIUS, x + RADIUS, y - RADIUS));
                free = x + SPACING;
            }
        }
    }
}
