package io.omerta.sim.study;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.record.Chart;
import java.util.List;
import org.junit.jupiter.api.Test;

class CurvePanelTest {
    private static final double[] AT = {0, 1, 2};

    /** Student t of one degree of freedom at 0.95, two-sided. */
    private static final double T_OF_ONE = 12.706204736432095;

    @Test
    void theLineIsTheMeanOverReplications() {
        Chart.Series line = chart(panel(0, 2, 4), panel(2, 2, 8)).series().get(0);

        assertArrayEquals(new double[] {1, 2, 6}, line.y());
        assertArrayEquals(AT, line.x());
    }

    @Test
    void theBandIsStudentsAndCutAtTheLimits() {
        Chart.Series line = chart(panel(50, 50, 50), panel(52, 50, 52)).series().get(0);

        assertEquals(51 - T_OF_ONE, line.low()[0], 1e-9); // the standard error of 50 and 52 is 1
        assertEquals(51 + T_OF_ONE, line.high()[0], 1e-9);
        Chart.Series cut = chart(panel(0, 100, 1), panel(2, 98, 1)).series().get(0);
        assertEquals(0, cut.low()[0]);
        assertEquals(100, cut.high()[1]);
    }

    @Test
    void oneReplicationHasNoBand() {
        assertEquals(0, chart(panel(1, 2, 3)).series().get(0).low().length);
    }

    @Test
    void whereAReplicationSaysNothingTheMeanIsThatOfTheOthers() {
        Chart.Series line = chart(panel(1, Double.NaN, Double.NaN), panel(3, 5, Double.NaN))
                .series()
                .get(0);

        assertArrayEquals(new double[] {2, 5, Double.NaN}, line.y());
        assertEquals(Chart.Partial.of(0, line.x()[1], 1, 2, 0), line.partial());
    }

    @Test
    void aReferenceIsDashedAndDrawnOnce() {
        CurvePanel.Curve theory = new CurvePanel.Curve("theory", new double[] {7, 8, 9}, true);
        Chart.Lines chart = chart(panel(List.of(curve(1, 2, 3), theory)), panel(List.of(curve(1, 2, 3), theory)));

        assertEquals(2, chart.series().size());
        assertTrue(chart.series().get(1).dashed());
        assertArrayEquals(new double[] {7, 8, 9}, chart.series().get(1).y());
        assertEquals(0, chart.series().get(1).low().length);
    }

    @Test
    void aCurveOfAnotherLengthIsRefused() {
        assertThrows(IllegalArgumentException.class, () -> chart(panel(1, 2, 3), panel(1, 2)));
    }

    @Test
    void curvesAreMatchedByName() {
        CurvePanel.Curve other = new CurvePanel.Curve("other", new double[] {7, 8, 9}, false);
        Chart.Lines chart = chart(panel(1, 2, 3), panel(List.of(other, curve(3, 4, 5))));

        assertArrayEquals(new double[] {2, 3, 4}, chart.series().get(0).y());
        assertEquals("other", chart.series().get(1).name());
        assertArrayEquals(new double[] {7, 8, 9}, chart.series().get(1).y());
    }

    @Test
    void curvesOverOtherAbscissaeAreReadBetweenTheirPoints() {
        double[] wider = {0, 2, 4};
        Chart.Series line = chart(panel(0, 10, 20), panel("", wider, false, List.of(curve(0, 20, 40))))
                .series()
                .get(0);
        Chart.Series steps = chart(
                        panel("", AT, true, List.of(curve(0, 10, 20))),
                        panel("", wider, true, List.of(curve(0, 20, 40))))
                .series()
                .get(0);

        assertArrayEquals(new double[] {0, 1, 2, 4}, line.x());
        assertArrayEquals(new double[] {0, 10, 20, 40}, line.y());
        assertArrayEquals(new double[] {0, 5, 20, 40}, steps.y());
    }

    @Test
    void curvesInOtherUnitsAreRefused() {
        List<CurvePanel.Curve> curves = List.of(curve(1, 2, 3));

        assertEquals(
                "the chart \"id\" has the axes y, x (s) in one replication and y, x (min) in another; give them the same units in all",
                assertThrows(
                                IllegalArgumentException.class,
                                () -> chart(panel("s", AT, false, curves), panel("min", AT, false, curves)))
                        .getMessage());
    }

    private static Chart.Lines chart(CurvePanel... panels) {
        return (Chart.Lines) panels[0].chart(List.of(panels), 0.95);
    }

    private static CurvePanel panel(double... y) {
        return panel(List.of(curve(y)));
    }

    private static CurvePanel.Curve curve(double... y) {
        return new CurvePanel.Curve("curve", y, false);
    }

    private static CurvePanel panel(List<CurvePanel.Curve> curves) {
        return panel("", AT, false, curves);
    }

    private static CurvePanel panel(String unit, double[] at, boolean steps, List<CurvePanel.Curve> curves) {
        return new CurvePanel(
                "id",
                "title",
                "caption",
                Chart.Axis.linear("x", unit),
                Chart.Axis.linear("y", ""),
                at,
                curves,
                0,
                100,
                steps);
    }
}
