package io.omerta.cli.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import io.modelcontextprotocol.client.McpClient;
import io.modelcontextprotocol.client.McpSyncClient;
import io.modelcontextprotocol.client.transport.ServerParameters;
import io.modelcontextprotocol.client.transport.StdioClientTransport;
import io.modelcontextprotocol.json.jackson2.JacksonMcpJsonMapper;
import io.modelcontextprotocol.spec.McpSchema.CallToolRequest;
import io.modelcontextprotocol.spec.McpSchema.CallToolResult;
import io.modelcontextprotocol.spec.McpSchema.TextContent;
import io.modelcontextprotocol.spec.McpSchema.Tool;
import io.omerta.cli.Omerta;
import io.omerta.cli.SmallScenario;
import io.omerta.cli.Transcript;
import io.omerta.cli.process.ThisProgram;
import io.omerta.cli.terminal.CliExit;
import java.io.IOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The protocol's own client, and the program as an agent's host starts it. */
class McpCommandTest {
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final List<String> SAID = new CopyOnWriteArrayList<>();

    private static final String SECRET = "opensesame";

    @TempDir
    private static Path folder;

    private static McpSyncClient client;
    private static ProcessHandle serverOfClient;

    @BeforeAll
    static void connect() throws IOException {
        List<String> words = server();
        words.addAll(List.of(
                "--scenarios", Files.createDirectory(folder.resolve("open")).toString()));
        Files.createDirectory(folder.resolve("node"));
        Files.writeString(folder.resolve("node/identity.key"), "{\"secret\": \"" + SECRET + "\"}\n");
        ServerParameters program = ServerParameters.builder(words.get(0))
                .args(words.subList(1, words.size()))
                .build();
        List<ProcessHandle> others = ProcessHandle.current().children().toList();
        client = McpClient.sync(new StdioClientTransport(program, new JacksonMcpJsonMapper(new JsonMapper())))
                .requestTimeout(PATIENCE)
                .initializationTimeout(PATIENCE)
                .progressConsumer(progress -> SAID.add(progress.message()))
                .build();
        var unused = client.initialize();
        serverOfClient = ProcessHandle.current()
                .children()
                .filter(child -> !others.contains(child))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> server() {
        List<String> words = new ArrayList<>(ThisProgram.words());
        words.add(1, "-XX:ActiveProcessorCount=3"); // from three on, Java's shared threads are bounded
        words.addAll(List.of("mcp", "--data", folder + "/node", "--out", folder + "/results"));
        return words;
    }

    @AfterAll
    static void end() {
        assertTrue(client.closeGracefully());
    }

    private static CallToolResult call(String tool, Map<String, Object> arguments) {
        return client.callTool(CallToolRequest.builder(tool)
                .arguments(arguments)
                .meta(Map.of("progressToken", tool))
                .build());
    }

    private static String text(CallToolResult result) {
        return ((TextContent) result.content().get(0)).text();
    }

    @Test
    void everyToolSaysWhatItDoesAndTakes() {
        List<Tool> tools = client.listTools().tools();
        assertEquals(33, tools.size());
        for (Tool tool : tools) {
            assertTrue(tool.description().length() > 20, tool.name());
            assertEquals("object", tool.inputSchema().get("type"), tool.name());
        }
    }

    @Test
    void onlySimulationToolsSayThatTheyDestroyNothingAndReachNothing() {
        for (Tool tool : client.listTools().tools()) {
            Boolean expected = tool.name().matches("(scenario|result|challenge)_.*") ? Boolean.FALSE : null;
            assertEquals(expected, tool.annotations().destructiveHint(), tool.name());
            assertEquals(expected, tool.annotations().openWorldHint(), tool.name());
        }
    }

    @Test
    void withProgramsNoToolSaysSo() throws Exception {
        List<String> words = server();
        words.add("--programs");
        Process server = new ProcessBuilder(words).start();
        try (Writer host = server.outputWriter(StandardCharsets.UTF_8)) {
            host.append("{\"jsonrpc\": \"2.0\", \"id\": 1, \"method\": \"tools/list\"}\n")
                    .flush();
            String tools = server.inputReader(StandardCharsets.UTF_8).readLine();
            assertTrue(tools.contains("scenario_run") && tools.contains("readOnlyHint"), tools);
            assertFalse(tools.contains("destructiveHint") || tools.contains("openWorldHint"), tools);
        }
        assertEquals(0, server.waitFor());
    }

    /** In o200k_base, a token of this list has 4.2 to 4.3 characters. */
    @Test
    void theToolListStaysUnder6000Tokens() throws Exception {
        Process server = new ProcessBuilder(server()).start();
        try (Writer host = server.outputWriter(StandardCharsets.UTF_8)) {
            host.append("{\"jsonrpc\": \"2.0\", \"id\": 1, \"method\": \"tools/list\"}\n")
                    .flush();
            int length = server.inputReader(StandardCharsets.UTF_8).readLine().length();
            assertTrue(length < 6_000 * 4.2, length + " characters");
        }
        assertEquals(0, server.waitFor());
    }

    @Test
    void aScenarioInTheCallIsCheckedRunAndRead() throws IOException {
        Map<String, Object> scenario = Map.of("text", SmallScenario.GOSSIP);
        assertFalse(call("scenario_validate", scenario).isError());
        CallToolResult ran = call("scenario_run", scenario);
        assertFalse(ran.isError(), text(ran));
        String run = text(ran)
                .lines()
                .filter(line -> line.startsWith("report"))
                .findFirst()
                .orElseThrow()
                .replaceFirst("report +", "")
                .replace("/index.html", "");
        assertTrue(text(call("result_read", Map.of("run", run))).contains("metrics.csv"));
        String metrics = text(call("result_read", Map.of("run", run, "file", "metrics.csv")));
        assertTrue(metrics.contains("network.sent"), metrics);
        String replayed = text(ran).replaceFirst("(?s).*\nreplay +\\S+ run (\\S+).*", "$1");
        assertEquals(SmallScenario.GOSSIP, Files.readString(Path.of(replayed)));
        assertFalse(text(ran).contains("warning_ids"), text(ran));
    }

    @Test
    void aRunNamesEachIdOfItsWarningsOnce() {
        List<String> unused = List.of("network.groups={a: {count: 1}, b: {count: 1}}");
        String answer = text(call("scenario_run", Map.of("text", SmallScenario.GOSSIP, "set", unused)));

        assertTrue(answer.endsWith("\nwarning_ids  [\"unused_setting\"]\n"), answer);
    }

    @Test
    void aRunInTheBackgroundReturnsAHandleForItsResult() throws IOException {
        String handle = new JsonMapper()
                .readTree(text(call("scenario_run", Map.of("text", SmallScenario.GOSSIP, "background", true))))
                .path("handle")
                .asText();
        String answer = text(call("machine_output", Map.of("handle", handle, "wait_seconds", 280)));
        assertTrue(new JsonMapper().readTree(answer).path("result").asText().contains("index.html"), answer);
    }

    @Test
    void whatIsWrongWithAScenarioIsSaidWithItsLine() {
        CallToolResult wrong = call("scenario_validate", Map.of("text", SmallScenario.GOSSIP + "\nworklod: {}\n"));
        assertTrue(wrong.isError());
        assertTrue(text(wrong).contains("unknown key \"worklod\""), text(wrong));
        // The client hands progress over on another thread.
        assertTimeoutPreemptively(PATIENCE, () -> {
            while (SAID.stream().noneMatch(line -> line.contains("worklod"))) {
                Thread.sleep(10);
            }
        });
    }

    @Test
    void callsThatRunNothingStartOneProcessInAll() throws IOException {
        assertTrue(text(call("scenario_explain", Map.of())).contains("schema_version"));
        List<ProcessHandle> workers = serverOfClient.children().toList();
        assertEquals(1, workers.size());

        Path file = SmallScenario.write(folder.resolve("open"), "edited.yaml", SmallScenario.GOSSIP);
        assertFalse(call("scenario_validate", Map.of("file", file.toString())).isError());
        Files.writeString(file, SmallScenario.GOSSIP + "\nsead: 1\n");
        assertTrue(call("scenario_validate", Map.of("file", file.toString())).isError());
        assertTrue(text(call("challenge_list", Map.of())).contains("unpaid-vm"));

        assertEquals(workers, serverOfClient.children().toList());
    }

    @Test
    void argumentsThatDoNotFitAreRefused() {
        assertTrue(call("machine_rent", Map.of("minutes", "many")).isError());
        String refusal = text(call("swarm_run", Map.of("command", "true", "sum", 1, "args", List.of(1, 2))));
        assertTrue(refusal.contains("the node is not running"), refusal);
        assertTrue(call("machine_rent", Map.of("minutes", 5, "price", 3)).isError());
        assertTrue(text(call("scenario_run", Map.of())).contains("give either file or text"));
    }

    @Test
    void onlyResultsAreReadAsResults() {
        assertRefused("is none of the results", call("result_read", Map.of("run", "..", "file", "node/identity.key")));
    }

    private static void assertRefused(String reason, CallToolResult result) {
        assertTrue(result.isError() && text(result).contains(reason), text(result));
        assertFalse(text(result).contains(SECRET), text(result));
    }

    @Test
    void noMessageQuotesAFileOfTheOwner() {
        String key = folder.resolve("node/identity.key").toString();
        assertRefused("agents read files only in", call("scenario_validate", Map.of("file", key)));
        assertRefused("agents read files only in", call("scenario_validate", Map.of("file", "@" + key)));
        assertRefused("a key is written like", call("scenario_explain", Map.of("key", "@" + key)));
        assertRefused(
                "agents read files only in",
                call("scenario_run", Map.of("text", SmallScenario.GOSSIP, "set", List.of("network.preset=" + key))));
    }

    @Test
    void aScenarioInAFolderThatWasOpenedIsRead() throws IOException {
        Path scenario = SmallScenario.write(folder.resolve("open"), "small.yaml", SmallScenario.GOSSIP);
        assertTrue(text(call("scenario_validate", Map.of("file", scenario.toString())))
                .contains("valid: gossip"));
    }

    @Test
    void aPluginElsewhereIsNotRun() throws IOException {
        Path source = Files.writeString(folder.resolve("Model.java"), SECRET);
        assertRefused(
                "is not run",
                call("scenario_validate", Map.of("text", SmallScenario.GOSSIP + "plugins: [" + source + "]\n")));
    }

    @Test
    void noLanguageModelIsAskedWithTheOwnersKeys() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String scenario = """
                    schema_version: 1
                    network: {preset: omerta, nodes: 20}
                    duration: 1 min
                    workload: {type: sessions, until: lock}
                    agents:
                      conversations: {mode: live}
                      members:
                        - name: buyer
                          nodes: [node_0]
                          decides: {type: llm, model: any, goal: Buy., base_url: "http://127.0.0.1:%d", key_variable: PATH}
                    """.formatted(server.getLocalPort());
            assertRefused("asks no language model", call("scenario_run", Map.of("text", scenario, "minutes", 1)));
        }
    }

    @Test
    void aRunKeepsNoOtherCallWaitingAndEndsWithTheServer() throws Exception {
        Process server = new ProcessBuilder(server())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        Optional<ProcessHandle> run = Optional.empty();
        try (Writer asking = server.outputWriter(StandardCharsets.UTF_8)) {
            asking.append("""
                    {"jsonrpc": "2.0", "id": 1, "method": "initialize", "params": {"protocolVersion": "2025-03-26"}}
                    {"jsonrpc": "2.0", "method": "notifications/initialized"}
                    {"jsonrpc": "2.0", "id": 2, "method": "tools/call", "params": {"name": "scenario_run", "arguments": {"text": %s}}}
                    """.formatted(new TextNode(SmallScenario.LONG.formatted("1 h"))))
                    .flush();
            for (long until = System.nanoTime() + PATIENCE.toNanos(); run.isEmpty(); Thread.sleep(200)) {
                assertTrue(server.isAlive() && System.nanoTime() - until < 0, "no run has begun");
                run = server.children().findFirst();
            }
            asking.append("""
                    {"jsonrpc": "2.0", "id": 3, "method": "tools/call", "params": {"name": "scenario_explain"}}
                    """).flush();
            Stream<String> answers = server.inputReader(StandardCharsets.UTF_8).lines();
            String next = assertTimeoutPreemptively(
                    PATIENCE, () -> answers.skip(1).findFirst().orElseThrow());
            assertTrue(next.contains("\"id\":3") && next.contains("schema_version"), next);
        }
        try {
            assertFalse(run.get().onExit().get(1, TimeUnit.MINUTES).isAlive());
        } finally {
            run.get().destroyForcibly();
        }
    }

    @Test
    void theKeysOfTheNodeAreNotAmongWhatIsOpened() {
        Transcript transcript = Transcript.ofFiles();
        assertEquals(
                CliExit.INVALID_INPUT.code(),
                Omerta.run(transcript.terminal(), "mcp", "--data", folder + "/node", "--out", folder.toString()));
        assertTrue(transcript.err().contains("agents could read the keys in"), transcript.err());
    }

    @Test
    void anAgentMaySpendNothingUnlessItsOwnerSaysSo() {
        assertRefused("agents may spend 0 credits in 24 hours", call("machine_rent", Map.of("minutes", 5)));
    }

    @Test
    void aStoppedNodeIsNamedWithTheCommandThatStartsIt() {
        for (String tool : List.of("machine_list", "machine_offers", "machine_images")) {
            assertRefused("omerta node start", call(tool, Map.of()));
        }
    }
}
