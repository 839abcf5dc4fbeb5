package io.omerta.cli.maelstrom;

import static io.omerta.cli.scenario.Workspace.assertSays;
import static io.omerta.cli.scenario.Workspace.assertShown;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.process.ThisProgram;
import io.omerta.cli.scenario.Workspace;
import io.omerta.node.machine.Languages;
import io.omerta.scenarios.hunt.Budget;
import io.omerta.scenarios.hunt.FaultModel;
import io.omerta.scenarios.hunt.Hunt;
import io.omerta.scenarios.hunt.Trials;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.load.yaml.Confinement;
import io.omerta.sim.replication.CancellationToken;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands on Python nodes, and the guide maelstrom.md. */
class MaelstromIT {
    private static final String PAGE = "maelstrom.md";

    private Workspace user = new Workspace(Path.of(""));

    @BeforeEach
    void copyExamples(@TempDir Path folder) throws IOException {
        Languages.requirePython();
        user = new Workspace(folder);
        for (String name : List.of("node.py", "broadcast.py", "echo.py")) {
            user.write(name, Files.readString(Path.of("examples/maelstrom/python", name)));
        }
    }

    private void scenario(String program, String options) {
        user.omerta(0, "new maelstrom ~/" + program + " --to ~/s.yaml --test-count 1 " + options);
    }

    /** An echo node that runs a statement at each request. */
    private void echo(String statement) throws IOException {
        user.write(
                "own.py",
                "from node import Node\nnode = Node()\n@node.on\nasync def echo(body):\n    " + statement
                        + "\n    return {'echo': body['echo']}\nnode.run()\n");
        scenario("own.py", "-w echo --node-count 1 --time-limit 2");
    }

    @Test
    void theGuideGoesFromASolutionToAReplayedFailure() throws IOException {
        String command = Files.readAllLines(Path.of("../docs", PAGE)).stream()
                .filter(line -> line.startsWith("$ omerta new "))
                .findFirst()
                .orElseThrow()
                .replace("$ omerta ", "")
                .replace(" broadcast.py", " ~/broadcast.py --to ~/broadcast.yaml");
        user.omerta(0, command);
        assertShown(PAGE, "run broadcast", user.omerta(0, "run ~/broadcast.yaml"));
        assertShown(PAGE, "hunt", user.omerta(1, "hunt ~/broadcast.yaml --runs 100 --budget 1h --to ~/found.yaml"));
        String page = user.omerta(0, "view ~/found.yaml --out ~/out").replaceFirst("(?s).*?~/(\\S+\\.html).*", "$1");
        assertSays(user.recording(page), "broadcast_ok", "read_ok", "n0", "c1");
        user.omerta(1, "run ~/found.yaml");

        user.write("broadcast.py", user.read("broadcast.py").replace(" or HAS_BUG", ""));
        Files.writeString(user.folder().resolve("node.py"), user.read("node.py") + "# edited\n");
        user.omerta(0, "replay ~/out/latest");
        user.omerta(0, "run ~/found.yaml");
    }

    @Test
    void aScriptWithinAPackageImportsItAndReplaysFromTheCopy() throws IOException {
        user.write("src/own/__init__.py", "");
        user.write("src/own/node.py", user.read("node.py"));
        user.write("src/own/nodes/__init__.py", "");
        user.write("src/own/nodes/echo.py", user.read("echo.py").replace("from node import", "from own.node import"));
        scenario("src/own/nodes/echo.py", "-w echo --node-count 1 --time-limit 2");
        assertSays(user.omerta(0, "run ~/s.yaml"), "4 files recorded");

        user.write("src/own/node.py", "raise SystemExit(9)\n");
        assertSays(user.omerta(0, "replay ~/out/latest"), "identical");
        assertSays(user.omerta(3, "run ~/s.yaml"), "status 9");
    }

    @Test
    void aScriptsPackageHidesNoStandardModule() throws IOException {
        user.write("statistics/__init__.py", "");
        user.write("statistics/node.py", user.read("node.py") + "from statistics import mean\n");
        user.write("statistics/echo.py", user.read("echo.py"));
        scenario("statistics/echo.py", "-w echo --node-count 1 --time-limit 2");
        assertSays(user.omerta(0, "run ~/s.yaml"), "held");
    }

