package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** With given knowledge, a chain that is too long for a message is as good as a short one. */
class LongChainsTest {
    private static final String TWELVE_NODES =
            """
            schema_version: 1
            name: long-chains
            replications: 1
            network: {preset: omerta, nodes: 12, loss: off}
            workload:
              type: sessions
              knowledge: given
              balance: 10000 cr
            """;

    private static Map<String, Double> metrics(String workload) {
        return Runs.metricsOfHeld(TWELVE_NODES + workload.indent(2));
    }

    @Test
    void consumersWhoseChainsHaveGrownAreNotRefused() {
        Map<String, Double> seen = metrics("sessions: 260\ninterval: 1 min");
        assertEquals(0, seen.get("sessions.refused"));
        assertTrue(seen.getOrDefault("sessions.settled", 0.0) >= 250, seen::toString);
    }

    @Test
    void aProviderThatBeginsWithALongChainCanBeRentedFrom() {
        Map<String, Double> seen = metrics(
                """
                locks: [{at: 1 s, consumer: node_0, provider: node_1, amount: 10 cr}]
                faulty: [{nodes: [node_1], invented_sessions: 400}]
                """);
        assertEquals(1, seen.get("sessions.settled"));
    }
}
