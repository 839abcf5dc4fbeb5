package io.omerta.reports.chart;

import io.omerta.sim.record.Chart;
import java.awt.BasicStroke;
import java.awt.Color;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jfree.chart.LegendItemCollection;
import org.jfree.chart.axis.ValueAxis;

/** Lines with bands; a band has the colour of its line. References are grey and dashed. */
final class LinesFigure {
    private static final float BAND_OPACITY = 0.2f;

    /** More markers would hide the line. */
    private static final int MARKERS_MAX = 40;

    private LinesFigure() {}

    /** Markers show where a value was measured, since the line between two settings is only an interpolation. */
    static boolean isMarked(Chart.Lines chart, Chart.Series series) {
        return !chart.steps() && !series.dashed() && !VirtualTimes.isOver(chart) && series.x().length <= MARKERS_MAX;
    }

    static Figure of(Chart.Lines chart, ChartContext context) {
        Curves curves = Curves.of(chart, context.extent());
        Scale x = Scale.of(chart.x());
        Scale y = Scale.of(new Chart.Axis(chart.y().label(), chart.y().unit(), curves.logarithmic()));
        List<Polyline> polylines = new ArrayList<>();
        for (Chart.Series series : curves.series()) {
            Polyline polyline = admitted(series, x, y).thinned(Figure.WIDTH, x);
            polylines.add(chart.steps() ? polyline.staircase() : polyline);
        }
        BandPlot plot = new BandPlot();
        LegendItemCollection legend = new LegendItemCollection();
        int[] numbers = curves.colours(context.colours());
        int measured = 0;
        int references = 0;
        for (int i = 0; i < polylines.size(); i++) {
            Chart.Series series = curves.series().get(i);
            Color colour = series.dashed() ? ChartStyle.SOFT_INK : ChartStyle.colour(numbers[measured]);
            BasicStroke stroke = series.dashed()
                    ? ChartStyle.referenceStroke(references++)
                    : ChartStyle.lineStroke(numbers[measured++]);
            plot.addBand(polylines.get(i), colour, BAND_OPACITY);
            plot.addLine(polylines.get(i), colour, stroke, isMarked(chart, series));
            plot.mark(series, colour);
            legend.add(ChartStyle.lineEntry(series.name(), colour, stroke));
        }
        x.reach(VirtualTimes.isOver(chart) ? 0 : Double.NaN);
        x.endAt(curves.end());
        List<String> remarks = new ArrayList<>(curves.remarks());
        remarks.addAll(x.remarks());
        remarks.addAll(y.remarks());
        boolean marked = curves.series().stream().anyMatch(series -> isMarked(chart, series));
        ValueAxis xAxis = marked ? x.positionAxis(Figure.WIDTH * 0.8) : x.runningAxis(Figure.WIDTH * 0.8);
        ValueAxis yAxis = y.positionAxis(Figure.HEIGHT * 0.7);
        return Figure.of(plot.plot(xAxis, yAxis), legend, remarks);
    }

    private static Polyline admitted(Chart.Series series, Scale x, Scale y) {
        double[] nothing = new double[series.x().length];
        Arrays.fill(nothing, Double.NaN);
        double[] at = Arrays.stream(series.x()).map(x::admit).toArray();
        double[] value = Arrays.stream(series.y()).map(y::admit).toArray();
        if (series.low().length == 0) {
            return new Polyline(at, value, nothing, nothing);
        }
        return new Polyline(
                at,
                value,
                Arrays.stream(series.low()).map(y::admitEdge).toArray(),
                Arrays.stream(series.high()).map(y::admitEdge).toArray());
    }
}