    @Test
    void aScriptBehindALinkIsRecordedWithItsImports() throws IOException {
        Files.createSymbolicLink(
                Files.createDirectory(user.folder().resolve("bin")).resolve("link.py"), Path.of("../echo.py"));
        scenario("bin/link.py", "-w echo --node-count 1 --time-limit 2");
        assertSays(user.omerta(0, "run ~/s.yaml"), "2 files recorded");
        assertSays(user.omerta(0, "replay ~/out/latest"), "identical");
    }

    @Test
    void aHuntOnlyCutsServersAndDelaysMessagesUnlessAskedForMore() {
        scenario("echo.py", "-w echo --node-count 2 --concurrency 30 --time-limit 1");
        for (FaultModel model : List.of(FaultModel.DEFAULT, FaultModel.of(List.of(), 2, null))) {
            Set<String> kinds = new TreeSet<>();
            Hunt.Result result = Hunt.run(
                    ScenarioLoader.load(user.folder().resolve("s.yaml"), List.of()),
                    Set.of(),
                    model,
                    new Trials(new Budget(20, Long.MAX_VALUE, () -> 0, new CancellationToken())),
                    (draft, trial, covered) -> {
                        for (int i = 0; i < draft.length("faults"); i++) {
                            kinds.add(String.valueOf(draft.value("faults[" + i + "].type")));
                            String groups = String.valueOf(draft.yaml("faults[" + i + "].groups"));
                            assertFalse(groups.matches(".*(c\\d|kv|others|fraction).*"), groups);
                        }
                    });
            assertNull(result.failing());
            assertEquals(Set.of("delay-message", "partition"), kinds);
        }
        assertSays(user.omerta(0, "hunt ~/s.yaml --faults crash --runs 5 --to ~/none.yaml"), "per run of crash");
    }

    @Test
    void messagesAndStableLatenciesFollowFromTheTopology() throws IOException {
        scenario("broadcast.py", "-w broadcast --node-count 3 --topology line --latency 100");
        String calls = "workload.clients.operations=[{id: 1, at: 1 s, client: 6, server: 0, op: broadcast, value: 1},"
                + " {id: 2, at: 1150 ms, client: 7, server: 2, op: read}, {id: 3, at: 1250 ms, client: 7, server: 2, op: read}]";
        String said = user.omerta(0, "run ~/s.yaml", calls).replaceAll(" +", " ");
        // Two hops with their acknowledgements, for three operations and three final reads.
        assertSays(said, "maelstrom.messages_per_operation 0.66", "maelstrom.stable_latency.max 149.");
    }

    @Test
    void aSlowGossipAlongALineHasTimeToCatchUp() throws IOException {
        user.write("slow.py", """
                import asyncio
                from node import Node
                node, seen = Node(), set()
                async def spread(neighbours):
                    while True:
                        await asyncio.sleep(5)
                        for each in neighbours: node.send(each, {'type': 'gossip', 'seen': sorted(seen)})
                @node.on
                async def topology(body): node.spawn(spread(body['topology'][node.id])); return {}
                @node.on
                async def gossip(body): seen.update(body['seen'])
                @node.on
                async def broadcast(body): seen.add(body['message']); return {}
                @node.on
                async def read(body): return {'messages': sorted(seen)}
                node.run()
                """);
        scenario("slow.py", "-w broadcast --topology line");
        user.omerta(0, "hunt ~/s.yaml --to ~/none.yaml --budget 1h --runs 10");
        assertSays(user.omerta(1, "run ~/s.yaml", "workload.clients.settle=5 s"), "a final read lacks");
    }

    @Test
    void aNodeThatMaelstromFailsDoesNotHold() throws IOException {
        user.write("own.py", user.read("echo.py").replace("return {", "return {'also': 1, "));
        scenario("own.py", "-w echo --node-count 1 --time-limit 2");
        assertSays(user.omerta(1, "run ~/s.yaml"), "has the further field \"also\"");

        user.write("own.py", """
                from node import Node
                node, values = Node(), {}
                @node.on
                async def read(body): return {'value': values.get(body['key'])}
                @node.on
                async def write(body): values[body['key']] = body['value']; return {}
                @node.on
                async def cas(body): return {'type': 'error', 'code': 22}
                node.run()
                """);
        assertSays(
                user.omerta(2, "run ~/s.yaml", "workload.test=lin-kv", "workload.availability=0"), "no cas succeeded");
    }

    @Test
    void aSearchWhoseTimeEndsAfterAFewRunsIsInconclusive() throws IOException {
        echo("import hashlib; hashlib.pbkdf2_hmac('sha256', b'', b'', 100_000)");
        assertSays(user.omerta(2, "hunt ~/s.yaml --budget 3s --to ~/none.yaml"), "inconclusive", "raise --budget");
    }

