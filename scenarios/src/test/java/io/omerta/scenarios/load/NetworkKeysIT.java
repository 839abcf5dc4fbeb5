package io.omerta.scenarios.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.run.Runs;
import io.omerta.scenarios.run.model.RunSetup;
import io.omerta.sim.network.workload.WorkloadKinds;
import io.omerta.sim.record.RunResult;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Every built-in workload with every network key. Both lists come from the schema, so new ones are tested too. */
class NetworkKeysIT {
    private static final String SCENARIO = """
            schema_version: 2
            replications: 1
            duration: 40 s
            network: {preset: omerta, nodes: 12}
            """;

    /** Nodes that pass a message on, to a node that depends on all they were told. */
    private static final String RELAY = """
            while read -r event; do case $event in
            *reset*) n=0; echo "[{\\"do\\":\\"declare\\",\\"messages\\":[\\"m\\"]}]";;
            *start*|*message*) n=$(((n * 31 + ${#event}) % 10007)); echo "[{\\"do\\":\\"send\\",\\"to\\":$((n % 12)),\\"type\\":\\"m\\",\\"body\\":0}]";;
            *) echo [];;
            esac; done
            """;

    /** What makes a workload act within the duration. */
    private static final Map<String, String> WORKLOADS = Map.of(
            "block-propagation",
            "blocks: 10, interval: 2 s",
            "gossip",
            "messages: 30, interval: 1 s",
            "mining",
            "blocks: 100, interval: 300 ms",
            "mempool",
            "interval: 5 s, capacity: 10",
            "plan",
            "challenge: {name: idle, title: Idle, world: {nodes: 11}, means: {accounts: [{name: thief}], moves: [wait]}, bound: {}}",
            "maelstrom",
            "test: broadcast, command: [../node/examples/maelstrom/python/broadcast.py], clients: {rate: 10}",
            "program",
            "command: [sh, -c, '" + RELAY.replace('\n', ' ') + "']",
            "sessions",
            "sessions: 3, session_duration: 10 s",
            "protocol",
            "file: commit/commit.omt, roles: {Participant: 4}, calls: [Coordinator.begin(Participant)], sessions: 60, interval: 500 ms");

    private static final Map<String, String> VALUES = Map.ofEntries(
            Map.entry("preset", "simblock-2019"),
            Map.entry("nodes", "14"),
            Map.entry("assignment", "quota"),
            Map.entry("regions", "{asia: 1}"),
            Map.entry("connections", "{dsl: 1}"),
            Map.entry("contention", "none"),
            Map.entry("buffer", "1 us"),
            Map.entry("loss", "off"),
            Map.entry("transport", "reliable"),
            Map.entry("delay_law", "{law: constant}"),
            Map.entry("pairs", "[{from: europe, to: north_america, delay_law: {law: constant}}]"),
            Map.entry("overlay", "{type: random-regular, degree: 4}"),
            Map.entry("links", "[{from: node_0, to: node_1, delay: 1 ms}]"),
            Map.entry("groups", "{some: {count: 3}}"));

    @TestFactory
    Stream<DynamicTest> aKeyChangesTheRunOrTheRunSaysThatItHasNoEffect() {
        return ServiceLoader.load(WorkloadKinds.class).stream()
                .flatMap(kinds -> kinds.get().kinds().stream())
                .map(kind -> kind.name())
                .distinct()
                .flatMap(workload -> {
                    RunResult plain = run(workload, List.of());
                    return NetworkSchema.ROOT.keys().stream()
                            .map(key -> DynamicTest.dynamicTest(
                                    workload + " with " + key.name(), () -> check(workload, key.name(), plain)));
                });
    }

    private static void check(String workload, String key, RunResult plain) {
        assertTrue(VALUES.containsKey(key), "add a value for the new key");
        // With the preset's usual links, a short run may lose nothing by chance.
        List<String> base = key.equals("loss") ? List.of("network.connections={4g_lte: 1}") : List.of();
        // These two send so little that no message would wait for another.
        if (List.of("contention", "buffer").contains(key)
                && List.of("ping", "program").contains(workload)) {
            base = List.of("faults=[{type: throttle, at: 0 s, nodes: all, factor: 0.0001}]");
        }
        RunResult without = base.isEmpty() ? plain : run(workload, base);
        RunResult with = run(
                workload,
                Stream.concat(base.stream(), Stream.of("network." + key + "=" + VALUES.get(key)))
                        .toList());

        boolean changed = !with.metrics().containsAll(without.metrics());
        List<String> said = Stream.concat(with.warnings().stream(), RunSetup.lines(with).values().stream())
                .filter(line -> line.matches(".*network\\." + key + "\\b[^;:]* has no effect.*")
                        || (workload.equals("fuzz") && line.startsWith("not used: no message was sent")))
                .toList();
        assertEquals(
                changed,
                said.isEmpty(),
                () -> changed ? "it has an effect, but the run says " + said : "it is ignored silently");
    }

    private static RunResult run(String workload, List<String> settings) {
        String duration = Map.of("plan", "4 min", "club", "10 min").getOrDefault(workload, "40 s");
        String text = SCENARIO.replace("40 s", duration) + "workload: {type: " + workload + ", "
                + WORKLOADS.getOrDefault(workload, "") + "}\n";
        UnaryOperator<String> named = workload.equals("maelstrom") ? NetworkKeysIT::withMaelstromsNames : same -> same;
        return Runs.run(ScenarioLoader.loadText(
                        "keys.yaml",
                        named.apply(text),
                        Path.of(""),
                        settings.stream().map(named).toList()))
                .result();
    }

    /** With as many nodes as before. */
    private static String withMaelstromsNames(String text) {
        return text.replace("nodes: 12", "nodes: {servers: 5, clients: 4}")
                .replace("nodes=14", "nodes={servers: 5, clients: 6}")
                .replace("node_", "n");
    }
}
