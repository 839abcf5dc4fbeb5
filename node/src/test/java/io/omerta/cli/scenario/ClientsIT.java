package io.omerta.cli.scenario;

import static io.omerta.cli.scenario.Workspace.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.machine.Languages;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.sim.history.HistoryTable;
import io.omerta.sim.network.client.ClientsSchema;
import io.omerta.sim.network.client.ClientsSpec;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs whose histories are checked. */
class ClientsIT {
    private static final String SCENARIO = """
            schema_version: 2
            replications: 2
            network: {preset: omerta, nodes: 6, loss: off}
            workload:
              type: program
              command: [python3, model.py]
              clients: {type: register, until: 4 s}
            """;
    private static final String FAULTS = """
            faults=[{type: crash, at: 2 s, duration: 300 ms, nodes: [node_0, node_4]}, \
            {type: duplicate, at: 0 s, duration: 2 s, nodes: all, probability: 0.2}, \
            {type: pause, at: 1 s, duration: 2 s, nodes: [node_3]}, \
            {type: partition, at: 3 s, duration: 20 s, groups: [[node_1], others]}]""";

    private static final String NO_LAST_PHASE = "workload.clients.final_reads=false";

    private final Workspace user;

    ClientsIT(@TempDir Path folder) throws IOException {
        user = new Workspace(folder);
        user.write("s.yaml", SCENARIO);
        user.write("model.py", Files.readString(Path.of("python/tests/sim/services.py")));
    }

    @BeforeAll
    static void needsPython() {
        Languages.requirePython();
    }

    private void model(String methods) throws IOException {
        user.write(
                "model.py",
                "from omerta import sim\nclass Node(sim.Node):\n" + methods.indent(1) + "sim.serve(Node)\n");
    }

