package io.omerta.cli.scenario;

import static io.omerta.cli.scenario.Workspace.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.machine.Languages;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A program gives the same results whether or not it takes events in batches. */
class BatchesIT {
    private static final long SEED = Long.getLong("omerta.batches.seed", 1);
    private static final int REPLICATIONS = Integer.getInteger("omerta.batches.replications", 16);

    private static final String SCENARIO = """
            schema_version: 3
            replications: 1
            duration: 1 s
            network: {preset: {latency: 10 ms}, nodes: 12}
            workload: {type: program, command: [python3, busybody.py, batches]}
            """;

    private static final List<String> NETWORKS = List.of(
            "{preset: omerta, nodes: 20}",
            "{preset: omerta, nodes: 16, contention: none, regions: {europe: 1}}",
            "{preset: omerta, nodes: 16, delay_law: {law: exponential}, regions: {europe: 0.5, japan: 0.5}}",
            "{preset: omerta, nodes: 12, delay_law: {law: constant}, regions: {europe: 1}, connections: {fiber: 1}}",
            "{preset: {latency: 20 ms}, nodes: 12, links: [{from: node_0, to: node_1, delay: 0 s}]}",
            "{preset: omerta, nodes: 8, transport: reliable}");

    private static final List<String> FAULTS = List.of(
            "crash, nodes: {count: 2}",
            "crash, nodes: {count: 2}, lose_durable_state: true, in_flight: drop",
            "pause, nodes: {count: 2}",
            "clog, nodes: {count: 2}",
            "partition, groups: [{count: 3}, others], flap_period: 70 ms, in_flight: drop",
            "clock, nodes: {count: 2}, offset: -30 ms",
            "clock, nodes: {count: 2}, drift_ppm: 200000",
            "slow, nodes: {count: 3}, processing_delay: 2 ms",
            "loss, nodes: all, probability: 0.1",
            "duplicate, nodes: all, probability: 0.2",
            "reorder, nodes: all, probability: 0.5, max_delay: 30 ms",
            "corrupt, nodes: all, probability: 0.1",
            "throttle, nodes: {count: 4}, factor: 0.05",
            "churn, nodes: {count: 4}, session: 100 ms, absence: 30 ms",
            "disk, nodes: all, flush_time: 1 us",
            "crash-after, nodes: all, step: state, probability: 0.3",
            "delay-message, probability: 0.1, max_delay: 2 ms");

    private final Workspace user;

    BatchesIT(@TempDir Path folder) throws IOException {
        user = new Workspace(folder);
        user.write("busybody.py", Files.readString(Path.of("python/tests/sim/busybody.py")));
        user.write("s.yaml", SCENARIO);
    }

    @BeforeAll
    static void needsPython() {
        Languages.requirePython();
    }

    private String run(int status, String mode, String... changes) {
        return user.omerta(
                status,
                "run ~/s.yaml --threads 1",
                Stream.concat(Stream.of("workload.command=[python3, busybody.py, " + mode + "]"), Stream.of(changes))
                        .toArray(String[]::new));
    }

    private List<Object> results(int status, String mode, String... changes) throws IOException {
        run(status, mode, changes);
        return List.of(
                user.read("out/latest/trace.sha256"),
                user.read("out/latest/metrics.csv"),
                user.read("out/latest/junit.xml").replaceAll(" time=\"[^\"]*\"|.*omerta run.*", ""),
                Files.exists(user.folder().resolve("out/latest/log.csv.gz")) ? user.rows("log") : List.of());
    }

    private double shareWithoutRoundTrip() throws IOException {
        List<String[]> counts =
                user.read("batches.txt").lines().map(line -> line.split(" ")).toList();
        return counts.stream().mapToDouble(row -> Long.parseLong(row[0])).sum()
                / counts.stream().mapToLong(row -> Long.parseLong(row[1])).sum();
    }

    private static List<String> faults(RandomStream random, int count) {
        return Stream.generate(() -> "{at: %d ms, duration: %d ms, type: %s}"
                        .formatted(
                                10 * random.nextInt(80),
                                10 + 10 * random.nextInt(40),
                                FAULTS.get(random.nextInt(FAULTS.size()))))
                .limit(count)
                .toList();
    }

    private static String quoted(List<String> values) {
        return values.stream().collect(Collectors.joining("', '", "'", "'"));
    }

