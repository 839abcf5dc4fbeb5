package io.omerta.sim.study;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.kernel.Trace;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.RunResult.ReplicationTrace;
import io.omerta.sim.stats.Observation;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MetricChartsTest {
    /** Replications that measured "size" and "cost". */
    private static Study study(double[][] measured) {
        return new Study(
                IntStream.range(0, measured.length)
                        .mapToObj(i -> new ReplicationFindings(
                                new ReplicationTrace(i, i, 0, ""),
                                new Trace.Marks(1024, new long[0]),
                                List.of(
                                        new Observation("size", "size of it", "MB", measured[i][0]),
                                        new Observation("cost", "cost", "cr", measured[i][1])),
                                List.of(),
                                List.of()))
                        .toList(),
                0.95);
    }

    private static Chart.Series only(List<Chart> charts) {
        assertEquals(1, charts.size());
        return ((Chart.Lines) charts.get(0)).series().get(0);
    }

    @Test
    void aDistributionTellsTheShareOfReplicationsUpToEachValue() {
        Study study = study(new double[][] {{3, 0}, {1, 0}, {Double.NaN, 0}, {3, 0}, {2, 0}});

        Chart.Series series = only(new MetricCharts.Distribution("size").charts(study));

        assertArrayEquals(new double[] {1, 2, 3}, series.x());
        assertArrayEquals(new double[] {0.25, 0.5, 1}, series.y());
    }

    @Test
    void aScatterHasAPointForEachReplicationThatObservedBoth() {
        Study study = study(new double[][] {{5, 50}, {1, 10}, {5, 60}, {2, Double.NaN}});

        Chart.Series series = only(new MetricCharts.Scatter("size", "cost").charts(study));

        assertArrayEquals(new double[] {10, Double.NaN, 50, Double.NaN, 60}, series.y());
        assertTrue(series.x()[4] > series.x()[2], "points above each other stay two");
        assertEquals(5, series.x()[4], 1e-3);
    }

    @Test
    void whatWasNeverObservedHasNoChart() {
        Study nothing = study(new double[][] {{Double.NaN, 1}});

        assertEquals(List.of(), new MetricCharts.Distribution("size").charts(nothing));
        assertEquals(List.of(), new MetricCharts.Scatter("size", "cost").charts(nothing));
    }

    @Test
    void aDistributionOfSomeReplicationsSaysOfHowMany() {
        Study study = study(new double[][] {{3, 0}, {Double.NaN, 0}, {2, 0}});

        Chart.Lines chart = (Chart.Lines)
                new MetricCharts.Distribution("size").charts(study).get(0);

        assertEquals(
                List.of(new Chart.Partial(0, 2, 3, 2, 3, 0)),
                chart.series().get(0).partial());
    }
}
