package io.omerta.reports.chart;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.record.Chart;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class CurvesTest {
    private static final double[] AT =
            IntStream.rangeClosed(0, 100).asDoubleStream().toArray();

    private static Chart.Lines chart(Chart.Series... series) {
        return new Chart.Lines(
                "c", "", "", Chart.Axis.linear("time", "s"), Chart.Axis.linear("share", ""), List.of(series), false);
    }

    /** Rises to one, and stays there from {@code still} on. */
    private static Chart.Series rising(String name, double still) {
        double[] values = new double[AT.length];
        for (int i = 0; i < AT.length; i++) {
            values[i] = Math.min(1, AT[i] / still);
        }
        return Chart.Series.line(name, AT, values);
    }

    @Test
    void linesThatLieOnEachOtherAreOne() {
        Curves curves = Curves.of(chart(rising("a", 90), rising("b", 50), rising("c", 90)));

        assertEquals(
                List.of("a = c", "b"),
                curves.series().stream().map(Chart.Series::name).toList());
    }

    @Test
    void aChartEndsSoonAfterTheLastChangeAndSaysSo() {
        Curves curves = Curves.of(chart(rising("a", 10), rising("b", 5)));

        assertEquals(10.5, curves.end(), 1e-9);
        assertEquals(List.of("Nothing changes after that until 100 s."), curves.remarks());
    }

    @Test
    void aChartInWhichSomethingHappensToTheEndIsDrawnWhole() {
        assertTrue(Double.isNaN(Curves.of(chart(rising("a", 90))).end()));
    }

    @Test
    void aLineThatNeverMovesIsDrawnWholeWhereverItBegins() {
        Curves curves = Curves.of(chart(Chart.Series.line("a", new double[] {0.5, 1, 2}, new double[] {7, 7, 7})));

        assertTrue(Double.isNaN(curves.end()));
        assertEquals(List.of(), curves.remarks());
    }

    @Test
    void aSeriesHasItsColourInEveryChart() {
        Chart first = chart(rising("x", 90), rising("a", 50), rising("b", 20));
        Chart second = chart(rising("b", 90), rising("y", 20), rising("a", 40));
        SeriesColours colours = SeriesColours.of(List.of(first, second));

        assertArrayEquals(new int[] {2, 0, 1}, colours.numbers(List.of("x", "a", "b")));
        assertArrayEquals(new int[] {1, 2, 0}, colours.numbers(List.of("b", "y", "a")));
    }

    @Test
    void noLineOfAVariantHasTheColourOfAnother() {
        SeriesColours colours = SeriesColours.of(List.of(), List.of("a", "b", "c"));

        assertArrayEquals(new int[] {0, 3, 2, 4}, colours.numbers(List.of("a: up", "a: down", "c: up", "c: down")));
    }

    @Test
    void aSingleLineIsNamedRatherThanCounted() {
        Chart.Series[] same =
                Stream.of("a", "b", "c", "d", "e").map(name -> rising(name, 90)).toArray(Chart.Series[]::new);

        assertEquals(
                "a = b = c = 2 more", Curves.of(chart(same)).series().get(0).name());
        assertEquals(
                "a = b = c = d",
                Curves.of(chart(Arrays.copyOf(same, 4))).series().get(0).name());
    }

    private static Chart.Series level(String name, double value) {
        return Chart.Series.line(name, new double[] {0, 1}, new double[] {value, value});
    }

    private static List<String> names(Curves curves) {
        return curves.series().stream().map(Chart.Series::name).toList();
    }

    @Test
    void smallValuesStayApartOnALogarithmicAxis() {
        Curves curves = Curves.of(chart(level("a", 1), level("b", 20), level("c", 10_000)));

        assertTrue(curves.logarithmic());
        assertEquals(List.of("a", "b", "c"), names(curves));
    }

    @Test
    void linesThatAreOnlyNearEachOtherAreNotCalledEqualAndKeepTheirValues() {
        Chart.Lines chart = chart(level("none", 0), level("a", 0.999), level("b", 0.999_996));

        assertEquals(List.of("none", "a ≈ b"), names(Curves.of(chart)));
        String data = ChartData.json(chart, ChartContext.alone(chart));
        assertTrue(data.contains("[0.999,0.999]") && data.contains("[0.999996,0.999996]"), data);
    }

    @Test
    void linesWithOtherIntervalsStayApart() {
        double[] at = {0, 1};
        Chart.Series narrow = Chart.Series.banded("a", at, at, new double[] {0, 0.9}, new double[] {0, 1.1});
        Chart.Series wide = Chart.Series.banded("b", at, at, new double[] {0, 0.5}, new double[] {0, 1.5});

        assertEquals(List.of("a", "b"), names(Curves.of(chart(narrow, wide))));
    }

    @Test
    void aTailThatFallsOnALogarithmicAxisIsDrawnWhole() {
        double[] falling =
                Arrays.stream(AT).map(at -> StrictMath.pow(10, -at / 10)).toArray();

        assertTrue(Double.isNaN(
                Curves.of(chart(Chart.Series.line("a", AT, falling))).end()));
    }

    @Test
    void aChangeTooSmallToBeSeenIsNotDenied() {
        Chart.Series late = rising("a", 10);
        late.y()[100] = 1.001;

        assertEquals(
                List.of("Little changes after that until 100 s."),
                Curves.of(chart(late)).remarks());
    }

    @Test
    void aMissingValueIsNotTakenForNoChange() {
        Chart.Series lost = rising("a", 10);
        Arrays.fill(lost.y(), 20, AT.length, Double.NaN);
        Curves curves = Curves.of(chart(lost));

        assertTrue(Double.isNaN(curves.end()));
        assertEquals(List.of("× No value: from 20 s to 100 s."), curves.remarks());
    }

    @Test
    void aBandThatWidensIsAChange() {
        double[] y = rising("a", 10).y();
        double[] high = y.clone();
        high[100] = 2;

        assertTrue(Double.isNaN(
                Curves.of(chart(Chart.Series.banded("a", AT, y, y, high))).end()));
    }

    @Test
    void everyPointOfASweepIsShown() {
        double[] y = {0, 1, 1};

        assertTrue(Double.isNaN(Curves.of(chart(Chart.Series.banded("a", new double[] {0, 1, 100}, y, y, y)))
                .end()));
    }
}
