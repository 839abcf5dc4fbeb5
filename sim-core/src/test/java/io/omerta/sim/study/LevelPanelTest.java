package io.omerta.sim.study;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.record.Chart;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LevelPanelTest {
    private static final long SECOND = 1_000_000_000;
    private static final LevelPanel.Subject NODES =
            new LevelPanel.Subject("up", "Nodes", "", Chart.Axis.linear("nodes", ""), 0, 10);

    private static Chart.Lines chart(Panel... panels) {
        return (Chart.Lines) panels[0].chart(List.of(panels), 0.95);
    }

    @Test
    void aLevelIsTheMeanOverEachSliceOfTime() {
        LevelTimeline up = new LevelTimeline(10);
        up.set(60 * SECOND, 4);
        up.add(90 * SECOND, 6);

        Chart.Lines chart = chart(up.panel(NODES, 120 * SECOND));

        double[] y = chart.series().get(0).y();
        double[] x = chart.series().get(0).x();
        assertEquals(Chart.VIRTUAL_TIME, chart.x().label());
        for (int i = 0; i < y.length; i++) {
            boolean within = x[i] > 1.01 && x[i] < 1.49;
            boolean outside = x[i] < 0.99 || x[i] > 1.51;
            assertTrue(within ? y[i] == 4 : !outside || y[i] == 10, x[i] + " min: " + y[i]);
        }
    }

    @Test
    void theMeanOverAllTimeIsKeptHoweverLongTheRun() {
        LevelTimeline up = new LevelTimeline(0);
        for (int day = 0; day < 1_000; day++) {
            up.set(day * 86_400 * SECOND, day % 2 == 0 ? 3 : 1);
        }
        LevelPanel panel = (LevelPanel) up.panel(NODES, 1_000 * 86_400 * SECOND);

        double sum = 0;
        for (double each : panel.integral()) {
            sum += each;
        }
        assertEquals(2.0, sum / panel.endNanos(), 1e-9);
    }

    @Test
    void aReplicationThatHasEndedSaysNothingFromThenOn() {
        LevelTimeline early = new LevelTimeline(10);
        early.set(SECOND, 2);
        LevelTimeline late = new LevelTimeline(10);
        late.set(SECOND, 6);

        double[] y = chart(early.panel(NODES, 2 * SECOND), late.panel(NODES, 200 * SECOND))
                .series()
                .get(0)
                .y();

        assertEquals(6, y[y.length - 1]);
        assertArrayEquals(
                y,
                chart(late.panel(NODES, 200 * SECOND), early.panel(NODES, 2 * SECOND))
                        .series()
                        .get(0)
                        .y());
    }

    @Test
    void aSliverAtTheEndGoesWithItsNeighbour() {
        LevelPanel dropsAtTheEnd = new LevelPanel(NODES, true, 8, 18, new double[] {80, 80, 0}, 0);

        assertArrayEquals(
                new double[] {10, 8}, chart(dropsAtTheEnd).series().get(0).y());
    }

    @Test
    void aLongRestAtTheEndLeavesWhatHappenedBeforeInDetail() {
        LevelTimeline busy = new LevelTimeline(0);
        busy.set(10 * SECOND, 8);
        busy.set(100 * SECOND, 2);
        LevelTimeline brief = new LevelTimeline(0);
        brief.set(SECOND, 4);

        Chart.Lines chart = chart(busy.panel(NODES, 86_400 * SECOND), brief.panel(NODES, 43_200 * SECOND));

        assertEquals("h", chart.x().unit());
        Chart.Series line = chart.series().get(0);
        assertEquals(24, line.x()[line.x().length - 1], 0.2);
        assertTrue(line.x().length <= 2 * LevelTimeline.SLICES);
        Map.of(5, 2.0, 12, 6.0, 98, 6.0, 102, 3.0, 40_000, 3.0, 50_000, 2.0).forEach((second, mean) -> {
            int next = -1 - Arrays.binarySearch(line.x(), second / 3_600.0);
            assertEquals(mean, line.y()[next], 1e-9, "at " + second + " s");
        });
    }

    @Test
    void whatNeverMovesHasNoChart() {
        LevelTimeline still = new LevelTimeline(10);
        still.set(SECOND, 10);
        assertTrue(still.panel(NODES, 2 * SECOND).isEmpty());

        LevelTimeline moving = new LevelTimeline(10);
        moving.set(SECOND, 9);
        assertFalse(moving.panel(NODES, 2 * SECOND).isEmpty());
    }
}
