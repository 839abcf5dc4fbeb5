package io.omerta.reports.chart;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.omerta.sim.record.Chart;
import java.util.List;
import org.junit.jupiter.api.Test;

class IdleLayersTest {
    @Test
    void layersThatAreAlwaysZeroAreNotDrawn() {
        Chart.StackedAreas drawn = IdleLayers.leftOut(stack(new double[][] {{0, 0}, {0, 3}, {Double.NaN, 0}}));

        assertEquals(List.of("b", "c"), drawn.series());
        assertArrayEquals(new double[] {0, 3}, drawn.values()[0]);
    }

    @Test
    void aTimeInWhichNothingWasObservedKeepsNoLayer() {
        double[][] afterWarmUp = {{Double.NaN, 0}, {Double.NaN, 3}, {Double.NaN, 0}};

        assertEquals(List.of("b"), IdleLayers.leftOut(stack(afterWarmUp)).series());
    }

    @Test
    void aStackInWhichNothingEverHappensKeepsItsNames() {
        Chart.StackedAreas idle = stack(new double[][] {{0, 0}, {0, 0}, {0, 0}});

        assertSame(idle, IdleLayers.leftOut(idle));
    }

    private static Chart.StackedAreas stack(double[][] values) {
        Chart.Axis time = Chart.Axis.linear(Chart.VIRTUAL_TIME, "s");
        Chart.Axis count = Chart.Axis.linear("messages", "");
        return new Chart.StackedAreas(
                "traffic", "Traffic", "", time, count, List.of("a", "b", "c"), new double[] {1, 2}, values);
    }
}
