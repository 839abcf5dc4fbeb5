package io.omerta.scenarios.economy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.Runs;
import io.omerta.scenarios.run.warning.UnusedSettings;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Members of a protocol v3 economy behave as live nodes do, without being asked to. */
class MembersAwayTest {
    private static Scenario scenario(String... settings) {
        return ScenarioLoader.loadText(
                "away.yaml",
                """
                schema_version: 3
                replications: 2
                economy:
                  type: nodes
                  days: 365
                  groups: [{name: members, count: 30, buys: {per_day: 0.1, hours: 20}, sells: {price: 1 cr, available: 0.6}}]
                """,
                Path.of(""),
                List.of(settings));
    }

    /** Five jobs in six span a midnight, after which both must be online again: 1/6 + 5/6 * 0.6 * 0.6. It is 67 % if only the provider must. */
    @Test
    void aJobNeedsItsConsumerOnlineToo() {
        double served = Runs.run(scenario()).result().metrics().stream()
                .filter(metric -> metric.name().equals("trade.served"))
                .findFirst()
                .orElseThrow()
                .estimate()
                .value();

        assertEquals(46.7, served, 4);
    }

    @Test
    void askingForThatChangesNothingAndIsPointedOut() {
        assertEquals(List.of(), UnusedSettings.of(scenario("economy.details=[attackers-everywhere]")));
        assertTrue(UnusedSettings.of(scenario("economy.details=[away-consumers]"))
                .toString()
                .contains("away-consumers has no effect"));
    }
}
