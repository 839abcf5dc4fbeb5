package io.omerta.sim.economics.trust;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IsolationRoundingTest {
    /** Identity 0 is the market, 1 and 2 form a ring, and 3 is a customer. */
    @ParameterizedTest
    @CsvSource({"0.9e-12, false", "1.1e-12, true"})
    void tradeOutsideARingCountsFromATrillionthOfTheTradeWithin(double share, boolean earnsTrust) {
        TrustRecord record = new TrustRecord(TrustParameters.PUBLISHED);
        for (int i = 0; i < 4; i++) {
            record.join();
        }
        record.trade(new Trade(3, 0, 1, 1, 1));
        record.trade(new Trade(1, 2, 0.5, 1, 1));
        record.trade(new Trade(2, 1, 0.5, 1, 1));
        record.trade(new Trade(3, 1, share, 1, 1));

        assertEquals(earnsTrust, new IsolationRatio(0.9, true).weights(record)[1] > 0);
    }
}
