package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.Test;

class LongLivesTest {
    /** Each session leaves over a mebibyte in its provider's journal, so peers go on from compacted ones. */
    @Test
    void peersThatRestartFromCompactedJournalsAgreeOnWhatWasPaid() {
        Map<String, Double> metrics = Runs.metricsOfHeld(
                """
                schema_version: 3
                name: long-lives
                replications: 1
                duration: 30 h
                network: {preset: omerta, nodes: 7, loss: off, overlay: {type: complete}}
                workload:
                  type: sessions
                  balance: 10 cr
                  hourly_rate: 1 cr
                  session_duration: 4 h
                  metered: {lock_duration: 5 h}
                  locks:
                    - {at: 5 min, consumer: node_0, provider: node_1, amount: 5 cr}
                    - {at: 9 h, consumer: node_1, provider: node_0, amount: 13 cr}
                    - {at: 18 h, consumer: node_0, provider: node_1, amount: 9 cr}
                faults:
                  - {type: crash, at: 8 h, duration: 1 min, nodes: [node_0, node_1]}
                  - {type: crash, at: 17 h, duration: 1 min, nodes: [node_0, node_1]}
                """);

        // The second and the third lock are covered only by what the one before has paid.
        assertEquals(3, metrics.get("sessions.served"), metrics::toString);
        assertEquals(100, metrics.get("books.confirmed"), metrics::toString);
        assertEquals(0, metrics.get("books.unpaid"), metrics::toString);
    }
}