    private List<String> history() throws IOException {
        try (InputStream in =
                new GZIPInputStream(Files.newInputStream(user.folder().resolve("out/latest/history.csv.gz")))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", textBlock = """
            register, cas: true => null => the history is linearizable => first at
            key-value, cas: true => null => the history is linearizable => (key
            set => [] => the set loses and invents no element => a final read lacks
            broadcast => [] => every server delivers each message once => a final read lacks
            counter, decrements: true => 0 => the counter counts each addition once => the acknowledged additions sum to
            unique-ids => 0 => no id is generated twice => was generated twice
            """)
    void eachServiceHoldsUnderFaultsUnlessItsServerForgets(
            String type, String initial, String property, String evidence) {
        String clients = "workload.clients={until: 4 s, type: " + type + "}";
        assertSays(
                user.omerta(0, "run ~/s.yaml", FAULTS, clients, "workload.settings={initial: " + initial + "}"),
                "held          " + property);
        assertSays(
                user.omerta(
                        1,
                        "run ~/s.yaml",
                        FAULTS,
                        clients,
                        "workload.settings={bug: forgets, initial: " + initial + "}"),
                evidence);
    }

    @Test
    void theRunFolderHasTheHistoryWithItsWitnessAndReplays() throws IOException {
        String output = user.omerta(
                1, "run ~/s.yaml --replications 1", "workload.settings={bug: stale}", "workload.clients.until=10 s");
        assertSays(output, "no order of these operations", "asks node_");
        assertSays(
                history().get(0),
                "id,client,server,called_s,ended_s,final,conflicts,op,key,value,expected,outcome,result");
        long conflicting = history().stream()
                .filter(row -> row.matches(".*,1,(read|write),.*"))
                .count();
        assertTrue(conflicting >= 2 && conflicting <= 4, conflicting + " operations");
        assertSays(user.omerta(0, "replay ~/out/latest"), "identical");
    }

    @Test
    void theKeyThenPostponesTheFinalReads() throws IOException {
        user.omerta(0, "run ~/s.yaml --replications 1", "then={after: 30 s}");
        assertEquals(
                3,
                history().stream()
                        .filter(row -> row.matches(".*,30,30\\.\\d+,1,0,read,.*"))
                        .count());
    }

    @Test
    void theKeyThenCountsFromTheLatestArrivalOfADelayedMessage() throws IOException {
        user.omerta(
                0,
                "run ~/s.yaml --replications 1",
                "then={after: 30 s}",
                "faults=[{type: delay-message, duration: 1 s, delay: 9 s}]");
        assertTrue(history().stream().anyMatch(row -> row.matches(".*,40,40\\.\\d+,1,0,read,.*")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"key-value, cas: true", "counter"})
    void listedOperationsGiveTheSameHistoryAsDrawnOnes(String type) throws IOException {
        List<String> changes = new ArrayList<>(List.of(
                "replications=1",
                FAULTS.replace(", node_4", "").replace("node_3", "node_2"),
                "workload.clients={until: 4 s, type: " + type + "}",
                "workload.settings={initial: " + (type.equals("counter") ? "0" : "null") + "}"));
        user.omerta(0, "run ~/s.yaml", changes.toArray(String[]::new));
        List<HistoryTable.Row> drawn = rows(false);
        ClientsSpec spec = ClientsSpec.of(ScenarioLoader.load(user.folder().resolve("s.yaml"), changes)
                .mesh()
                .workload());

        ClientsSchema.listing(spec, rows(true))
                .forEach((key, yaml) -> changes.add("workload.clients." + key + "=" + yaml));
        changes.add("workload.clients.until=1 ms");
        user.omerta(0, "run ~/s.yaml", changes.toArray(String[]::new));

        assertEquals(drawn, rows(false));
        assertTrue(drawn.stream().anyMatch(row -> row.outcome().equals("unknown")));
    }

    private List<HistoryTable.Row> rows(boolean marksFinal) throws IOException {
        return history().stream()
                .skip(1)
                .map(line -> line.split(",", -1))
                .map(cells -> new HistoryTable.Row(
                        Long.parseLong(cells[4]),
                        Integer.parseInt(cells[5]),
                        Integer.parseInt(cells[6]),
                        Math.round(Double.parseDouble(cells[7]) * 1e9),
                        Math.round(Double.parseDouble(cells[8]) * 1e9),
                        cells[11],
                        cells[12],
                        cells[13],
                        cells[14],
                        cells[15],
                        cells[16],
                        marksFinal && cells[9].equals("1"),
                        false))
                .toList();
    }

    @Test
    void thePluginOfTheManualHoldsUnderCrashesButNotUnderDuplicates() throws IOException {
        String page = Files.readString(Path.of("../docs/histories.md"));
        String[] blocks = page.substring(page.indexOf("## In Java")).split("```\\w*\n");
        user.write("Tally.java", blocks[1]);
        user.write("s.yaml", "schema_version: 2\nreplications: 2\n" + blocks[3]);

        assertSays(
                user.omerta(0, "run ~/s.yaml", "faults=[{type: crash, at: 2 s, duration: 12 s, nodes: [node_0]}]"),
                "held          the counter counts each addition once");
        assertSays(
                user.omerta(
                        1,
                        "run ~/s.yaml",
                        "faults=[{type: duplicate-message, messages: [request], duration: 2 s, probability: 1, delay: 1 ms}]"),
                "a read returned");
    }

    @Test
    void aHuntKeepsTheLastPhaseAndMinimisesALostElementToItsAddition() throws IOException {
        String output = user.omerta(
                1,
                "hunt ~/s.yaml --runs 200 --to ~/found.yaml",
                "workload.clients={type: set, until: 2 s}",
                "workload.settings={bug: forgets, initial: []}");
        assertSays(output, "a final read lacks", "1 operation");
        user.omerta(0, "run ~/found.yaml", "workload.settings.bug=none");
    }

    @Test
    void serversThatNeverReplyMakeNoProgress() throws IOException {
        model("def receive(self, sender, type, body): assert len(self.nodes) == 3 and max(self.neighbours) < 3");
        assertSays(user.omerta(1, "run ~/s.yaml"), "no read succeeded in 18 tries", "no operation succeeded");
        assertSays(
                user.omerta(2, "run ~/s.yaml", NO_LAST_PHASE, "workload.clients.operations=[]"),
                "no operation was called");
    }

    @Test
    void aSearchIsInconclusiveIfMostOfItsHistoriesAre() throws IOException {
        String[] set = {"workload.clients={type: set, until: 1 s}", "workload.settings={initial: []}"};
        assertSays(
                user.omerta(2, "hunt ~/s.yaml --faults crash-stop --runs 4 --to ~/found.yaml", set),
                "set was inconclusive in 3 of 4 runs; in the first, no final read succeeded");
        model("def receive(self, sender, type, body): pass");
        assertSays(user.omerta(2, "hunt ~/s.yaml --runs 2 --to ~/found.yaml", NO_LAST_PHASE), "no operation succeeded");
        assertSays(user.omerta(2, "minimize ~/s.yaml --to ~/found.yaml", NO_LAST_PHASE), "inconclusive in 2 of 2 runs");
    }

    /** A set whose servers tell each other of an element once, after a lag. It tolerates any delay, but no loss. */
    private void gossip(double lagSeconds) throws IOException {
        model("""
                messages = ("tell",)
                def start(self): self.all = []
                def receive(self, sender, type, body):
                    if body["op"] == "add": self.all.append(body["value"])
                    if type == "request": self.reply(body, self.all)
                    for peer in range(3):
                        if type == "request" and peer != self.id: self.after(%s, self.send, peer, "tell", body)
                """.formatted(lagSeconds));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "reorder, nodes: [node_0], probability: 1, max_delay: 9 s",
                "slow, nodes: [node_0], processing_delay: 9 s",
                "link, from: node_0, to: node_1, delay: 9 s"
            })
    void theFinalReadsWaitForMessagesThatAFaultHasDelayed(String fault) throws IOException {
        gossip(0);
        user.omerta(
                0,
                "run ~/s.yaml",
                "workload.clients={type: set, until: 2 s, timeout: 200 ms}",
                "faults=[{at: 0 s, duration: 2 s, type: " + fault + "}]");
    }

    @Test
    void minimisingKeepsTheTimeThatReplicasGetToCatchUp() throws IOException {
        gossip(5);
        user.omerta(
                1,
                "minimize ~/s.yaml --runs 80 --to ~/found.yaml",
                "workload.clients={type: set, until: 300 ms}",
                "then={after: 20 s}",
                "faults=[{type: drop-message, messages: [tell], probability: 1, duration: 6 s}]");
        user.omerta(0, "run ~/found.yaml", "faults=[]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " => ",
            value = {"[] => 6 operations", "[{type: delay-message, delay: 1 ms, duration: 1 s}] => 2 operations"})
    void minimisingAddsDelaysOnlyToAFailureThatHasSome(String faults, String size) throws IOException {
        model("""
                messages = ("note",)
                def start(self): self.count, self.usual = 0, 99
                def receive(self, sender, type, body):
                    if type == "request": return self.send(0, "note", {**body, "at": self.now})
                    self.count += 1
                    took = self.now - body["at"]
                    self.usual = min(self.usual, took)
                    self.reply(body, 0 if self.count in (1, 6) or took > self.usual + 0.005 else self.count)
                """);
        assertSays(
                user.omerta(
                        1,
                        "minimize ~/s.yaml --runs 400 --to ~/found.yaml",
                        "network.nodes=2",
                        "network.delay_law={law: constant}",
                        "workload.clients={type: unique-ids, count: 1, until: 5 s}",
                        "faults=" + faults),
                size);
    }

    @Test
    void aSetWithoutALastPhaseIsInconclusiveAndSaysWhy() {
        String[] set = {"workload.clients={type: set, until: 4 s}", "workload.settings={initial: []}", "duration=4 s"};
        assertSays(user.omerta(2, "run ~/s.yaml", set), "no final read succeeded", "remove or raise its duration");
        set[2] = "faults=[{type: crash, at: 1 s, duration: forever, nodes: [node_2]}]";
        assertSays(user.omerta(2, "run ~/s.yaml", set), "a fault never ends");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
            self.send(sender, "reply", 7) => 3 => the body of a reply has the request's "id"
            self.send(sender, "reply", {"id": body["id"], "vaule": 1}) => 3 => optionally "value"
            self.send(sender, "reply", {"id": body["id"], "outcome": "no"}) => 3 => must be ok, failed or unknown
            self.send(sender, "request", body) => 3 => the servers are the nodes 0 to 2
            self.reply({**body, "id": 999}) => 1 => a reply with the id 999, which that client has not called
            self.call("read") => 3 => the ready-made clients record the history
            self.refuse(body) => 1 => no operation succeeded
            """)
    void aWrongReplyIsExplained(String action, int status, String message) throws IOException {
        model("def receive(self, sender, type, body): " + action);
        assertSays(user.omerta(status, "run ~/s.yaml"), message);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
            self.result(self.call("write", [2**80])); self.result(self.call("read"), [2**80]) => 0 => the history is linearizable
            self.result(self.call("write", 1)); self.result(self.call("read")) => 1 => 1.000 to 1.000 s  node_1: read() = null
            self.result(7) => 3 => node_1 recorded a result without a call
            self.busy(0.1); self.result(7) => 3 => node_1 recorded a result without a call
            id = self.call("read"); self.result(id); self.result(id) => 3 => node_1 recorded a second result
            self.call("get") => 3 => knows only read, write, cas
            """)
    void aModelRecordsItsOwnHistoryInTrueTime(String action, int status, String message) throws IOException {
        model("def start(self): self.id == 1 and self.after(1, self.act)\ndef act(self): " + action);
        user.write(
                "s.yaml",
                SCENARIO.replace("clients: {type: register, until: 4 s}", "history: {type: register}\nduration: 2 s"));
        assertSays(
                user.omerta(
                        status,
                        "run ~/s.yaml",
                        "faults=[{type: clock, at: 0 s, duration: 5 s, nodes: all, offset: 20 s}]"),
                message);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", textBlock = """
            network.nodes=3 => for three servers, set it to 6
            workload.clients={type: set} => such as until: 10 s
            workload.clients.keys=5 => choose the type key-value
            workload.history={type: set} => remove "history"
            workload.clients.operations=[{id: 1, at: 0 s, client: 2, server: 0, op: read}] => the clients 3 to 5
            workload.clients.operations=[{id: 1, at: 0 s, client: 3, server: 0, op: write}] => write needs a value
            """)
    void aWrongKeyIsExplained(String change, String message) {
        assertSays(user.omerta(3, "validate ~/s.yaml", change), message);
    }
}
