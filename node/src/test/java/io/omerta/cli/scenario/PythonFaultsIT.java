package io.omerta.cli.scenario;

import static io.omerta.cli.scenario.Workspace.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.omerta.node.machine.Languages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Disks, clocks, broken connections, liars and debugging, as a Python model meets them. */
class PythonFaultsIT {
    private static final String CRASH = "{type: crash, at: 2 s, duration: 1 s, nodes: [node_1]}";

    private final Workspace user;

    PythonFaultsIT(@TempDir Path folder) {
        user = new Workspace(folder);
    }

    @BeforeAll
    static void needsPython() {
        Languages.requirePython();
    }

    private void model(String methods) throws IOException {
        user.write("s.yaml", """
                schema_version: 2
                replications: 1
                duration: 5 s
                network: {preset: omerta, nodes: 2, loss: off}
                workload: {type: program, command: [python3, model.py], files: []}
                """);
        user.write("model.py", """
                print("a banner", end="", flush=True)
                from omerta import sim
                class Peer(sim.Node):
                    messages = ("m",)
                    checks = {"right": "all is right"}
                    def end(self):
                        self.check("right", True)
                %s
                sim.serve(Peer)
                """.formatted(methods.indent(4)));
    }

    private String printed() throws IOException {
        return user.rows("log").stream()
                .map(row -> row.split(",", 3)[2].replace("\"", ""))
                .collect(Collectors.joining(" | "));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "lose; [1] [[1]] ['a', 'gone', 'log']",
                "keep; [1, 2] [[1], [1, 2]] ['a', 'log']",
                "tear; [1, 2] [[1], sim.TORN] ['a', 'log']"
            })
    void storageKeepsCopiesAndOnlyAFlushMakesThemSafe(String rule, String left) throws IOException {
        model("""
                def start(self):
                    if self.now > 0:
                        print(self.storage.read("a"), self.storage.records("log"), self.storage.keys())
                    elif self.id == 1:
                        self.value = [1]
                        self.storage.write("gone", None)
                        self.store()
                        self.storage.flush(self.flushed, 2)
                def store(self):
                    self.storage.write("a", self.value)
                    self.storage.append("log", self.value)
                def flushed(self, item):
                    print(self.now)
                    self.value.append(item)
                    self.storage.delete("gone")
                    self.store()
                    self.value.append(3)
                """);
        user.omerta(
                0,
                "run ~/s.yaml",
                "faults=[{type: disk, at: 0 s, nodes: all, unflushed: " + rule + "}, " + CRASH + "]");
        assertEquals(left, printed().replaceFirst("0\\.00[2-9]\\d* \\| ", ""));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {"pass | 1", "self.disk['log'].append(0) | 1", "self.disk['log'] = self.log | 2"})
    void onlyAnAssignmentChangesWhatSurvivesACrash(String store, int status) throws IOException {
        model("""
                def start(self):
                    self.storage = self.monotonic = self.liar = "a model's own"
                    self.disk["any"] = [{"a"}, b"b"]
                    assert self.disk.pop("any") == [{"a"}, b"b"]
                    self.log = self.disk.setdefault("log", [])
                    self.log.append(self.now)
                    %s
                    self.check("right", len(self.log) == 1 + (self.now > 0))
                """.formatted(store));
        assertSays(
                user.omerta(status, "run ~/s.yaml", "faults=[{type: disk, at: 0 s, nodes: all}, " + CRASH + "]"),
                (status == 1 ? "violated      " : "held          ") + "all is right",
                "inconclusive  every fault is injected",
                "the fault disk has no effect");
    }

    @Test
    void whatFollowsABlockingFlushWaitsForIt() throws IOException {
        model("""
                def start(self):
                    if self.id == 0 and self.now == 0:
                        self.after(0.001, self.store)
                    elif self.id == 0:
                        self.decide("x", self.storage.read("x"))
                def store(self):
                    self.storage.write("x", 1)
                    self.storage.sync()
                    self.decide("x", 1)
                    self.send(1, "m")
                def receive(self, sender, type, body):
                    self.check("right", self.now > 0.5)
                    print("arrived")
                """);
        for (String flushTime : List.of("500 ms", "4 s")) {
            String disk = "{type: disk, at: 0 s, nodes: all, unflushed: lose, flush_time: " + flushTime + "}";
            String output =
                    user.omerta(0, "run ~/s.yaml", "faults=[" + disk + ", " + CRASH.replace("node_1", "node_0") + "]");
            assertSays(output, "held          all nodes decide the same");
            assertEquals(flushTime.equals("500 ms"), Files.exists(user.folder().resolve("out/latest/log.csv.gz")));
        }
    }

    @Test
    void aModelKeepsItsOwnMethodsAndItsGraphOnDisk() throws IOException {
        model("""
                def start(self):
                    block = ()
                    for _ in range(100):
                        block = (block, block)
                    self.disk["tip"] = block
                    self.send(1 - self.id, "m")
                def receive(self, sender, type, body):
                    pass
                def disconnected(self, peer):
                    self.check("right", False)
                """);
        assertSays(
                user.omerta(0, "run ~/s.yaml", "network.transport=reliable", "faults=[" + CRASH + "]"),
                "disconnected must take (self, peer, reason)");
    }

    @Test
    void atTheEndTheMonotonicClockStillCountsFromTheRestart() throws IOException {
        model("""
                def end(self):
                    print(self.true_time - self.monotonic)
                    self.check("right", True)
                """);
        user.omerta(0, "run ~/s.yaml", "faults=[{type: clock, at: 1 s, nodes: all, offset: 9 s}, " + CRASH + "]");
        assertEquals("0.0 | 3.0", printed());
    }

    @Test
    void theWallClockJumpsBackAndGoesOnWhileTheOthersDoNot() throws IOException {
        model("""
                def start(self):
                    if self.id == 0:
                        print(self.true_time, self.monotonic, self.now)
                        self.after(2, self.start)
                """);
        user.omerta(
                0, "run ~/s.yaml", "faults=[{type: clock, at: 1 s, nodes: all, offset: -20 s, drift_ppm: 1000000}]");
        assertEquals("0.0 0.0 0.0 | 2.0 3.0 -17.0 | 3.0 5.0 -15.0 | 4.0 7.0 -13.0 | 5.0 9.0 -11.0", printed());
    }

    @ParameterizedTest
    @CsvSource({"disconnected, 0", "unused, 1"})
    void aSenderThatResendsAfterABrokenConnectionLeavesNoGap(String method, int status) throws IOException {
        model("""
                sent = 0
                def start(self):
                    if self.id == 0:
                        self.sent += 1
                        self.send(1, "m", self.sent)
                        self.after(0.1, self.start)
                def %s(self, peer, reason):
                    print(reason)
                    for number in range(self.sent):
                        self.send(peer, "m", number + 1)
                def receive(self, sender, type, number):
                    last = self.disk.get("last", 0)
                    self.check("right", number <= last + 1)
                    self.disk["last"] = max(last, number)
                """.formatted(method));
        user.omerta(status, "run ~/s.yaml", "network.transport=reliable", "faults=[" + CRASH + "]");
        if (status == 0) {
            assertSays(printed(), "reset | refused");
        }
    }

    @Test
    void controlledNodesLieInRunsHuntsAndPlans() throws IOException {
        model("""
                def start(self):
                    self.send(1 - self.id, "m", {"n": 10**5000})
                def receive(self, sender, type, body):
                    print(self.id, self.nodes[sender].liar, body["n"] - 10**5000)
                    self.check("right", body["n"] == 10**5000)
                """);
        for (String lie : List.of("withhold:", "alter:0 True 1", "repeat:0 True 0,0 True 0")) {
            String[] parts = lie.split(":", -1);
            user.omerta(
                    parts[0].equals("alter") ? 1 : 0,
                    "run ~/s.yaml",
                    "workload.liars=[{type: " + parts[0] + ", nodes: [node_1]}]");
            assertEquals(
                    parts[1],
                    String.join(
                            ",",
                            printed()
                                    .replace("1 False 0", "")
                                    .replaceAll("^[ |]+|[ |]+$", "")
                                    .split("[ |]*\\|[ |]*")));
        }
        assertSays(
                user.omerta(3, "run ~/s.yaml", "workload.liars=[{type: alter, nodes: all, messages: [n]}]"),
                "declares no message \"n\"");

        user.write("s.yaml", user.read("s.yaml") + "adversary: {controls: [node_1]}\n");
        user.omerta(1, "hunt ~/s.yaml --faults none --runs 100 --to ~/found.yaml");
        assertSays(user.read("found.yaml"), "type: alter");
        user.omerta(1, "run ~/found.yaml");
        user.write("plan.json", "[{\"type\": \"alter\", \"nodes\": [\"node_1\"], \"messages\": [\"m\"]}]");
        assertSays(user.omerta(1, "redteam ~/s.yaml --plan ~/plan.json --out ~/out"), "right");
    }

    @Test
    void aBreakpointIsSkippedInARunAndWorksOnSavedEvents() throws Exception {
        model("""
                def start(self):
                    self.after(1 + self.id, self.inspect, 4711)
                def inspect(self, secret):
                    if self.id == 0:
                        breakpoint()
                    else:
                        import pdb; pdb.set_trace()
                    self.check("right", self.id in (0, 1))
                """);
        assertSays(user.omerta(0, "run ~/s.yaml --view"), "a breakpoint was skipped", "omerta events");
        List<String> commands = user.omerta(0, "events ~/out/latest --to ~/events.jsonl")
                .replace("~", user.folder().toString())
                .lines()
                .filter(line -> line.startsWith("  ") && !line.contains("any program"))
                .toList();
        assertSays(user.read("events.jsonl"), "{\"event\":\"reset\"", "{\"event\":\"end\"");
        Process session = new ProcessBuilder("sh", "-c", String.join("\n", commands))
                .redirectErrorStream(true)
                .start();
        session.getOutputStream().write("p secret + 1\nc\np self.now\nc\n".getBytes(StandardCharsets.UTF_8));
        session.getOutputStream().close();
        String output = new String(session.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, session.waitFor(), output);
        assertSays(output, "(Pdb) 4712", "(Pdb) 2.0");
        assertFalse(output.contains("PYTHONHASHSEED"), output);
    }

    @Test
    void aTimerLoopIsNamedAfterItsCallback() throws IOException {
        model("""
                def start(self):
                    self.spin()
                def spin(self):
                    for _ in range(1000):
                        self.after(0, self.spin)
                """);
        assertSays(user.omerta(3, "run ~/s.yaml"), "time stands still at 0 s", "node 0", "the timer \"spin\"");
    }
}