    @Test
    void aServiceIsALatencyAway() throws IOException {
        echo("await node.call('lin-kv', {'type': 'read', 'key': 1})");
        String said = user.omerta(0, "run ~/s.yaml", "network.preset.latency=40 ms");
        assertSays(said.replaceAll(" +", " "), "operations.latency.p50 80.2");
    }

    @Test
    void aSweepVariesTheNumberOfServers() throws IOException {
        scenario("echo.py", "-w echo --time-limit 1");
        user.write("s.yaml", user.read("s.yaml") + "sweep: {axes: [{key: network.nodes.servers, values: [1, 2]}]}\n");
        assertSays(user.omerta(0, "sweep ~/s.yaml"), "network.nodes.servers");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    print('got one', flush=True)  | workload.timeout=10 s | not a JSON object: got one | standard error
                    while True: pass              | workload.timeout=1 s  | n0                         | workload.timeout
                    pass                          | workload.interpreter=[no-such-python] | no-such-python | install
                    """)
    void badInputIsNoVerdict(String statement, String change, String cause, String wayOut) throws IOException {
        echo(statement);
        String said = user.omerta(3, "run ~/s.yaml", change);
        assertSays(said, cause, wayOut);
        assertFalse(said.contains("violated") || said.contains("\tat "), said);
    }

    @Test
    void nodesThatShareAFileGetNoVerdictButMayShareALog() throws IOException {
        ids("open('shared', 'a').write('x'); return {'id': [node.id, body['msg_id']]}");
        user.write(
                "own.py",
                user.read("own.py")
                        .replaceFirst("\n", "; from importlib.metadata import distributions; list(distributions())\n"));
        assertSays(user.omerta(0, "run ~/s.yaml"), "writes to the file shared goes to the log instead");
        for (String other : List.of(
                "open('shared')", "__import__('os').path.exists('shared')", "__import__('os').access('shared', 0)")) {
            user.write(
                    "own.py",
                    user.read("own.py")
                            .replaceFirst(
                                    "(?m)^    .*;",
                                    "    open('shared', 'a') if node.id == 'n0' else body['msg_id'] > 2 and " + other
                                            + ";"));
            assertSays(user.omerta(3, "run ~/s.yaml"), "n1 keeps state in the file shared at own.py:5", "lin-kv");
        }
    }

    @Test
    void aNodeThatListsTheFilesThatItWritesGetsNoVerdict() throws IOException {
        ids("open(str(body['msg_id']), 'w'); return {'id': [node.id, len(__import__('glob').glob('*'))]}");
        assertSays(user.omerta(3, "run ~/s.yaml"), "keeps state in the file . at own.py:5");
        user.write("own.js", "const fs = require('fs');\nfs.readdirSync('.');\nfs.writeFileSync('first', '');\n");
        Files.delete(user.folder().resolve("s.yaml"));
        scenario("own.js", "-w unique-ids");
        assertSays(user.omerta(3, "run ~/s.yaml"), "keeps state in the file first at own.js:3");
    }

    @Test
    void aPartitionThatHoldsUpTheSetupIsNoLackOfAvailability() throws IOException {
        ids("return {'id': [node.id, body['msg_id']]}");
        user.write("own.py", user.read("own.py").replace("node.run()", """
                                @node.on
                                async def hello(body): return {}
                                @node.on
                                async def init(body):
                                    await node._init(body)
                                    while (await node.call(node.peers[0], {'type': 'hello'}))['type'] == 'error': pass
                                    return {}
                                node.run()"""));
        assertSays(
                user.omerta(
                        0,
                        "run ~/s.yaml",
                        "workload.clients.until=30 s",
                        "faults=[{type: partition, at: 0 s, duration: 12 s, groups: [[n0], [n1]]}]"),
                "held          every operation succeeds");
    }

    @Test
    void aNodeThatDoesNotRepeatGetsNoVerdict() throws IOException {
        Assumptions.assumeTrue(Files.exists(Path.of("/proc/self")));
        echo(
                "import posix; node.send(node.id, {'type': 'x', 'in_reply_to': 0, 'at': posix.stat('/proc/self').st_ino})");
        assertSays(user.omerta(3, "run ~/s.yaml"), "does not repeat", "one answer:");
    }

    @Test
    void anExitIsAViolationThatShowsWhatTheNodePrinted() throws IOException {
        echo("import os, sys; print('ValueError: no', file=sys.stderr, flush=True); os._exit(7)");
        assertSays(user.omerta(1, "run ~/s.yaml"), "the program neither exits nor hangs", "n0 exited with status 7");
        assertTrue(user.rows("log").toString().contains("ValueError: no"));
    }

    @Test
    void eventsSavesTheInputOfOneServer() throws IOException {
        scenario("echo.py", "-w echo --node-count 2 --time-limit 2");
        assertSays(user.omerta(0, "events ~/s.yaml --node n1 --to ~/events"), "messages to n1");
        List<String> lines = user.read("events").lines().toList();
        assertSays(lines.get(0), "\"node_id\":\"n1\"");
        assertTrue(
                lines.size() > 1 && lines.stream().allMatch(line -> line.contains("\"dest\":\"n1\"")), lines::toString);
        assertSays(user.omerta(3, "events ~/s.yaml --node c1 --to ~/events"), "allowed: n0 to n1");
    }

    @Test
    void aClientKeepsItsServerSoIdsFromMessageIdsCollideOnlyWithMoreClients() throws IOException {
        ids("return {'id': [node.id, body['msg_id']]}");
        user.omerta(0, "run ~/s.yaml");
        assertSays(user.omerta(1, "run ~/s.yaml", "network.nodes.clients=4"), "generated twice");
    }

    @Test
    void availabilityIsOwedDuringAPartitionOfServersOnly() throws IOException {
        ids(
                "return {'id': [node.id, body['msg_id']]} if node.id == 'n0' else await node.call('n0', body) | {'id': body['msg_id']}");
        assertSays(user.omerta(0, "run ~/s.yaml"), "held          every operation succeeds");
        assertSays(
                user.omerta(1, "hunt ~/s.yaml --runs 30 --budget 1h --to ~/found.yaml"),
                "violated  every operation succeeds",
                "the generate at n1");
        assertSays(
                user.omerta(2, "run ~/s.yaml", "faults=[{type: crash, at: 1 s, duration: 1 s, nodes: [n1]}]"),
                "availability was not checked where a fault was no partition",
                "remove workload.availability");
        assertSays(
                user.omerta(2, "run ~/s.yaml", "network.links=[{from: c1, to: n0, loss: 0.9}]"),
                "availability was not checked where the network lost a client's message");
        assertSays(
                user.omerta(2, "run ~/s.yaml", "network.links=[{from: c2, to: n1, delay: 3 s}]"),
                "availability was not checked where a client's message took half");
        user.omerta(2, "run ~/s.yaml", "faults=[{type: partition, at: 1 s, duration: 1 s, groups: [[n1], others]}]");
    }

    @ParameterizedTest
    @CsvSource({
        "7, 3, 2, no operation succeeded",
        "7, 3, 2, no operation ran after",
        "7, 20, 0, held          every operation succeeds",
        "11, 20, 1, violated      every operation",
        "999, 10, 1, violated      every operation"
    })
    void availabilityIsOwedAfterASetupOfUpToTenSeconds(int setup, int until, int status, String verdict)
            throws IOException {
        ids("return {'id': [node.id, body['msg_id']]}");
        user.write(
                "own.py",
                "import json, sys, time\nprint(json.dumps({'src': 'n0', 'dest': 'n0', 'body': {'type': 'x', 'in_reply_to': 0}}), flush=True)\ntime.sleep("
                        + setup + ")\n" + user.read("own.py"));
        assertSays(user.omerta(status, "run ~/s.yaml", "workload.clients.until=" + until + " s"), verdict);
    }

    private void ids(String statement) throws IOException {
        user.write(
                "own.py",
                "from node import Node\nnode = Node()\n@node.on\nasync def generate(body):\n    " + statement
                        + "\nnode.run()\n");
        scenario("own.py", "-w unique-ids --node-count 2 --time-limit 3 --availability total");
    }

    @Test
    void anAgentsScenarioIsRefusedUnlessTheOwnerAllowsPrograms() throws Exception {
        scenario("echo.py", "-w echo");
        List<String> words = new ArrayList<>(ThisProgram.words());
        words.addAll(1, new Confinement(List.of(user.folder()), user.folder().resolve("out")).options());
        words.addAll(List.of("run", user.folder().resolve("s.yaml").toString()));
        Process omerta = new ProcessBuilder(words).redirectErrorStream(true).start();
        assertSays(new String(omerta.getInputStream().readAllBytes(), StandardCharsets.UTF_8), "omerta mcp --programs");
        assertEquals(3, omerta.waitFor());
    }
}
