package io.omerta.reports.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.reports.GappedCharts;
import io.omerta.sim.record.Chart;
import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class GapsTest {
    private static final Chart.Axis X = Chart.Axis.linear("time", "s");
    private static final double NONE = Double.NaN;

    @Test
    void everyKindOfChartIsTried() {
        assertEquals(
                Chart.class.getPermittedSubclasses().length,
                GappedCharts.all().stream().map(Chart::getClass).distinct().count());
    }

    @ParameterizedTest
    @MethodSource("io.omerta.reports.GappedCharts#all")
    void aPictureAndThePageNameMissingAndPartialValues(Chart chart) {
        for (String drawn :
                List.of(ChartDrawing.of(chart).svg("c"), ChartData.json(chart, ChartContext.alone(chart)))) {
            assertTrue(drawn.contains(" No value: at 2."), drawn);
            assertTrue(
                    drawn.contains(" From only some replications or cases: at 1 " + GappedCharts.AMONG + "."), drawn);
        }
    }

    /** The line ends in the middle, so all colour at the right is the cross. */
    @Test
    void aMissingValueHasAMarkAtItsPlace() throws IOException {
        BufferedImage image = ImageIO.read(new ByteArrayInputStream(
                ChartDrawing.of(GappedCharts.all().get(0)).png()));
        int left = image.getWidth() * 3 / 4;
        int width = image.getWidth() - left;

        assertTrue(Arrays.stream(image.getRGB(left, 0, width, image.getHeight(), null, 0, width))
                .mapToObj(Color::new)
                .anyMatch(pixel -> pixel.getBlue() - pixel.getRed() > 100));
    }

    @Test
    void theGapsOfAScatterPlotOrAReferenceAreNoMissingValues() {
        double[] at = {0, 1, 2};
        double[] y = {1, NONE, 2};

        assertEquals(
                List.of(), Gaps.remarks(List.of(Chart.Series.line("a", at, y), Chart.Series.reference("b", at, y)), X));
        assertEquals(List.of("× No value: at 1 s."), Gaps.remarks(List.of(Chart.Series.banded("a", at, y, y, y)), X));
    }

    @Test
    void onlyTheLinesThatLackValuesAreNamed() {
        double[] at = {0, 1};

        assertEquals(
                List.of("× No value: at 1 s for b."),
                Gaps.remarks(
                        List.of(Chart.Series.line("a", at, at), Chart.Series.line("b", at, new double[] {0, NONE})),
                        X));
    }

    @Test
    void ofManyPartialValuesTheWorstIsTold() {
        double[] at = IntStream.range(0, 8).asDoubleStream().toArray();
        List<double[]> curves = IntStream.range(0, 8)
                .mapToObj(
                        last -> Arrays.stream(at).map(x -> x <= last ? 1 : NONE).toArray())
                .toList();
        Chart.Series mean = new Chart.Series("a", at, at, at, at, false, Chart.Partial.ofCurves(at, curves, 8));

        assertEquals(
                List.of("○ From only some replications or cases: between 1 s and 7 s (at worst in 1 of 8)."),
                Gaps.remarks(List.of(mean), X));
    }

    @Test
    void aPartialZeroIsNotLeftOutOfBars() {
        Chart.Bars bars = new Chart.Bars(
                "c",
                "",
                "",
                "",
                X,
                List.of("a", "b", "c", "d"),
                List.of("s"),
                new double[][] {{0, 0, 0, 1}},
                new double[0][],
                new double[0][],
                Chart.Partial.of(0, 2, 1, 2, 0));

        assertEquals(
                List.of("* From only some replications or cases: at c (in 1 of 2)."),
                Gaps.remarks(Idle.leftOut(bars).chart()));
    }
}
