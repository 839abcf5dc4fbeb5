package io.omerta.sim.study;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.record.Chart;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TimelinePanelTest {
    private static final long SECOND = 1_000_000_000;

    @Test
    void amountsBecomeRatesOverTheWidthOfABucket() {
        assertArrayEquals(new double[] {5, 2}, chart(panel(2 * SECOND, 10, 4)).values()[0]);
    }

    @Test
    void bucketsStandAtTheirMiddle() {
        Chart.StackedAreas chart = chart(panel(2 * SECOND, 10, 4));

        assertEquals("s", chart.x().unit());
        assertArrayEquals(new double[] {1, 3}, chart.at());
    }

    @Test
    void longTimelinesAreInLargerUnits() {
        Chart.StackedAreas chart = chart(panel(120 * SECOND, 1, 1));

        assertEquals("min", chart.x().unit());
        assertArrayEquals(new double[] {1, 3}, chart.at());
    }

    @Test
    void narrowBucketsAreJoinedToTheWidestOfAllReplications() {
        Chart.StackedAreas chart = chart(panel(SECOND, 1, 2, 3, 4, 5), panel(4 * SECOND, 30, 15));

        assertArrayEquals(new double[] {2, 6}, chart.at());
        // Means of 1+2+3+4 and 30, of 5 and 15, each over four seconds.
        assertArrayEquals(new double[] {5, 2.5}, chart.values()[0]);
    }

    @Test
    void theResultDoesNotDependOnWhichReplicationIsWider() {
        assertArrayEquals(
                chart(panel(SECOND, 1, 2, 3, 4, 5), panel(4 * SECOND, 30, 15)).values()[0],
                chart(panel(4 * SECOND, 30, 15), panel(SECOND, 1, 2, 3, 4, 5)).values()[0]);
    }

    @Test
    void aReplicationWithoutAnEndCountsAsNothingAfterItsLastBucket() {
        assertArrayEquals(
                new double[] {4, 3},
                chart(panel(SECOND, 4), panel(SECOND, 4, 6)).values()[0]);
    }

    @Test
    void everySeriesKeepsItsOwnAmounts() {
        TimelinePanel both = new TimelinePanel(
                "id",
                "title",
                "caption",
                Chart.Axis.linear("messages", "1/s"),
                1,
                List.of("inv", "block"),
                SECOND,
                new double[][] {{1, 2}, {3, 4}});

        Chart.StackedAreas chart = chart(both);
        assertEquals(List.of("inv", "block"), chart.series());
        assertArrayEquals(new double[] {3, 4}, chart.values()[1]);
    }

    @Test
    void aRateCanBePerMinute() {
        TimelinePanel panel = new TimelinePanel(
                "id",
                "title",
                "caption",
                Chart.Axis.linear("messages", "1/min"),
                60,
                List.of("inv"),
                SECOND,
                new double[][] {{1}});

        assertArrayEquals(new double[] {60}, chart(panel).values()[0]);
    }

    @Test
    void aTimelineWithoutAmountsIsEmpty() {
        assertTrue(panel(SECOND, 0, 0).isEmpty());
        assertFalse(panel(SECOND, 0, 1).isEmpty());
    }

    @Test
    void aReplicationThatHasEndedSaysNothingButOneThatIsSilentDoes() {
        TimelinePanel longer = observed(0, 20, 40, 60);

        assertArrayEquals(
                new double[] {4, 6}, chart(observed(0, 10, 40), longer).values()[0]);
        assertArrayEquals(
                new double[] {4, 3}, chart(observed(0, 20, 40), longer).values()[0]);
    }

    @Test
    void bucketsAtTheEndsHaveTheRateOfThePartThatWasObserved() {
        assertArrayEquals(
                new double[] {Double.NaN, 2, 2, 2},
                chart(observed(14, 37, 0, 12, 20, 14)).values()[0]);
    }

    @Test
    void aSliverAtEitherEndGoesWithItsNeighbour() {
        assertArrayEquals(
                new double[] {Double.NaN, 3, 5},
                chart(observed(9, 31, 13, 20, 20, 35)).values()[0]);
    }

    @Test
    void noAmountIsLostWhereverObservingBeginsAndEnds() {
        for (int from = 0; from < 40; from++) {
            for (int until = from + 1; until < 40; until++) {
                double[] amounts = new double[until / 10 + 1];
                for (int second = from; second < until; second++) {
                    amounts[second / 10] += 3;
                }
                List<Double> rates = new ArrayList<>();
                observed(from, until, amounts).points((series, x, xUnit, y, yUnit) -> rates.add(y));

                assertEquals(Set.of(3.0), Set.copyOf(rates), from + " to " + until);
            }
        }
    }

    @Test
    void silenceAfterALongWarmUpTakesNoRoom() {
        long year = 365 * 86_400 * SECOND;
        TimelinePanel silent = observedIn(1_000_000, year, 2 * year, 0);
        List<Double> rates = new ArrayList<>();

        silent.points((series, x, xUnit, y, yUnit) -> rates.add(y));

        assertEquals(List.of(), rates);
        assertEquals(0, chart(silent).at().length);
    }

    @Test
    void seriesAreMatchedByName() {
        Chart.StackedAreas chart = chart(named(List.of("inv"), 2), named(List.of("block", "inv"), 10, 4));

        assertEquals(List.of("inv", "block"), chart.series());
        assertArrayEquals(new double[][] {{3}, {5}}, chart.values());
    }

    private static TimelinePanel named(List<String> series, double... amounts) {
        double[][] rows =
                Arrays.stream(amounts).mapToObj(amount -> new double[] {amount}).toArray(double[][]::new);
        return new TimelinePanel(
                "id", "title", "caption", Chart.Axis.linear("messages", "1/s"), 1, series, SECOND, rows);
    }

    /** In buckets of ten seconds. */
    private static TimelinePanel observed(long fromSeconds, long untilSeconds, double... amounts) {
        return observedIn(10 * SECOND, fromSeconds * SECOND, untilSeconds * SECOND, amounts);
    }

    private static TimelinePanel observedIn(long width, long from, long until, double... amounts) {
        Chart.Axis y = Chart.Axis.linear("messages", "1/s");
        return new TimelinePanel(
                "id", "title", "caption", y, 1, List.of("inv"), width, new double[][] {amounts}, from, until);
    }

    private static Chart.StackedAreas chart(TimelinePanel... panels) {
        return (Chart.StackedAreas) panels[0].chart(List.of(panels), 0.95);
    }

    private static TimelinePanel panel(long width, double... amounts) {
        return new TimelinePanel(
                "id",
                "title",
                "caption",
                Chart.Axis.linear("messages", "1/s"),
                1,
                List.of("inv"),
                width,
                new double[][] {amounts});
    }
}
