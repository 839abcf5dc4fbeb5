package io.omerta.cli.comparison;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.InvalidInputException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComparedScenarioTest {
    /** Too few nodes for a cabal: the consumer gives up when it has seen the provider's chain. */
    private static final String TOO_FEW =
            """
            schema_version: 1
            title: Three nodes
            duration: 6 s
            network: {preset: omerta, nodes: 3, loss: off}
            workload:
              type: sessions
              knowledge: gossip
              locks: [{at: 2 s, consumer: node_1, provider: node_2, amount: 5 cr}]
            """;

    @TempDir
    Path temporary;

    private Path file(String text) throws IOException {
        return Files.writeString(temporary.resolve("scenario.yaml"), text);
    }

    @Test
    void aSessionComesToTheSameOnLiveNodesAndInTheSimulator() throws Exception {
        ComparedScenario scenario = ComparedScenario.load(file(TOO_FEW + "variants: [{name: one}, {name: other}]\n"));
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream log = new PrintStream(said, true, StandardCharsets.UTF_8);
        SessionComparison comparison = scenario.run(Files.createDirectory(temporary.resolve("nodes")), log);
        assertTrue(said.toString(StandardCharsets.UTF_8).startsWith("Warning: variants and swarm are left out"));
        assertEquals(1, comparison.sessions().size());
        SessionComparison.Session session = comparison.sessions().get(0);
        assertEquals(List.of(), session.otherOutcomes());
        assertEquals(List.of(), session.otherCounts());
        assertEquals(2, session.liveMessages());
    }

    @Test
    void liveProvidersHaveTheScenariosPriceAndAMachineForEverybody() throws Exception {
        ComparedScenario scenario = ComparedScenario.load(
                file(
                        """
                schema_version: 2
                duration: 45 s
                network: {preset: omerta, nodes: 4, loss: off}
                workload:
                  type: sessions
                  hourly_rate: 0.5 cr
                  session_duration: 3 s
                  locks:
                    - {at: 2 s, consumer: node_0, provider: node_2, amount: 5 cr}
                    - {at: 2 s, consumer: node_1, provider: node_2, amount: 5 cr}
                """));
        SessionComparison comparison = scenario.run(
                Files.createDirectory(temporary.resolve("nodes")), new PrintStream(OutputStream.nullOutputStream()));
        assertEquals(
                List.of(List.of(), List.of()),
                comparison.sessions().stream()
                        .map(SessionComparison.Session::otherOutcomes)
                        .toList());
    }

    @Test
    void whatOnlySimulatedNodesHaveIsNamed() throws IOException {
        String metered = TOO_FEW.replace("schema_version: 1", "schema_version: 2");
        assertEquals(List.of(), ComparedScenario.load(file(TOO_FEW)).onlySimulated());
        assertEquals(List.of(), ComparedScenario.load(file(metered)).onlySimulated());
        assertEquals(
                List.of("workload.openings_give_way"),
                ComparedScenario.load(file(TOO_FEW + "  openings_give_way: false\n"))
                        .onlySimulated());
        assertEquals(
                List.of("workload.metered.laptops", "workload.metered.machines"),
                ComparedScenario.load(file(metered + "  metered: {laptops: {count: 1}, machines: {boot: 1 s}}\n"))
                        .onlySimulated());
    }

    @Test
    void changesAreMadeBeforeTheScenarioIsJudged() throws IOException {
        assertEquals(
                9_000_000_000L,
                ComparedScenario.load(file(TOO_FEW), "duration=9 s").durationNanos());
        assertThrows(InvalidInputException.class, () -> ComparedScenario.load(file(TOO_FEW), "network.nodes=17"));
    }

    @Test
    void aSessionThatDidNotHappenIsADifference() throws IOException {
        SimulatedSessions simulated = ComparedScenario.load(file(TOO_FEW)).simulated(0);
        SessionTally nothing = new SessionTally(0, List.of(), SessionTally.Transit.WHOLE);
        SessionComparison comparison = SessionComparison.of(List.of(simulated), nothing);
        assertFalse(comparison.isSame());
        assertTrue(
                comparison
                        .sessions()
                        .get(0)
                        .otherCounts()
                        .contains("00 LOCK_INTENT: 1 messages in the simulator, 0 on live nodes"),
                comparison::toString);
    }

    @Test
    void aScenarioWithoutSessionsIsRefused() throws IOException {
        Path file = file(TOO_FEW.substring(0, TOO_FEW.indexOf("workload:")) + "workload: {type: ping}\n");
        String message = assertThrows(InvalidInputException.class, () -> ComparedScenario.load(file))
                .getMessage();
        assertEquals(file + ": only a sessions workload can be compared with live nodes", message);
    }

    @Test
    void aScenarioThatEndsBeforeItsFirstSessionIsRefused() throws IOException {
        Path file = file(TOO_FEW.replace("at: 2 s", "at: 1 min"));
        String message = assertThrows(InvalidInputException.class, () -> ComparedScenario.load(file))
                .getMessage();
        assertTrue(String.valueOf(message).contains("nothing to compare"), message);
    }

    @Test
    void delaysThatNobodyMeasuredAreNotTheSame() {
        SessionTally nothing = new SessionTally(0, List.of(), SessionTally.Transit.WHOLE);
        assertFalse(SessionComparison.Delays.of(List.of(nothing), nothing).areSame());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            1 | '  changes: [{transaction: "00", replace: free_funds < amount, with: free_funds < 0}]' | workload.changes
            2 | '  metered: {without: [hour]}'                                                      | workload.metered.without
            """)
    void whatLiveNodesWouldNotDoIsRefused(int version, String more, String named) throws IOException {
        Path file = file(TOO_FEW.replace("schema_version: 1", "schema_version: " + version) + more + "\n");
        String message = assertThrows(InvalidInputException.class, () -> ComparedScenario.load(file))
                .getMessage();
        assertTrue(String.valueOf(message).matches(".*live nodes.*leave out.*" + named + ".*"), message);
    }
}
