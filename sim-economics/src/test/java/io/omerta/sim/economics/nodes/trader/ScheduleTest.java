package io.omerta.sim.economics.nodes.trader;

import static io.omerta.sim.economics.nodes.api.Strategy.Setting.PRICE_PERCENT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.sim.economics.nodes.api.Strategy;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScheduleTest {
    private static Schedule.Phase price(int day, int percent) {
        return new Schedule.Phase(day, Strategy.HONEST.with(PRICE_PERCENT, percent));
    }

    @Test
    void theLatestStrategyHoldsWhateverTheOrderOfTheList() {
        Schedule schedule = new Schedule(List.of(price(20, 3), price(5, 100), price(10, 1), price(10, 2)));

        assertEquals(
                List.of(100, 100, 2, 2, 3),
                Stream.of(0, 9, 10, 19, 20)
                        .map(day -> schedule.on(day).get(PRICE_PERCENT))
                        .toList());
        assertEquals(10, schedule.firstDeviation());
    }
}
