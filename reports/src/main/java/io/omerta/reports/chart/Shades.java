package io.omerta.reports.chart;

import io.omerta.sim.record.Chart;
import io.omerta.sim.record.Highlights;
import java.awt.Color;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jfree.chart.plot.IntervalMarker;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.ui.Layer;
import org.jfree.chart.ui.RectangleAnchor;
import org.jfree.chart.ui.RectangleInsets;
import org.jfree.chart.ui.TextAnchor;

/** Stretches of virtual time that are shaded behind a chart over virtual time, in the unit of its axis. */
record Shades(List<Highlights.Stretch> stretches) {
    /** Axes along which virtual time goes from the start of a run. */
    private static final Set<String> TIMES = Set.of(Chart.VIRTUAL_TIME, "time", "day");

    /** What takes no longer than this part of the axis is drawn as long. */
    private static final double NARROWEST = 0.003;

    /** Of a figure's width, at least. */
    private static final double AXIS_PART = 0.7;

    /** Of names, and how high each is. */
    private static final int ROWS = 3;

    private static final double ROW = 16;
    private static final double INSET = 3;

    /** The share of the value axis that is added for each row of names, so that no curve crosses them. */
    private static final double HEADROOM_PER_ROW = 0.07;

    private static final Color CLEAR = new Color(0, 0, 0, 0);
    private static final Color FILL = new Color(0xE6, 0x9F, 0x00, 0x38);

    /** What lasts to the end is lighter: others may lie on it. */
    private static final Color LASTING = new Color(0xE6, 0x9F, 0x00, 0x18);

    static Shades of(Chart.Axis x, List<Highlights.Stretch> stretches) {
        double second = x.secondsPerUnit();
        if (!TIMES.contains(x.label()) || Double.isNaN(second)) {
            return new Shades(List.of());
        }
        return new Shades(stretches.stream()
                .map(stretch ->
                        new Highlights.Stretch(stretch.label(), stretch.from() / second, stretch.until() / second))
                .sorted(Comparator.comparingDouble(Highlights.Stretch::from))
                .toList());
    }

    /**
     * Shades a plot as far as its axis goes.
     *
     * @param width of the whole figure
     */
    void draw(XYPlot plot, double width) {
        double end = plot.getDomainAxis().getUpperBound();
        List<IntervalMarker> bands = bands(end);
        long rows = name(bands, plot.getDomainAxis().getRange().getLength() / (AXIS_PART * width));
        bands.forEach(band -> plot.addDomainMarker(band, Layer.BACKGROUND));
        if (rows > 0) {
            plot.getRangeAxis().zoomRange(0, 1 + rows * HEADROOM_PER_ROW);
        }
    }

    /** Stretches of one name that touch are one band: laid on each other they would hide the curves. */
    private List<IntervalMarker> bands(double end) {
        record Kind(String label, boolean lasts) {}
        List<IntervalMarker> bands = new ArrayList<>();
        Map<Kind, IntervalMarker> last = new LinkedHashMap<>();
        for (Highlights.Stretch stretch : stretches) {
            Kind kind = new Kind(stretch.label(), Double.isInfinite(stretch.until()));
            double until = Math.min(end, Math.max(stretch.until(), stretch.from() + NARROWEST * end));
            IntervalMarker before = last.get(kind);
            if (before != null && stretch.from() <= before.getEndValue()) {
                before.setEndValue(Math.max(before.getEndValue(), until));
            } else if (stretch.from() < end) {
                IntervalMarker band = new IntervalMarker(stretch.from(), until, kind.lasts() ? LASTING : FILL);
                band.setLabel(stretch.label());
                bands.add(band);
                last.put(kind, band);
            }
        }
        return bands;
    }

    /**
     * Names that would lie on each other are written in rows, and equal ones once.
     *
     * @param scale how much of the axis a unit of fonts takes
     * @return the number of rows used
     */
    private static long name(List<IntervalMarker> bands, double scale) {
        record Name(String label, double until) {}
        Name[] rows = new Name[ROWS];
        Arrays.fill(rows, new Name("", Double.NEGATIVE_INFINITY));
        for (IntervalMarker band : bands) {
            String label = band.getLabel();
            double from = band.getStartValue();
            int row = 0;
            while (row < ROWS && rows[row].until() > from) {
                row++;
            }
            if (row == ROWS
                    || Stream.of(rows)
                            .anyMatch(
                                    name -> name.until() > from && name.label().equals(label))) {
                band.setLabel(null);
                continue;
            }
            rows[row] = new Name(label, from + scale * (ChartStyle.textWidth(label, ChartStyle.REMARK_FONT) + ROW));
            band.setLabelFont(ChartStyle.REMARK_FONT);
            band.setLabelPaint(ChartStyle.SOFT_INK);
            band.setLabelBackgroundColor(CLEAR);
            band.setLabelAnchor(RectangleAnchor.TOP_LEFT);
            band.setLabelTextAnchor(TextAnchor.TOP_LEFT);
            band.setLabelOffset(new RectangleInsets(INSET + row * ROW, INSET, 0, 0));
        }
        return Stream.of(rows).filter(name -> !name.label().isEmpty()).count();
    }
}
