package io.omerta.cli.scenario;

import static io.omerta.cli.scenario.Workspace.assertSays;
import static io.omerta.cli.scenario.Workspace.assertShown;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.sun.net.httpserver.HttpServer;
import io.modelcontextprotocol.client.McpClient;
import io.modelcontextprotocol.client.McpSyncClient;
import io.modelcontextprotocol.client.transport.ServerParameters;
import io.modelcontextprotocol.client.transport.StdioClientTransport;
import io.modelcontextprotocol.json.jackson2.JacksonMcpJsonMapper;
import io.modelcontextprotocol.spec.McpSchema.CallToolRequest;
import io.modelcontextprotocol.spec.McpSchema.TextContent;
import io.omerta.cli.process.ThisProgram;
import io.omerta.node.machine.Languages;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.network.plan.Flaw;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code omerta redteam} on a user's protocol, from the command line, with a scripted model and over MCP. */
class OwnProtocolAttacksIT {
    private static final String PAGE = "attacking.md";
    private static final String CRASH =
            "{\"type\": \"crash\", \"at\": \"530 ms\", \"duration\": \"1 s\", \"nodes\": [\"node_7\"]}";
    private static final String IDLE =
            "{\"type\": \"pause\", \"at\": \"1900 ms\", \"duration\": \"1 ms\", \"nodes\": [\"node_0\"]}";
    private static final String RESTART = """
                {"type": "crash", "at": "1244 ms", "duration": "1 ms", "nodes": ["node_1"]}, {"type": "seed", "value": 408511608}""";
    private static final String DUPLICATE = """
                {"type": "duplicate", "at": "0 s", "nodes": "all", "probability": 1}""";
    private static final String SMALL = "~/hasty.yaml --set workload.sessions=1 ";

    private final Workspace user;

    OwnProtocolAttacksIT(@TempDir Path folder) throws IOException {
        user = new Workspace(folder);
        for (String name : List.of(
                "commit/hasty.yaml",
                "commit/hasty.omt",
                "commit/commit.omt",
                "docs/raft/raft.yaml",
                "docs/raft/Raft.java")) {
            Files.copy(
                    Path.of("../scenarios", name), folder.resolve(Path.of(name).getFileName()));
        }
        user.write("plan.json", "[" + CRASH + "]");
    }

    private String redteam(int status, String words, String... changes) {
        return user.omerta(status, "redteam --out ~/out " + words, changes);
    }

    private static String regression(String output) {
        return output.replaceFirst("(?s).*\nregression +\\S+ run (\\S+).*", "$1");
    }

    @Test
    void aSavedWinFailsTheSuiteUntilTheProtocolIsFixed() throws IOException {
        assertShown(PAGE, "redteam hasty.yaml --save", redteam(1, "~/hasty.yaml --save ~/attacks/lost-commit.yaml"));
        assertShown(PAGE, "redteam hasty.yaml --plan", redteam(1, "~/hasty.yaml --plan ~/plan.json"));
        user.omerta(1, "suite ~/attacks --out ~/out");

        user.write("hasty.omt", user.read("commit.omt"));
        assertShown(PAGE, "suite", user.omerta(0, "suite ~/attacks --out ~/out"));

        String saved = user.read("attacks/lost-commit.yaml");
        user.write("attacks/lost-commit.yaml", saved.replaceAll("at: \"?20(710 ms|.71 s)\"?", "at: 4 min"));
        assertSays(user.omerta(2, "suite ~/attacks --out ~/out"), "did not take place");

        user.write("attacks/lost-commit.yaml", saved);
        user.write("attacks/lost-commit.control/inputs/hasty.omt", user.read("commit.omt"));
        assertSays(user.omerta(1, "suite ~/attacks --out ~/out"), "still resisted");
    }

    @Test
    void aSavedLieThatNoLongerAppliesIsInconclusive() throws IOException {
        user.write("plan.json", """
            [{"type": "withhold", "nodes": ["node_19"], "messages": ["COMMIT"], "to_half": true}]""");
        redteam(1, SMALL + "--plan ~/plan.json --save ~/attacks/a.yaml", "adversary.controls=[node_19]");
        user.write("attacks/a.yaml", user.read("attacks/a.yaml").replace("node_19", "node_0"));

        assertSays(user.omerta(2, "suite ~/attacks --out ~/out"), "lies that applied");
    }

