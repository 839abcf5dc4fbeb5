package io.omerta.scenarios.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.scenarios.model.Expectation;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.Runs;
import io.omerta.sim.network.workload.SessionsSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Readings of scenarios share the protocols and lists that they have in common, and only those. */
class ReadAgainTest {
    private static final String SESSIONS = """
            schema_version: 1
            duration: 1 min
            network: {preset: omerta, nodes: 20}
            workload: {type: sessions, until: lock, sessions: 1}
            """;

    private static final String OWN = """
            schema_version: 1
            replications: 1
            duration: 1 min
            network: {preset: omerta, nodes: 4}
            workload: {type: protocol, file: wait.omt, calls: ["Waiter.begin()"], sessions: 1}
            """;

    private static final String WAIT = """
            transaction wait "Waiting" "One waits"

            imports patience

            actor Waiter (
                trigger begin() in [IDLE]

                state IDLE initial idle
                state WAITING
                state DONE terminal

                IDLE -> WAITING on begin
                WAITING -> DONE on timeout(PATIENCE)
            )
            """;

    @TempDir
    Path folder;

    private static TransactionSpec escrow(String change) {
        Scenario scenario = ScenarioLoader.loadText("a.yaml", SESSIONS, Path.of(""), List.of(change));
        return ((SessionsSpec) scenario.mesh().workload())
                .protocol()
                .transactions()
                .get(0);
    }

    private static String with(String text) {
        return "workload.changes=[{transaction: \"00@2\", replace: \"message.amount > 0\", with: \"" + text + "\"}]";
    }

    private Scenario own(int seconds, String... changes) throws IOException {
        Files.writeString(folder.resolve("wait.omt"), WAIT);
        Files.writeString(
                folder.resolve("patience.omt"),
                "parameters (\n    PATIENCE = " + seconds + " seconds \"How long\"\n)\n");
        return ScenarioLoader.loadText("a.yaml", OWN, folder, List.of(changes));
    }

    private static String trace(Scenario scenario) {
        return Runs.run(scenario).result().manifest().traceSha256();
    }

    private static Scenario withVariants(String second) {
        String text = """
                schema_version: 3
                network: {preset: omerta, nodes: 4}
                workload: {type: gossip}
                expect: [{metric: gossip.coverage, at_least: 0.5}]
                variants: [{name: first}, {name: second, set: %s}, {name: third, set: {seed: 3}}]
                """.formatted(second);
        return ScenarioLoader.loadText("a.yaml", text, Path.of(""), List.of());
    }

    @Test
    void anExpectationIsReadOnceForAllVariantsThatDoNotChangeIt() {
        Scenario scenario = withVariants("{\"expect[0].at_least\": 0.9}");
        List<Expectation> own = scenario.variants().stream()
                .map(variant -> variant.scenario().expectations().getFirst())
                .toList();

        assertSame(scenario.expectations().getFirst(), own.get(0));
        assertEquals(0.9, own.get(1).atLeast());
        assertSame(own.get(0), own.get(2));
    }

    @Test
    void anExpectationThatAVariantChangesStillNeedsAKnownVariant() {
        withVariants("{\"expect[0].variant\": third}");
        Exception refusal =
                assertThrows(InvalidInputException.class, () -> withVariants("{\"expect[0].variant\": fourth}"));

        assertTrue(refusal.getMessage().contains("unknown variant \"fourth\""), refusal.getMessage());
    }

    @Test
    void aShippedTransactionIsCompiledOnceForEachChange() {
        String three = "workload.parameters.RETRIES=3";

        assertSame(escrow(three), escrow(three));
        assertNotSame(escrow(three), escrow("workload.parameters.RETRIES=4"));
        assertSame(escrow(with("true")), escrow(with("true")));
        assertNotSame(escrow(with("true")), escrow(with("message.amount > 1")));
    }

    @Test
    void anImportIsAnInputOfEveryReading() throws IOException {
        own(1);

        assertEquals(
                List.of("patience.omt", "wait.omt"),
                own(1).inputs().stream()
                        .map(Scenario.InputFile::path)
                        .filter(path -> path.endsWith(".omt"))
                        .sorted()
                        .toList());
    }

    @Test
    void anotherImportOrParameterMakesAnotherProtocol() throws IOException {
        String one = trace(own(1));
        String two = trace(own(2));

        assertNotEquals(one, two);
        assertEquals(one, trace(own(2, "workload.parameters.PATIENCE=1 s")));
        assertEquals(one, trace(own(1)));
    }

    @Test
    void anImportThatIsGoneIsMissed() throws IOException {
        own(1);
        Files.delete(folder.resolve("patience.omt"));

        InvalidInputException refusal = assertThrows(
                InvalidInputException.class, () -> ScenarioLoader.loadText("a.yaml", OWN, folder, List.of()));

        assertTrue(String.valueOf(refusal.getMessage()).contains("the protocol has "), refusal::getMessage);
    }
}
