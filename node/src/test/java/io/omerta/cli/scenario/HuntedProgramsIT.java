package io.omerta.cli.scenario;

import static io.omerta.cli.scenario.Workspace.assertSays;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.machine.Guests;
import io.omerta.node.machine.Languages;
import io.omerta.scenarios.load.ScenarioDraft;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code omerta hunt} with its default options against programs. */
class HuntedProgramsIT {
    private static final String REGISTER = """
            schema_version: 2
            replications: 1
            network: {preset: omerta, nodes: 6, loss: off}
            workload:
              type: program
              command: [python3, abd.py]
              clients: {type: register, until: 10 s, timeout: 2 s}
              settings: {bug: none}
            """;

    private final Workspace user;

    HuntedProgramsIT(@TempDir Path folder) {
        user = new Workspace(folder);
    }

    @BeforeAll
    static void needsPython() {
        Languages.requirePython();
    }

    private void writeRegister() throws IOException {
        try (InputStream model = Objects.requireNonNull(getClass().getResourceAsStream("abd.py"))) {
            user.write("abd.py", new String(model.readAllBytes(), StandardCharsets.UTF_8));
        }
        user.write("s.yaml", REGISTER);
    }

    private void writeModel(String methods) throws IOException {
        user.write("model.py", """
                import subprocess, sys, time
                from omerta import sim
                class Model(sim.Node):
                    checks = {"fine": "all is well"}
                %s
                class Checked(Model):
                    def start(self):
                        self.check("fine", True)
                        super().start()
                sim.serve(Checked)
                """.formatted(methods.indent(4)));
        user.write("s.yaml", """
                schema_version: 2
                duration: 1 s
                network: {preset: omerta, nodes: 2, loss: off}
                workload: {type: program, command: [python3, model.py]}
                """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"late-sync", "no-write-back"})
    void aBugOfAQuorumRegisterIsFoundAndEndsWithFewOperationsAndSingleFaults(String bug) throws IOException {
        writeRegister();

        String output = user.omerta(1, "hunt ~/s.yaml --runs 300 --to ~/found.yaml", "workload.settings.bug=" + bug);

        assertSays(output, "the history is linearizable");
        ScenarioDraft found = ScenarioDraft.of(user.read("found.yaml"), user.folder());
        int operations = found.length("workload.clients.operations");
        assertTrue(operations >= 2 && operations <= 6 && found.length("faults") <= 6, found::text);
        assertFalse(found.text().contains("probability"), found::text);
        user.omerta(1, "run ~/found.yaml");
        // On a slow disk the correct replicas answer later.
        user.omerta(0, "run ~/found.yaml", "workload.settings.bug=none", "workload.clients.timeout=30 s");
    }

    @Test
    void theCorrectRegisterWithstandsRunsThatAllButTheFirstHaveFaults() throws IOException {
        writeRegister();

        String output = user.omerta(0, "hunt ~/s.yaml --runs 40 --to ~/found.yaml");

        Matcher table = Pattern.compile("all runs: ~/(.*)").matcher(output);
        assertTrue(table.find(), output);
        assertTrue(user.read(table.group(1)).lines().skip(2).allMatch(row -> row.contains("[{type: ")));
    }

    @Test
    void aFaultThatNamesNoMessageOfTheModelIsTold() throws IOException {
        writeRegister();

        assertSays(
                user.omerta(2, "run ~/s.yaml", "faults=[{type: drop-message, messages: [stor], duration: 5 s}]"),
                "faults[0] was never injected: no message matched in its window; there were: query, reply, request, store,");
    }

    @Test
    void aCheckAtTheEndThatRunsOutOfTimeIsNoFinding() throws IOException {
        writeModel("""
                def start(self):
                    self.disk["starts"] = self.disk.get("starts", 0) + 1
                def end(self):
                    if self.disk["starts"] > 1:
                        time.sleep(60)
                """);

        assertSays(
                user.omerta(2, "hunt ~/s.yaml --faults crash=1 --runs 3 --to ~/found.yaml", "workload.timeout=1 s"),
                "2 of 3 runs did not finish",
                "inconclusive, because 2 of 3 runs had no verdict");
    }

    @Test
    void aWarningOfTheModelIsShownThoughNothingIsViolated() throws IOException {
        writeModel("""
                def start(self):
                    if self.now > 0:
                        breakpoint()
                """);

        assertSays(
                user.omerta(0, "hunt ~/s.yaml --faults crash=1 --runs 10 --to ~/found.yaml"),
                "a breakpoint was skipped");
    }

    /** Each run has a child use half a CPU second, so at most eight fit, however fast the rest is. */
    @Test
    void theBudgetCountsChildProcessesThatHaveEnded() throws IOException {
        Guests.require(System.getProperty("os.name").equals("Linux"), "only Linux tells the time of ended children");
        writeModel("""
                def end(self):
                    if self.id == 0:
                        subprocess.run([sys.executable, "-c", "import time\\nwhile time.process_time() < 0.5: pass"])
                """);

        String output = user.omerta(
                0, "hunt ~/s.yaml --faults none --runs 12 --budget 4s --to ~/found.yaml", "workload.timeout=2 min");

        assertTrue(Pattern.compile("violated in [1-8] runs?,").matcher(output).find(), output);
    }
}
