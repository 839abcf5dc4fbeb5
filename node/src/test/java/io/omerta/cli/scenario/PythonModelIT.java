package io.omerta.cli.scenario;

import static io.omerta.cli.scenario.Workspace.assertSays;
import static io.omerta.cli.scenario.Workspace.assertShown;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.machine.Languages;
import io.omerta.reports.RunReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Models written with {@code omerta.sim}. */
class PythonModelIT {
    private static final String PAGE = "programs.md";
    private static final String WORLD = """
            schema_version: 2
            replications: 2
            duration: 8 s
            network: {preset: omerta, nodes: 8, contention: queues, overlay: {type: random-regular, degree: 3}}
            faults:
              - {type: crash, at: 0 s, duration: 1 s, nodes: {count: 2}}
              - {type: crash, at: 3 s, duration: 1 s, nodes: {count: 3}, lose_durable_state: true}
              - {type: crash, at: 2500 ms, duration: 1 s, nodes: {count: 3}}
              - {type: pause, at: 3700 ms, duration: 1 s, nodes: {count: 4}}
              - {type: partition, at: 1 s, duration: 1 s, groups: [{count: 3}, others]}
              - {type: clock, at: 1 s, duration: 5 s, nodes: {count: 4}, offset: -1.5 s, drift_ppm: 90000}
              - {type: slow, at: 5 s, duration: 1 s, nodes: {count: 2}, processing_delay: 30 ms}
              - {type: loss, at: 5 s, duration: 1 s, nodes: all, probability: 0.1}
              - {type: duplicate, at: 2 s, duration: 1 s, nodes: all, probability: 0.3}
              - {type: reorder, at: 6 s, duration: 1 s, nodes: all, probability: 0.5, max_delay: 70 ms}
              - {type: corrupt, at: 6 s, duration: 1 s, nodes: all, probability: 0.1}
              - {type: throttle, at: 2 s, duration: 1 s, nodes: all, factor: 0.05}
              - {type: clog, at: 6 s, duration: 1 s, nodes: {count: 2}}
            """;

    private final Workspace user;

    PythonModelIT(@TempDir Path folder) {
        user = new Workspace(folder);
    }

    @BeforeAll
    static void needsPython() {
        Languages.requirePython();
    }

    @Test
    void theNewModelDoesWhatItsPageShows() throws IOException {
        new NewProject("quorum").writePython(user.folder());
        assertShown(PAGE, "run quorum", user.omerta(0, "run ~/scenario.yaml"));
        assertShown(PAGE, "replay", user.omerta(0, "replay ~/out/latest"));
        user.omerta(0, "sweep ~/scenario.yaml --replications 1", "duration=3 s");
        assertShown(PAGE, "hunt quorum", user.omerta(1, "hunt ~/scenario.yaml --runs 500 --to ~/out/found.yaml"));
        user.omerta(1, "run ~/out/found.yaml --view");

        user.write("model.py", user.read("model.py").replace("len(self.acks[key])", "len(set(self.acks[key]))"));
        user.omerta(0, "run ~/out/found.yaml", "duration=5 s", "network.nodes=7");
    }

    @Test
    void oneModelGivesEqualMetricsInJavaAndPythonUnderEveryFault() throws IOException {
        writeJavaRelay();
        user.write("relay.py", Files.readString(Path.of("python/tests/sim/relay.py")));
        user.write(
                "python.yaml",
                WORLD + "workload: {type: program, command: [python3, relay.py], settings: {sizes: [100, 9000, 40]}}");

        Map<String, Double> java = replayedMetrics("java.yaml");
        Map<String, Double> python = replayedMetrics("python.yaml");

        python.keySet().removeIf(name -> name.matches("program\\.clock\\.(p\\d+|max)"));
        assertEquals(java, python);
        assertTrue(java.getOrDefault("program.clock.count", 0.0) > 100);
    }

    @Test
    void minimisingKeepsTheListsOfAPlugin() throws IOException {
        writeJavaRelay();
        user.omerta(
                1,
                "minimize ~/java.yaml --to ~/found.yaml",
                "faults=[]",
                "expect=[{metric: program.clock.count, over: every, at_most: 1}]");
        assertSays(user.read("found.yaml"), "sizes: [100, 9000, 40]");
    }

    private void writeJavaRelay() throws IOException {
        user.write("Relay.java", Files.readString(Path.of("src/test/resources/io/omerta/cli/scenario/Relay.java.txt")));
        user.write("java.yaml", WORLD + "plugins: [Relay.java]\nworkload: {type: program, sizes: [100, 9000, 40]}");
    }

    private Map<String, Double> replayedMetrics(String scenario) throws IOException {
        user.omerta(0, "run ~/" + scenario);
        assertSays(user.omerta(0, "replay ~/out/latest"), "identical: 2 replications");
        Map<String, Double> metrics = new TreeMap<>();
        RunReport.read(user.folder().resolve("out/latest"))
                .metrics()
                .forEach(metric -> metrics.put(metric.name(), metric.estimate().value()));
        return metrics;
    }
}
