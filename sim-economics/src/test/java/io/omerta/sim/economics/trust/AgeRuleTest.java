package io.omerta.sim.economics.trust;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AgeRuleTest {
    /** Day d adds 1 - exp(-d / tau) of the rate. */
    @ParameterizedTest
    @ValueSource(doubles = {30, 1e4, 1e9, 1e12, 1e300})
    void ageAddsTheSumOfItsDaysHoweverSlowlyTheyGrow(double tau) {
        TrustParameters parameters =
                new TrustParameters(1, tau, 90, 0.1, 365, 0.7, 0.5, 90, 0.1, 0.5, 100, 0.5, 0.001, 100);
        double sum = 0;
        for (int day = 0; day < 1_000; day++) {
            sum -= StrictMath.expm1(-day / tau);
        }

        assertEquals(sum, AgeRule.ADDS.added(parameters, 1_000, true), 1e-8);
    }
}
