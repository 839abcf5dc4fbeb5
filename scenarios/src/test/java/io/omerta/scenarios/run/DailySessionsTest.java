package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** Forty nodes that live through twelve days, message by message and day by day. */
class DailySessionsTest {
    private static final String TWELVE_DAYS =
            """
            schema_version: 1
            name: twelve-days
            replications: 1
            network: {preset: omerta, nodes: 40, loss: off}
            workload:
              type: sessions
              knowledge: current
              balance: 100 cr
              roles: {providers: {count: 4}, acquaintances: 30}
              per_day: 0.2
              days: 12
              daily_model: true
              session_duration: 4 h
              hourly_rate: 2 cr
              amount: 10 cr
              check_one_in: 50
              parameters: {MONITORING_CHECK_INTERVAL: 4 h, LIVENESS_CHECK_INTERVAL: 1 d, K_PAYMENT_PPM: 100000}
            """;

    private final Map<String, Double> seen = Runs.metricsOfHeld(TWELVE_DAYS);

    private double of(String metric) {
        return seen.getOrDefault(metric, Double.NaN);
    }

    @Test
    void bothModelsComeToTheSame() {
        assertTrue(of("sessions.begun") > 50, seen::toString);
        assertEquals(of("sessions.begun"), of("sessions.settled"));
        assertEquals(of("sessions.begun") * 8, of("money.paid") + of("money.burnt"), 0.01 * of("money.burnt"));
        assertTrue(of("money.paid") > 0.2 * of("money.burnt"), seen::toString);
        assertEquals(1, of("bridge.paid"), 0.05);
        assertEquals(1, of("bridge.burnt"), 0.05);
        assertEquals(1, of("bridge.supply"), 0.01);
        assertEquals(1, of("bridge.trust"), 0.05);
    }
}