    @Test
    void resultsAreTheSameUnderDrawnFaults() throws IOException {
        RandomStream random = new RandomStreams(SEED).stream("faults");
        user.write(
                "s.yaml",
                SCENARIO
                        + """
                seed: %d
                warm_up: 205 ms
                faults: [%s]
                swarm:
                  omit: [workload.liars]
                  vary:
                    - {key: network, values: [%s]}
                """.formatted(SEED, String.join(", ", faults(random, 4)), quoted(NETWORKS))
                        + IntStream.range(0, 4)
                                .mapToObj(i -> "    - {key: 'faults[" + i + "]', values: [" + quoted(faults(random, 6))
                                        + "]}\n")
                                .collect(Collectors.joining()));
        String liars = "workload.liars=[{type: repeat, nodes: {count: 2}, after: 1 ms, probability: 0.2}]";
        String replications = "replications=" + REPLICATIONS;

        assertEquals(results(0, "alone", replications, liars), results(0, "batches", replications, liars));
        assertTrue(shareWithoutRoundTrip() > 0.1, "only " + shareWithoutRoundTrip());
    }

    @Test
    void resultsAreTheSameWithClientsThatEndTheRun() throws IOException {
        String[] clients = {"workload.clients={type: unique-ids, until: 700 ms, settle: 100 ms}", "duration=1 h"};
        assertEquals(results(0, "alone", clients), results(0, "batches", clients));
        assertTrue(shareWithoutRoundTrip() > 0.1, "only " + shareWithoutRoundTrip());
    }

    @ParameterizedTest
    @ValueSource(strings = {"timer", "busy", "flush", "sync"})
    void aProgramThatGoesTooFarInABatchIsRefused(String forgotten) {
        assertSays(run(3, forgotten, "duration=1 min"), "it went too far in a batch");
    }

    @ParameterizedTest
    @CsvSource({"print, 0", "exit, 1", "hang, 1", "hang-in-batch, 0"})
    void aMishapWithinABatchBelongsToItsOwnEvent(String mishap, int status) throws IOException {
        String[] changes = {
            "workload.settings={at: 300, mishap: " + mishap + "}",
            "workload.timeout=" + (mishap.startsWith("hang") ? "3 s" : "1 min")
        };
        assertEquals(results(status, "alone", changes), results(status, "batches", changes));
    }

    @Test
    void anInvalidAnswerWithinABatchIsShownWithItsOwnEvent() {
        String mishap = "workload.settings={at: 300, mishap: invalid}";
        String error = run(3, "batches", mishap).replaceFirst("(?s).*?invalid answer", "");
        assertSays(error, "must be a node from 0 to 11; this is 99");
        assertEquals(run(3, "alone", mishap).replaceFirst("(?s).*?invalid answer", ""), error);
    }

    @Test
    void anExitThatOnlyABatchCausesIsStillAViolation() {
        assertSays(
                run(1, "batches", "workload.settings={at: 300, mishap: exit-in-batch}"),
                "only in a batch",
                "exited with status 7");
    }

    @Test
    void aModelThatDoesNotAskForBatchesRepeatsNoStepWhenItPrints() throws IOException {
        user.write("diary.py", """
                import sys
                from omerta import sim

                class Diarist(sim.Node):
                    def start(self) -> None:
                        for tick in range(20):
                            self.after(tick / 100, self.write, tick)

                    def write(self, tick: int) -> None:
                        with open(f"{sys.argv[1]}.txt", "a") as rows:
                            rows.write("step\\n")
                        if sys.argv[1] == "loud" and tick == 10:
                            print("half way")

                sim.serve(Diarist)
                """);
        for (String manner : List.of("quiet", "loud")) {
            user.omerta(0, "run ~/s.yaml", "workload.command=[python3, diary.py, " + manner + "]");
        }

        assertEquals(
                user.read("quiet.txt").lines().count(),
                user.read("loud.txt").lines().count());
    }

    @Test
    void savedEventsAreSingleOnes() throws IOException {
        user.omerta(0, "events ~/s.yaml --to ~/batches.jsonl");
        user.write("s.yaml", SCENARIO.replace("batches", "alone"));
        user.omerta(0, "events ~/s.yaml --to ~/alone.jsonl");
        assertEquals(user.read("alone.jsonl"), user.read("batches.jsonl"));
        assertTrue(shareWithoutRoundTrip() > 0.1, "only " + shareWithoutRoundTrip());
    }
}
