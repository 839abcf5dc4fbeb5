package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The same seeds with and without batches. */
class BusyNetworkIT {
    private static final String BUSY = """
            schema_version: 3
            name: busy
            duration: 35 min
            network: {preset: omerta, nodes: NODES, loss: off, overlay: {type: random-regular, degree: 4}}
            workload:
              type: sessions
              balance: 100 cr
              hourly_rate: 10 cr
              ledger: {steward: node_3, witnesses: [node_4, node_5, node_6], admitted: [node_0]}
            """;

    private static Map<String, Double> metrics(boolean batches, int nodes, int replications, String workload) {
        return Runs.metricsOfHeld(BUSY.replace("NODES", "" + nodes) + workload.indent(2) + "rules: {batch_members: "
                + (batches ? 20 : 200) + "}\nreplications: " + replications);
    }

    @Test
    void batchesSaveMessagesAndPaymentsBecomeFirmAsSoon() {
        String rentals = "sessions: 40\ninterval: 20 s\namount: 30 cr\nsession_duration: 30 s";
        Map<String, Double> batched = metrics(true, 80, 1, rentals);
        Map<String, Double> single = metrics(false, 80, 1, rentals);

        assertEquals(40, batched.get("sessions.completed"));
        double ratio = batched.get("statements.messages") / single.get("statements.messages");
        assertTrue(ratio < 0.8, ratio + " of the messages");
        assertEquals(single.get("books.time_to_firm"), batched.get("books.time_to_firm"), 2);
    }

    /** The first two rentals make the network busy, and begin the witnesses' pause. */
    @ParameterizedTest
    @ValueSource(strings = {"forking-consumer", "two-headed-consumer", "twice-locking-consumer"})
    void aDoubleSpendCostsProvidersNoMore(String behaviour) {
        String attack = """
                session_duration: 5 min
                locks:
                  - {at: 110 s, consumer: node_10, provider: node_11, amount: 20 cr}
                  - {at: 115 s, consumer: node_12, provider: node_13, amount: 20 cr}
                  - {at: 120 s, consumer: node_0, provider: node_1, amount: 80 cr}
                  - {at: 120 s, consumer: node_0, provider: node_2, amount: 80 cr}
                faulty: [{nodes: [node_0], behaviour: BEHAVIOUR}]
                """.replace("BEHAVIOUR", behaviour);
        Map<String, Double> batched = metrics(true, 24, 12, attack);
        Map<String, Double> single = metrics(false, 24, 12, attack);

        assertTrue(batched.get("books.contested_slots") > 0 && single.get("books.contested_slots") > 0);
        // Messages take other times, which may add a second of the VM.
        double moreSeconds = (batched.get("books.attacker_gain") - single.get("books.attacker_gain")) * 3_600 / 10;
        assertTrue(moreSeconds <= 1, moreSeconds + " s more");
    }
}
