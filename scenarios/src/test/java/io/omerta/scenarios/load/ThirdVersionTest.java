package io.omerta.scenarios.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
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
    private static final String SESSIONS = """
            schema_version: 3
            duration: 1 h
            network: {preset: omerta, nodes: 20}
            workload: {type: sessions, sessions: 1}
            """;

    private static SessionsSpec sessions(Scenario scenario) {
        return (SessionsSpec) scenario.mesh().workload();
    }

    @ParameterizedTest
    @CsvSource({"1", "2"})
    void anEarlierVersionOfTheFileIsReadAsThePresentOne(int version) {
        Scenario earlier = Examples.load(SESSIONS.replace("version: 3", "version: " + version));
        assertEquals(Examples.load(SESSIONS).resolvedYaml(), earlier.resolvedYaml());
        assertEquals(LedgerSpec.USUAL, sessions(earlier).ledger());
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
                        RuleSet.STANDARD.with(ProtocolRule.MEMBER_TRUST, 5 * 3_600_000),
                        List.of(Rule.TOP_UP),
                        List.of(new LedgerSpec.Backup(new NodeSelector.All(), VirtualTime.MINUTE))),
                sessions(scenario).ledger());
        assertEquals(sessions(scenario), sessions(Examples.load(scenario.resolvedYaml())));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    metered.with_witnesses=all         | unknown key "with_witnesses"                       | it was removed
                    metered.witnesses_known_for=1 h    | unknown key "witnesses_known_for"                  | it was removed
                    metered.companions=0               | unknown key "companions"                           | it was removed
                    metered.from=10 min                | unknown key "from"                                 | it was removed
                    metered.gossip=legacy              | unknown key "gossip"                               | it was removed
                    metered.without=[allowance, hour]  | unknown value "hour"                               | it was removed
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
