package io.omerta.scenarios.economy;

import static io.omerta.scenarios.economy.Economies.once;
import static io.omerta.scenarios.economy.Economies.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.study.ReplicationFindings;
import org.junit.jupiter.api.Test;

class DataCentresTest {
    /** One job of 10 hours at 1 cr. The consumer is left with less than a lot, and buys one on the next day. */
    private static final String ONE_JOB = """
            schema_version: 3
            replications: 1
            economy:
              type: nodes
              days: 10
              supply: {type: grant, grant: 16 cr}
              exchange: {price: 0.05, lot: 8 cr}
              jobs: [{at: 1 h, consumer: 0, hours: 10}]
              groups:
                - {name: consumers, count: 1, buys: {per_day: 0.000001}}
                - name: centres
                  count: 1
                  sells: {machines: 2, data_centre: {running: 0.02, capital: 0.001}}
                  decides: {type: node, pricing: fixed}
            """;

    @Test
    void theBooksOfOneJobAddUp() {
        ReplicationFindings books = once(ONE_JOB, "economy.home_capital=1", "economy.energy_price=9");

        assertEquals(8 * 0.05, value(books, "centre.revenue.centres"), 1e-9);
        assertEquals(10 * 0.02 + 480 * 0.001, value(books, "centre.costs.centres"), 1e-9);
        assertEquals(0.4 - 0.68, value(books, "centre.profit.centres"), 1e-9);
        assertEquals(100.0 * 10 / 480, value(books, "centre.utilisation.centres"), 1e-9);
        assertEquals(16 + 10 - 8.001, value(books, "centre.unsold.centres"), 1e-9);
    }

    @Test
    void dearerEnergyRaisesOnlyItsRunningCosts() {
        ReplicationFindings books = once(ONE_JOB, "economy.shocks=[{at: 0 d, energy_price: 3}]");

        assertEquals(10 * 0.06 + 480 * 0.001, value(books, "centre.costs.centres"), 1e-9);
    }

    @Test
    void itSellsMoreThanALotADayAndGetsWhatConsumersPay() {
        ReplicationFindings books = once(
                ONE_JOB, "G0.count=10", "G0.buys={per_day: 1, hours: 4}", "G1.sells.machines=10", "economy.days=30");

        assertEquals(value(books, "exchange.volume"), value(books, "centre.revenue.centres"), 1e-9);
        assertTrue(value(books, "exchange.volume") > 2 * 30 * 8 * 0.05);
    }
}
