package io.omerta.reports.chart;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.record.Chart;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ChartContextTest {
    /** Traffic of a variant in two slices of time. */
    private static Chart traffic(String variant, String unit, double end, double... amounts) {
        return new Chart.StackedAreas(
                variant + "-traffic",
                "Traffic (" + variant + ")",
                "",
                Chart.Axis.linear(Chart.VIRTUAL_TIME, unit),
                Chart.Axis.linear("messages", "1/s"),
                List.of("ping"),
                new double[] {end / 2, end},
                new double[][] {amounts});
    }

    /** Bars of which only those with a star are not zero. */
    private static Chart.Bars bars(String... categories) {
        double[] values = Arrays.stream(categories)
                .mapToDouble(name -> name.contains("*") ? 3 : 0)
                .toArray();
        return new Chart.Bars(
                "drops",
                "Drops",
                "",
                "reason",
                Chart.Axis.linear("messages", ""),
                List.of(categories),
                List.of("all"),
                new double[][] {values},
                new double[0][],
                new double[0][]);
    }

    @Test
    void twentyOneSeriesHaveAColourEach() {
        assertEquals(
                21,
                IntStream.range(0, 21).mapToObj(ChartStyle::colour).distinct().count());
    }

    private static Chart.Lines lines(double[] y, String... names) {
        double[] at = new double[y.length];
        Arrays.setAll(at, i -> i);
        return new Chart.Lines(
                "lines",
                "",
                "",
                Chart.Axis.linear("x", ""),
                Chart.Axis.linear("y", ""),
                Arrays.stream(names).map(name -> Chart.Series.line(name, at, y)).toList(),
                false);
    }

    @Test
    void chartsOfVariantsAreOneFigureOnOneScale() {
        List<Chart> charts = List.of(traffic("few", "s", 100, 5, 6), bars("a*"), traffic("many", "min", 2, 50, 60));

        List<ChartGroup> groups = ChartGroup.of(charts);
        List<ChartContext.Placed> placed = ChartContext.of(charts, List.of("few", "many"), List.of());

        assertEquals(
                List.of(List.of(0, 2), List.of(1)),
                groups.stream().map(ChartGroup::charts).toList());
        assertEquals(List.of("few", "many"), groups.get(0).names());
        assertEquals("Traffic", groups.get(0).title());
        assertEquals(60, placed.get(0).context().extent().high());
        assertEquals(placed.get(0).context().extent(), placed.get(2).context().extent());
    }

    @Test
    void chartsOverVirtualTimeHaveOneUnitAndOneEnd() {
        List<ChartContext.Placed> placed = ChartContext.of(
                List.of(traffic("few", "s", 90, 5, 6), traffic("many", "min", 2, 50, 60)), List.of(), List.of());

        Chart.StackedAreas few = (Chart.StackedAreas) placed.get(0).chart();

        assertEquals("min", few.x().unit());
        assertArrayEquals(new double[] {0.75, 1.5}, few.at(), 1e-12);
        assertEquals(2, placed.get(0).context().extent().end());
    }

    @Test
    void aLineThatStandsForSeveralHasTheColourOfTheFirst() {
        Chart.Lines same = lines(new double[] {0, 1}, "b", "c");

        assertArrayEquals(
                new int[] {1}, Curves.of(same).colours(SeriesColours.of(List.of(same), List.of("a", "b", "c"))));
    }

    @Test
    void reasonsThatNeverOccurredAreNamedAndNotDrawn() {
        Idle idle = Idle.leftOut(bars("loss*", "crash", "partition", "queue*"));

        assertEquals(List.of("loss*", "queue*"), idle.chart().categories());
        assertEquals(List.of("None at crash, partition."), idle.remarks());
    }

    @Test
    void numbersKeepTheirGapsAndEndWithTheLastThatOccurred() {
        Idle idle = Idle.leftOut(bars("0", "1*", "2", "3*", "4", "5", "6 or more"));

        assertEquals(List.of("0", "1*", "2", "3*"), idle.chart().categories());
        assertEquals(List.of("None from 4 on."), idle.remarks());
    }

    @Test
    void aRangeOfManyDecadesIsLogarithmic() {
        assertTrue(Curves.of(lines(new double[] {0.001, 1, 90}, "a")).logarithmic());
        assertFalse(Curves.of(lines(new double[] {1, 2, 900}, "a")).logarithmic());
        assertFalse(Curves.of(lines(new double[] {0, 0.001, 900}, "a")).logarithmic());
    }
}
