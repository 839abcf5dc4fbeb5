package io.omerta.sim.economics.market.posted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.economics.market.ReferencePrice;
import io.omerta.sim.random.RandomStreams;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import org.junit.jupiter.api.Test;

class LowestBidTest {
    private static final int HOURS = 50;
    private static final double VOLATILITY = 1;

    /** The provider breaks every promise after one step. It accepts no less than 0.5 $/h, so only high prices lead to a job. */
    @Test
    void aConsumerThatExpectsAHugeLossStillBidsThreeTenthsOfThePrice() {
        PromiseMarket market = new PromiseMarket(
                new double[] {0},
                List.of(new PromiseMarket.Consumer(1000, 0)),
                true,
                VOLATILITY,
                10,
                new RandomStreams(4));
        market.beginRound();
        for (int hour = 0; hour < HOURS; hour++) {
            market.hour();
        }

        ReferencePrice price = new ReferencePrice(
                new ReferencePrice.Law(1, 1, VOLATILITY, 0.1), new RandomStreams(4).stream("market.reference"));
        DoubleSummaryStatistics rates = new DoubleSummaryStatistics();
        // A job that begins in the last step is not yet paid.
        for (int step = 1; step < 10 * HOURS; step++) {
            price.advance(PromiseMarket.STEP_HOURS);
            double bid = (rates.getCount() == 0 ? 1 : 0.3) * price.dollarsPerHour();
            if (bid >= 0.5) {
                rates.accept(bid);
            }
        }
        assertTrue(rates.getCount() > 10, rates::toString);
        assertEquals(rates.getAverage(), market.rate(0, 1), 1e-9);
    }
}
