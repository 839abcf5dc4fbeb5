package io.omerta.scenarios.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.v3.ledger.Rule;
import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.workload.LedgerSpec;
import io.omerta.sim.network.workload.SessionsSpec;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Loading scenarios of {@code schema_version: 3}. */
final class ThirdVersionTest {
    private static final String SESSIONS =
            """
            schema_version: 3
            duration: 1 h
            network: {preset: omerta, nodes: 20}
            workload: {type: sessions, sessions: 1}
            """;

    private static SessionsSpec sessions(Scenario scenario) {
        return (SessionsSpec) scenario.mesh().workload();
    }

    @Test
    void sessionsRunTheProtocolOfTheSchemaVersionUnlessTheWorkloadNamesAnother() {
        assertEquals(3, sessions(Examples.load(SESSIONS)).version());
        assertEquals(LedgerSpec.USUAL, sessions(Examples.load(SESSIONS)).ledger());
        assertNull(sessions(Examples.load(SESSIONS, "workload.version=2")).ledger());
        assertEquals(
                3,
                sessions(Examples.load(SESSIONS.replace("version: 3", "version: 2"), "workload.version=3"))
                        .version());
    }

    @Test
    void keysNameTheStewardTheWitnessesAndWhoIsAdmitted() {
        Scenario scenario = Examples.load(
                SESSIONS,
                "workload.ledger={steward: node_4, witnesses: [node_5], admitted: {count: 2}, member_trust: 5 h,"
                        + " backups: [{nodes: all, at: 1 min}], without: [top-up]}");
        assertEquals(
                new LedgerSpec(
                        "node_4",
                        new NodeSelector.Ids(List.of("node_5")),
                        new NodeSelector.Count(2),
                        5 * VirtualTime.HOUR,
                        List.of(Rule.TOP_UP),
                        List.of(new LedgerSpec.Backup(new NodeSelector.All(), VirtualTime.MINUTE))),
                sessions(scenario).ledger());
        assertEquals(sessions(scenario), sessions(Examples.load(scenario.resolvedYaml())));
    }

    @Test
    void aResolvedScenarioOfVersion2HasNoKeyOfVersion3() {
        assertFalse(Examples.load(SESSIONS.replace("version: 3", "version: 2"))
                .resolvedYaml()
                .contains("ledger"));
    }

    @Test
    void otherWorkloadsAreTheSameInVersion3() {
        String third = Examples.GOSSIP.replace("schema_version: 1", "schema_version: 3");
        assertEquals(3, Examples.load(third).schemaVersion());
        assertEquals(
                Examples.load(Examples.GOSSIP).mesh().workload(),
                Examples.load(third).mesh().workload());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    metered.with_witnesses=all         | metered.with_witnesses has no meaning in protocol v3 | workload.ledger.witnesses
                    metered.witnesses_known_for=1 h    | metered.witnesses_known_for has no meaning           | member list
                    metered.companions=0               | metered.companions has no meaning                    | no jury
                    metered.from=10 min                | metered.from has no meaning                          | use version 2
                    metered.gossip=legacy              | metered.gossip legacy has no meaning                 | no chains
                    metered.without=[allowance, hour]  | metered.without hour has no meaning                  | workload.ledger.without
                    ledger.witnesses=all               | at most 15 witnesses                                 | {count: 6}
                    ledger.witnesses=[node_0..node_15] | at most 15 witnesses                                 | {count: 6}
                    faulty=[{nodes: all}]              | none is the steward                                  | workload.ledger.steward
                    faulty=[{nodes: {count: 20}}]      | none is the steward                                  | workload.ledger.steward
                    ledger.steward=node_20             | node_20                                              | node_2
                    """)
    void aKeyThatCannotApplyIsNamedWithTheNextStep(String change, String problem, String hint) {
        String message = Examples.messageOf(SESSIONS, "workload." + change);
        assertTrue(message.contains(problem) && message.contains(hint), message);
    }
}