    @Test
    void theControlKeepsAPluginAsItLost() throws IOException {
        user.write("plan.json", "[" + RESTART + "]");
        redteam(1, "~/raft.yaml --plan ~/plan.json --save ~/attacks/a.yaml", "workload.bug=vote-not-persisted");
        user.write("Raft.java", user.read("Raft.java").replace(" || settings.bug() == Bug.VOTE_NOT_PERSISTED", ""));

        assertControlled();
    }

    @Test
    void theControlKeepsAProgramAsItLost() throws IOException {
        writeProgram();
        user.write("plan.json", "[" + DUPLICATE + "]");
        redteam(1, "~/scenario.yaml --plan ~/plan.json --save ~/attacks/a.yaml");
        user.write("model.py", user.read("model.py").replace("len(self.acks[key])", "len(set(self.acks[key]))"));

        assertControlled();
    }

    private void assertControlled() {
        assertSays(user.omerta(0, "run ~/attacks/a.yaml"), "without the-fix");
        assertSays(user.omerta(0, "replay ~/out/latest"), "identical");
    }

    @Test
    void eachPlanHasItsOwnExitStatus() throws IOException {
        redteam(1, SMALL + "--plan ~/plan.json");
        user.write("plan.json", "[]");
        assertSays(redteam(0, SMALL + "--plan ~/plan.json --save ~/a.yaml"), "No win in attempt 2");
        assertFalse(Files.exists(user.folder().resolve("a.yaml")));
        user.write("plan.json", "[");
        redteam(2, SMALL + "--plan ~/plan.json");
    }

    @Test
    void aViolatedExpectationBecomesAnAttackToo() {
        redteam(
                1,
                SMALL + "--plan ~/plan.json --save ~/attacks/a.yaml",
                "workload.file=commit.omt",
                "expect=[{metric: network.sent, at_most: 12}]");
        assertSays(user.omerta(1, "suite ~/attacks --out ~/out"), "messages sent is at most 12");
    }

    private void writeProgram() throws IOException {
        Languages.requirePython();
        new NewProject("quorum").writePython(user.folder());
        user.write(
                "scenario.yaml",
                user.read("scenario.yaml")
                        .replace("replications: 10", "replications: 1")
                        .replace("10 s", "2 s"));
    }

    @Test
    void aPlanSentOverMcpWinsIsMinimisedAndReplays(@TempDir Path other) throws IOException {
        writeProgram();
        user.write("raft.yaml", user.read("raft.yaml").replace("type: raft", "type: raft, bug: vote-not-persisted"));
        List<String> words = new ArrayList<>(ThisProgram.words());
        words.addAll(List.of(
                "mcp",
                "--programs",
                "--scenarios=" + user.folder(),
                "--data=" + other + "/node",
                "--out=" + other + "/out"));
        ServerParameters server = ServerParameters.builder(words.get(0))
                .args(words.subList(1, words.size()))
                .build();
        try (McpSyncClient client = McpClient.sync(
                        new StdioClientTransport(server, new JacksonMcpJsonMapper(new JsonMapper())))
                .requestTimeout(Duration.ofMinutes(5))
                .initializationTimeout(Duration.ofMinutes(2))
                .build()) {
            var unused = client.initialize();
            assertWins(client, "hasty.yaml", CRASH, "protocol.OneOutcome", "PATIENCE");
            assertWins(client, "raft.yaml", RESTART, "election-safety", "class Raft");
            assertWins(client, "scenario.yaml", DUPLICATE, "durable", "class Replica");
            assertTrue(client.closeGracefully());
        }
    }

    private void assertWins(McpSyncClient client, String file, String moves, String property, String source)
            throws IOException {
        String path = user.folder().resolve(file).toString();
        assertSays(call(client, "challenge_describe", Map.of("challenge", path)), property, source);

        String answer =
                call(client, "challenge_attempt", Map.of("challenge", path, "plan", "[" + moves + "," + IDLE + "]"));
        assertSays(answer, "Attempt 1: win", property + " is violated", "Last states: ", " from node_");
        assertFalse(Files.readString(Path.of(regression(answer))).contains("type: pause"));
        user.omerta(1, "run " + regression(answer));
        assertSays(user.omerta(0, "replay ~/out/latest"), "identical");
    }

    private static String call(McpSyncClient client, String tool, Map<String, Object> arguments) {
        return ((TextContent) client.callTool(CallToolRequest.builder(tool)
                                .arguments(arguments)
                                .build())
                        .content()
                        .get(0))
                .text();
    }

