package io.omerta.cli.comparison;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.config.NodeConfig;
import io.omerta.node.devnet.Devnet;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComparedScenarioTest {
    private static final String ONE_RENTAL = """
            schema_version: 3
            duration: 15 s
            network: {preset: omerta, nodes: 3, loss: off}
            workload:
              type: sessions
              balance: 100 cr
              hourly_rate: 36 cr
              session_duration: 6 s
              locks: [{at: 2 s, consumer: node_1, provider: node_2, amount: 5 cr}]
            """;

    @TempDir
    Path temporary;

    private Path file(String text) throws IOException {
        return Files.writeString(temporary.resolve("scenario.yaml"), text);
    }

    @Test
    void whatOnlySimulatedNodesHaveIsNamed() throws IOException {
        assertEquals(List.of(), ComparedScenario.load(file(ONE_RENTAL)).onlySimulated());
        assertEquals(
                List.of("workload.openings_give_way"),
                ComparedScenario.load(file(ONE_RENTAL + "  openings_give_way: false\n"))
                        .onlySimulated());
        assertEquals(
                List.of("workload.metered.laptops", "workload.metered.machines"),
                ComparedScenario.load(file(ONE_RENTAL + "  metered: {laptops: {count: 1}, machines: {boot: 1 s}}\n"))
                        .onlySimulated());
    }

    @Test
    void rulesThatTheComparedLiveNodesLackAreNamed() throws IOException {
        assertEquals(
                List.of("rules.fee"),
                ComparedScenario.load(
                                file(ONE_RENTAL), "rules={fee: 0 cr, grace: 7 d, ahead_max: 30 s, seal_pause: 1 h}")
                        .onlySimulated());
    }

    @Test
    void theLiveNodesHaveTheRulesThatOwnersCanSet() throws IOException {
        ComparedScenario compared = ComparedScenario.load(
                file(ONE_RENTAL), "rules={seal_pause: 1 h, allowance_share: 5 %, member_trust: 2 h}");
        try (Devnet devnet = compared.found(temporary, compared.founding(compared.simulated(0)))) {
            RuleSet rules = NodeConfig.read(devnet.folders().getLast().config()).rules();

            assertEquals("1 h", rules.text(ProtocolRule.SEAL_PAUSE));
            assertEquals("0.05", rules.text(ProtocolRule.ALLOWANCE_SHARE));
        }
    }

    @Test
    void changesAreMadeBeforeTheScenarioIsJudged() throws IOException {
        assertEquals(
                List.of("workload.openings_give_way"),
                ComparedScenario.load(file(ONE_RENTAL), "workload.openings_give_way=false")
                        .onlySimulated());
        assertThrows(InvalidInputException.class, () -> ComparedScenario.load(file(ONE_RENTAL), "network.nodes=17"));
    }

    /** Compares a changed run of the simulator, in the place of live nodes, with the unchanged one. */
    private SessionComparison against(String... changes) throws IOException {
        SimulatedSessions simulated = ComparedScenario.load(file(ONE_RENTAL)).simulated(0);
        SimulatedSessions other =
                ComparedScenario.load(file(ONE_RENTAL), changes).simulated(0);
        return SessionComparison.of(
                List.of(simulated, ComparedScenario.load(file(ONE_RENTAL)).simulated(1)),
                other.tally(),
                other.ledgers(),
                36_000_000);
    }

    @Test
    void aRunIsTheSameAsItself() throws IOException {
        assertTrue(against().isSame());
    }

    @Test
    void anotherPriceIsADifferenceAlthoughAllStateMachinesEndAlike() throws IOException {
        SessionComparison comparison = against("workload.hourly_rate=72 cr");

        assertFalse(comparison.isSame(), comparison::toString);
        List<String> differences = comparison.sessions().get(0).otherOutcomes();
        assertEquals(1, differences.size(), differences::toString);
        assertTrue(differences.get(0).startsWith("credits paid: 0.0"), differences::toString);
    }

    @Test
    void oneMicroCreditInABalanceIsADifference() throws IOException {
        SessionComparison comparison = against("workload.balance=100.000001 cr");

        assertFalse(comparison.isSame());
        assertEquals(List.of(), comparison.sessions().get(0).otherOutcomes());
        assertEquals(
                "balance of node_0 in the ledger of node_0 without its sessions' payments: 100 in the simulator, 100.000001 on live nodes",
                comparison.otherBalances().get(0));
    }

    @Test
    void aLedgerThatHasMissedTheSessionIsADifference() throws IOException {
        SessionComparison comparison =
                against("faults=[{type: partition, at: 1 s, duration: 1 min, groups: [[node_0], others]}]");

        assertFalse(comparison.isSame());
        assertTrue(
                comparison
                        .sessions()
                        .get(0)
                        .otherOutcomes()
                        .contains(
                                "ledger of node_0: a firm lock, paid as closed in the simulator, no lock on live nodes"),
                comparison::toString);
    }

    @Test
    void aSessionThatDidNotHappenIsADifference() throws IOException {
        SimulatedSessions simulated = ComparedScenario.load(file(ONE_RENTAL)).simulated(0);
        SessionTally nothing = new SessionTally(0, List.of(), SessionTally.Transit.WHOLE);
        SessionComparison comparison = SessionComparison.of(List.of(simulated), nothing, nothing.newLedgers(), 0);
        assertFalse(comparison.isSame());
        assertTrue(
                comparison.sessions().get(0).otherCounts().stream()
                        .anyMatch(line -> line.matches("00@2 \\w+: 1 messages in the simulator, 0 on live nodes")),
                comparison::toString);
    }

    @Test
    void aScenarioWithoutSessionsIsRefused() throws IOException {
        Path file = file(ONE_RENTAL.substring(0, ONE_RENTAL.indexOf("workload:")) + "workload: {type: ping}\n");
        String message = assertThrows(InvalidInputException.class, () -> ComparedScenario.load(file))
                .getMessage();
        assertEquals(file + ": only a sessions workload can be compared with live nodes", message);
    }

    @Test
    void aScenarioThatEndsBeforeItsFirstSessionIsRefused() throws IOException {
        Path file = file(ONE_RENTAL.replace("at: 2 s", "at: 1 min"));
        String message = assertThrows(InvalidInputException.class, () -> ComparedScenario.load(file))
                .getMessage();
        assertTrue(String.valueOf(message).contains("nothing to compare"), message);
    }

    @Test
    void aFaultOfANodeIsRefusedBeforeAnythingRuns() throws IOException {
        Path file = file(ONE_RENTAL + "faults: [{type: crash, at: 8 s, duration: 1 s, nodes: [node_0]}]\n");
        String message = assertThrows(InvalidInputException.class, () -> ComparedScenario.load(file))
                .getMessage();
        assertTrue(String.valueOf(message).startsWith("faults[0] affects a node itself"), message);
    }

    @Test
    void delaysThatNobodyMeasuredAreNotTheSame() {
        SessionTally nothing = new SessionTally(0, List.of(), SessionTally.Transit.WHOLE);
        assertFalse(SessionComparison.Delays.of(List.of(nothing), nothing).areSame());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            '  changes: [{transaction: "00@2", replace: "RIVAL_WAIT = 120", with: "RIVAL_WAIT = 1"}]' | workload.changes
            '  ledger: {without: [repeat]}'                                                           | workload.ledger.without
            """)
    void whatLiveNodesWouldNotDoIsRefused(String more, String named) throws IOException {
        Path file = file(ONE_RENTAL + more + "\n");
        String message = assertThrows(InvalidInputException.class, () -> ComparedScenario.load(file))
                .getMessage();
        assertTrue(String.valueOf(message).matches(".*live nodes.*leave out.*" + named + ".*"), message);
    }
}
