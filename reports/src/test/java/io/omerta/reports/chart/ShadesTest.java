package io.omerta.reports.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.sim.record.Highlights.Stretch;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.plot.IntervalMarker;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.ui.Layer;
import org.junit.jupiter.api.Test;

class ShadesTest {
    /** Each band on an axis up to 1,000, with its name and how far down that stands. */
    private static List<String> bands(List<Stretch> stretches) {
        NumberAxis time = new NumberAxis();
        time.setRange(0, 1000);
        XYPlot plot = new XYPlot(null, time, new NumberAxis(), null);
        new Shades(stretches).draw(plot, Figure.WIDTH);
        List<String> bands = new ArrayList<>();
        for (Object marker : plot.getDomainMarkers(Layer.BACKGROUND)) {
            IntervalMarker band = (IntervalMarker) marker;
            String name = band.getLabel() == null
                    ? ""
                    : " " + band.getLabel() + " at "
                            + (int) band.getLabelOffset().getTop();
            bands.add((int) band.getStartValue() + "-" + (int) band.getEndValue() + name);
        }
        return bands;
    }

    @Test
    void thousandsOfFaultsThatTouchAreOneBand() {
        List<Stretch> crashes = IntStream.range(0, 5_000)
                .mapToObj(i -> new Stretch("crash", i / 10.0, i / 10.0 + 0.01))
                .toList();

        assertEquals(List.of("0-502 crash at 3"), bands(crashes));
    }

    @Test
    void namesDoNotLieOnEachOther() {
        List<String> bands = bands(List.of(
                new Stretch("loss", 0, 10),
                new Stretch("duplicate", 0, Double.POSITIVE_INFINITY),
                new Stretch("loss", 20, 30),
                new Stretch("loss", 500, 510),
                new Stretch("crash", 2000, 2010)));

        assertEquals(List.of("0-10 loss at 3", "0-1000 duplicate at 19", "20-30", "500-510 loss at 3"), bands);
    }

    @Test
    void eachRowOfNamesGetsRoomAboveTheCurves() {
        Stretch night = new Stretch("night", 0, 0.5);

        assertEquals(100, topOfAxis());
        assertEquals(107, topOfAxis(night), 1e-9);
        assertEquals(114, topOfAxis(night, new Stretch("partition", 0, 0.2)), 1e-9);
    }

    private static double topOfAxis(Stretch... stretches) {
        NumberAxis values = new NumberAxis();
        values.setRange(0, 100);
        new Shades(List.of(stretches)).draw(new XYPlot(null, new NumberAxis(), values, null), Figure.WIDTH);
        return values.getUpperBound();
    }
}
