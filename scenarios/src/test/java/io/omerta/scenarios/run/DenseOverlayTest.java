package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** Live nodes have 64 neighbours or more, where most scenarios have six. */
class DenseOverlayTest {
    private static final String FORK =
            """
            schema_version: 1
            name: dense
            replications: 2
            duration: 130 s
            network: {preset: omerta, nodes: 64, overlay: {type: complete}}
            workload:
              type: sessions
              knowledge: gossip
              delivery: repeated
              balance: 100 cr
              roles:
                consumers: [node_0]
                providers: [node_1, node_2]
                witnesses: [node_3, node_4, node_5, node_6, node_7, node_8, node_9, node_10, node_11, node_12, node_13, node_14]
                communities:
                  - [node_1, node_3, node_4, node_5, node_6, node_7, node_8]
                  - [node_2, node_9, node_10, node_11, node_12, node_13, node_14]
              parameters: {CANDIDATE_FLOOR: 6}
              locks:
                - {at: 5 s, consumer: node_0, provider: node_1, amount: 80 cr}
                - {at: 5 s, consumer: node_0, provider: node_2, amount: 80 cr}
              faulty: [{nodes: [node_0], behaviour: forking-consumer}]
            """;

    @Test
    void aProofIsPushedToAllBeforeAnybodyHasCompared() {
        Map<String, Double> metrics = Runs.metrics(Runs.run(Runs.scenario(FORK)));

        assertEquals(1, metrics.get("proofs.informed"));
        assertTrue(metrics.get("proofs.spread") < 50, metrics.get("proofs.spread") + " s");
    }
}
