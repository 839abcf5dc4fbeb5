package io.omerta.scenarios.economy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The comparisons that qualify the paper's headline, in small copies of its own scenarios. */
class PaperClaimsTest {
    private static final String SERVED = "trade.served_last_year";

    private static Scenario load(String name, String... overrides) {
        return ScenarioLoader.load(Economies.SHIPPED.resolve("v3/" + name + ".yaml"), List.of(overrides));
    }

    private static double value(Scenario scenario, String variant, String metric) {
        return Economies.value(Economies.run(scenario.variant(variant)).get(0), metric);
    }

    private static void assertWellAbove(double higher, double lower) {
        assertTrue(higher > lower + 10, higher + " against " + lower);
    }

    private static Scenario growth() {
        return load(
                "growth",
                "replications=1",
                "economy.supply.grant=80 cr",
                "economy.days=900",
                "economy.groups[0].grows_to=54",
                "economy.groups[1].grows_to=6");
    }

    @Test
    void fixedPricesIssueTheSameMoneyAndServeLess() {
        Scenario growth = growth();

        assertEquals(value(growth, "rules", "money.issued"), value(growth, "fixed-prices", "money.issued"));
        assertWellAbove(value(growth, "rules", SERVED), value(growth, "fixed-prices", SERVED));
    }

    @Test
    void fittedHoursLagBehindJobsAndRiseWithTheGrant() {
        Scenario grant = load(
                "grant",
                "replications=1",
                "economy.days=900",
                "economy.groups[0].count=40",
                "economy.groups[0].grows_to=40");
        double hours = value(grant, "hours-80", "trade.served_hours");
        assertWellAbove(value(grant, "hours-80", "trade.served"), hours);
        assertWellAbove(value(grant, "hours-640", "trade.served_hours"), hours);
    }

    @Test
    void failingProvidersThatConnectToEverybodyStopTradeOnlyWithoutCaution() {
        String[] small = {
            "replications=1",
            "economy.days=1150",
            "economy.neighbours=16",
            "economy.groups[0].count=60",
            "economy.groups[0].grows_to=60",
            "economy.groups[1].count=7",
            "economy.groups[0].decides.order=incautious"
        };
        double incautious = value(load("failing", small), "rules", SERVED);
        small[6] = "economy.groups[0].decides.order=ranked";
        assertWellAbove(value(load("failing", small), "rules", SERVED), incautious);
    }
}