    @Test
    void aModelSeesTheStepsResumesAndReplaysWithoutItsServer() throws IOException {
        List<String> prompts = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            prompts.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            String content = "{\"choice\": {\"action\": \"plan\", \"notes\": \"\", \"moves\": ["
                    + (prompts.size() == 1 ? "" : CRASH) + "]}}";
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody()
                    .write(Json.tree(Map.of(
                                    "usage",
                                    Map.of("prompt_tokens", 9000, "completion_tokens", 50),
                                    "choices",
                                    List.of(Map.of("message", Map.of("content", content)))))
                            .toString()
                            .getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
        String command = SMALL + "--attacker llm --model-set input_usd=1 --model m --base-url http://127.0.0.1:"
                + server.getAddress().getPort() + "/v1";
        try {
            redteam(0, command + " --attempts 1");
            assertSays(redteam(1, command), "Attempt 2 wins", "after attempt 1");
        } finally {
            server.stop(0);
        }

        assertSays(prompts.get(1), "node_7 Participant in session 0: COMMIT from node_19");
        assertSays(redteam(1, command + " --replay"), "identical up to attempt 2");
    }

    @Test
    void aSearchReplaysAndNoticesAChangedAttempt() throws IOException {
        String command = SMALL + "--set workload.file=commit.omt --attacker random ";
        String log = redteam(0, command + "--attempts 30")
                .replaceFirst("(?s).*\nreport +~/(\\S+)index.html.*", "$1attempts.jsonl");
        assertSays(redteam(0, command + "--replay"), "identical up to attempt 30");

        user.write(log, user.read(log).replace("HELD", "WIN"));
        assertSays(redteam(4, command + "--replay"), "attempt 1 differs");
    }

    @Test
    void drawnWorldsFindWhatTheWrittenOneLacks() throws IOException {
        String command = SMALL + "--set workload.roles.Participant=1 --attempts 30 --worlds 9 --seed 4";
        String vary = "adversary.vary=[{key: workload.roles.Participant, values: [1, 5]}]";
        assertSays(redteam(0, command, "adversary.vary=[{key: network.nodes, values: [6]}]"), "No win in 1 world.");
        assertSays(redteam(1, command + " --save ~/a.yaml", vary), "(workload.roles.Participant=5)");
        assertSays(user.read("a.yaml"), "Participant: 5", "file: hasty.omt");
    }

    @Test
    void aScenarioThatFailsByItselfScoresNothing() {
        for (String attacker : List.of("--attacker search", "--plan ~/plan.json")) {
            assertSays(
                    redteam(2, SMALL + attacker + " --save ~/a.yaml", "faults=[" + CRASH + "]"),
                    "No score: the scenario fails without any attack");
        }
        assertFalse(Files.exists(user.folder().resolve("a.yaml")));
    }

    @Test
    void aChallengeRunsAChangedProtocolFile() throws IOException {
        Flaw.Patch patch = Flaw.PAUSE.patch().orElseThrow();
        user.write("mine.omt", ShippedTransactions.METERING.source().text().replace(patch.text(), patch.other()));
        user.write("plan.json", """
            [{"type": "rent", "at": "0 s", "name": "a", "by": "thief", "to": "node_1", "amount": "3 cr", "grace": true},
             {"type": "withhold", "at": "7 min", "lock": "a"}]""");

        assertSays(
                redteam(1, "unpaid-vm --protocol ~/mine.omt --plan ~/plan.json --save ~/a.yaml"),
                "the changed protocol",
                "the unchanged rules withstand it");
        assertSays(user.omerta(1, "run ~/a.yaml"), "violated");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ~/hasty.yaml --set adversary.faults=none | can do nothing
        ~/hasty.omt | name the scenario file
        ~/hasty.yaml --flaw pause | need a challenge
        ~/hasty.yaml --worlds 3 | adversary.vary
        ~/hasty.yaml --save ~/plan.json | exists
        ~/hasty.yaml --set adversary.faults.crahs=1 | did you mean "crash"
        ~/hasty.yaml --set adversary.controls=[node_99] | node_99
        ~/hasty.yaml --set adversary.except=[OneOutcom] | unknown property
        ~/hasty.yaml --set adversary.heal_by=1h | no time to recover
        ~/hasty.yaml --set adversary.briefing=no.md | no.md
        ~/hasty.yaml --set adversary.vary=[{"key":network.nods,"values":[9]}] | nods
        ~/hasty.yaml --set variants=[{"name":a}] | add --variant
        ~/hasty.yaml --set agents.members=[{"name":a,"nodes":[node_1],"decides":{"type":honest}}] | omerta redteam
        unpaid-vm --set seed=2 | need a scenario
        """)
    void aWrongInputNamesItsCause(String words, String message) {
        assertSays(redteam(3, words), message);
    }
}
