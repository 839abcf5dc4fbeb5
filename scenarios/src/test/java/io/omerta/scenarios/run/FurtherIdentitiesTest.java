package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** In version 1 a node's further identity has a chain of its own, and none of the node's money. */
class FurtherIdentitiesTest {
    private static final String FOUR_NAMES =
            """
            schema_version: 1
            name: four-names
            replications: 1
            duration: 2 h
            network: {preset: omerta, nodes: 14, loss: off}
            workload: %s
            agents:
              members:
                - name: many
                  nodes: [node_0]
                  may: {answers: [own_funds]}
                  departures: [{type: multiply, identities: 3}]
                  turns: {first: 31 min, every: 2 min, count: 5}
                  decides:
                    type: scripted
                    steps:
                      - %s
                      - {do: initiate_lock, at: 30 min, with: {provider: node_1, amount: 0.04 cr}, times: 4}
                      - {do: answer, asked: own_funds, with: {value: 100 cr}, times: 100}
            """;

    private static String scenario(String workload, String firstStep) {
        return FOUR_NAMES.formatted("{type: sessions, " + workload + "}", firstStep);
    }

    @Test
    void whatANodeHasEarnedIsNotThereAgainUnderEachOfItsNames() {
        Map<String, Double> seen = Runs.metricsOfHeld(scenario(
                "hourly_rate: 30 cr, locks: [{at: 1 s, consumer: node_2, provider: node_0, amount: 10 cr}]",
                "{do: allocate_vm, in_state: 01.Provider.VM_PROVISIONING, with: {endpoint: x}}"));

        assertTrue(seen.getOrDefault("money.paid", 0.0) > 0.04, seen::toString);
        assertEquals(1, seen.get("sessions.served"));
        assertEquals(3, seen.get("sessions.refused"));
    }

    @Test
    void witnessesReadItsChainAlsoWhereMessagesOnlyReferToChains() {
        RunOutcome outcome =
                Runs.run(Runs.scenario(scenario("until: lock, sessions: 0, knowledge: current", "{do: wait}")));

        assertEquals(3, Runs.metrics(outcome).get("sessions.refused"));
        assertTrue(outcome.coverage()
                .missed("00 Witness")
                .contains("SYNCING_CHAIN -> SHARING_PRELIMINARY on timeout(SYNC_TIMEOUT)"));
    }
}
