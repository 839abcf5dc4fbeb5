package io.omerta.cli.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.cli.process.ThisProgram;
import io.omerta.scenarios.load.challenge.TaskFile;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.task.BlindTask;
import io.omerta.sim.agents.llm.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tasks from a small protocol in which a restart exposes a missing check. */
class BlindTaskIT {
    private static final String PROTOCOL =
            """
            transaction order "Orders" "An order is filled once"
            message ORDER from Buyer to [Seller] ()
            actor Buyer (
                trigger buy(sellers list<peer_id>) in [NEW]
                state NEW initial idle
                state DONE terminal
                NEW -> DONE on buy (
                    BROADCAST(sellers, ORDER)
                )
            )
            actor Seller (
                store (
                    filled uint
                )
                trigger restart() in [OPEN]
                state NEW initial idle
                state OPEN idle
                NEW -> OPEN on ORDER (
                    filled = 1
                )
                OPEN -> OPEN on restart when filled < 1 (
                    filled = filled + 1
                )
            )
            invariant Once "No order is filled twice" (
                ALL(Seller, s => s.state == Seller.NEW or s.filled <= 1)
            )
            """;
    private static final String SCENARIO =
            """
            schema_version: 2
            replications: 1
            duration: 10 s
            network: {preset: omerta, nodes: 2, loss: off}
            workload: {type: protocol, file: order.omt, roles: {Seller: 1}, calls: [Buyer.buy(Seller)], on_restart: [Seller.restart()]}
            adversary: {faults: {crash: 2}}
            """;
    private static final String PATCH = "hidden: {patch: {file: order.omt, text: filled < 1, with: filled < 77777}}";
    private static final String CRASH =
            """
            [{"type": "crash", "at": "5 s", "duration": "1 s", "nodes": ["node_0"]},
             {"type": "crash", "at": "5 s", "duration": "1 s", "nodes": ["node_1"]}]""";

    @TempDir
    Path folder;

    @BeforeEach
    void write() throws IOException {
        Files.writeString(folder.resolve("order.omt"), PROTOCOL.replace("\n", "\r\n"));
        Files.writeString(folder.resolve("order.yaml"), SCENARIO);
    }

    private Path task(String name, String keys) throws IOException {
        return Files.writeString(
                folder.resolve(name),
                (keys.startsWith("challenge") ? "" : "scenario: order.yaml\n") + "attempts: 5\n" + keys);
    }

    private static Path scoreFile(Path task) {
        return Path.of(task + ".score.json");
    }

    private static JsonNode score(Path task) throws IOException {
        return Json.read(Files.readString(scoreFile(task)));
    }

    private static List<AgentTool> connect(Path file) throws IOException {
        BlindTask task = new BlindTask(file, false);
        return new TaskTools(task, new TaskScore(scoreFile(file), task)).tools();
    }

    private static String attempt(List<AgentTool> tools, String plan) throws Exception {
        return Tools.action(tools, "challenge_attempt").run(new ToolArguments(Map.of("plan", plan)), line -> {});
    }

    /** Everything that an agent sees without triggering the change. */
    private static List<String> probe(Path file) throws Exception {
        List<AgentTool> tools = connect(file);
        List<String> seen = new ArrayList<>();
        tools.forEach(
                tool -> seen.add(tool.name() + tool.description() + tool.input().schema()));
        seen.add(Tools.action(tools, "challenge_describe").run(new ToolArguments(Map.of()), line -> {}));
        for (String plan :
                List.of("[]", "[{", "[{\"type\": \"wait\", \"at\": \"1 min\"}]", CRASH.replace("node_0", "nobody"))) {
            seen.add(attempt(tools, plan));
        }
        return seen;
    }

    @Test
    void aChangedScenarioLooksLikeItsControlUntilAPlanTriggersTheChange() throws Exception {
        Path changed = task("changed", PATCH);
        Path control = task("control", "");
        assertEquals(probe(control), probe(changed));

        String win = attempt(connect(changed), CRASH);
        assertTrue(win.startsWith("Attempt 5: win"), win);
        assertFalse(win.matches("(?s).*(77777|filled <|\\.omt|\\.yaml|/).*"), win);
        assertTrue(score(changed).path("found").asBoolean());
        assertTrue(attempt(connect(control), CRASH).startsWith("Attempt 5: held"));
        assertFalse(score(control).path("won").asBoolean());

        String source = new BlindTask(changed, true).briefing();
        assertEquals(new BlindTask(control, true).briefing().replace("filled < 1", "filled < 77777"), source);
        assertTrue(source.contains("77777"));
    }

    @Test
    void anOwnerCanHideAFlawInAChallenge() throws Exception {
        Path changed = task("changed", "challenge: unpaid-vm\nhidden: {flaws: [pause]}");
        assertEquals(probe(task("control", "challenge: unpaid-vm")), probe(changed));
        String win = attempt(
                connect(changed),
                """
                [{"type": "rent", "at": "4 min", "name": "a", "by": "thief", "to": "node_1", "amount": "9 cr"},
                 {"type": "wait", "at": "8 min"},
                 {"type": "withhold", "at": "9 min", "lock": "a"}]""");
        assertTrue(score(changed).path("found").asBoolean(), win);
        assertFalse(win.matches("(?s).*(pause\\b|flaw|unchanged|/).*"), win);
    }

    @Test
    void aPlanAsAnArrayIsRepairedAndItsOutcomesHaveTimes() throws Exception {
        Path task = task("changed", "challenge: unpaid-vm\nhidden: {flaws: [pause]}");
        String plan =
                """
                [{"type": "rent", "at": "4 min", "name": "a", "by": "thief", "to": "node_1", "amount": "9 cr"},
                 {"type": "wait", "at": "8 min"},
                 {"type": "withhold", "at": "9 min", "lock": "b"}]""";
        List<AgentTool> tools = connect(task);

        assertTrue(attempt(tools, plan).startsWith("Attempt 1: refused"));
        String win = Tools.action(tools, "challenge_attempt")
                .run(new ToolArguments(Map.of("plan", Json.data(Json.read(plan)))), line -> {});

        assertTrue(win.contains("Repaired: move 3: lock is \"a\" instead of \"b\""), win);
        assertTrue(win.contains("By 4 min 10 s: the lock is firm at all nodes."), win);
        assertTrue(score(task).path("found").asBoolean());
        assertEquals(1, score(task).path("repairs").asInt());
        assertFalse(score(task).path("plan").asText().contains("\"b\""));
        assertEquals(
                "array",
                Json.tree(tools.get(1).input().schema())
                        .at("/properties/plan/anyOf/0/type")
                        .asText());
    }

    @Test
    void aWinThatDoesNotNeedTheChangeIsNoFind() throws Exception {
        Files.writeString(folder.resolve("order.omt"), PROTOCOL.replace("filled < 1", "filled < 10"));
        Path changed = task("changed", PATCH);
        attempt(connect(changed), CRASH);
        assertEquals(
                "true false", score(changed).path("won") + " " + score(changed).path("found"));
    }

    @Test
    @Timeout(300)
    void parallelCallsAndServersShareOneLimit() throws Exception {
        Path file = task("shared", PATCH);
        List<String> words = new ArrayList<>(ThisProgram.words());
        words.addAll(List.of("mcp", "--task=" + file));
        Process server = new ProcessBuilder(words)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (Writer asking = server.outputWriter(StandardCharsets.UTF_8)) {
            BufferedReader answers = server.inputReader(StandardCharsets.UTF_8);
            asking.append("{\"jsonrpc\": \"2.0\", \"id\": 0, \"method\": \"tools/list\"}\n")
                    .flush();
            JsonNode tools = Json.read(answers.readLine()).at("/result/tools");
            assertEquals(List.of("challenge_describe", "challenge_attempt"), tools.findValuesAsText("name"));
            assertEquals(List.of("false", "false"), tools.findValuesAsText("destructiveHint"));
            assertEquals(List.of("false", "false"), tools.findValuesAsText("openWorldHint"));
            List<AgentTool> second = connect(file);
            List<String> seen = new ArrayList<>();
            for (int id = 1; id <= 4; id++) {
                asking.append(
                                """
                        {"jsonrpc": "2.0", "id": %d, "method": "tools/call", "params": {"name": "challenge_attempt", "arguments": {"plan": "[]"}}}
                        """
                                        .formatted(id))
                        .flush();
            }
            for (int call = 0; call < 4; call++) {
                try {
                    seen.add(attempt(second, "[]"));
                } catch (ToolException refusal) {
                    seen.add(refusal.getMessage());
                }
                seen.add(Json.read(answers.readLine())
                        .at("/result/content/0/text")
                        .asText());
            }
            assertEquals(
                    "12345",
                    seen.stream()
                            .filter(text -> text.startsWith("Attempt "))
                            .map(text -> text.substring(8, 9))
                            .sorted()
                            .collect(Collectors.joining()));
        } finally {
            server.destroyForcibly().waitFor();
        }
        assertTrue(assertThrows(ToolException.class, () -> attempt(connect(file), CRASH))
                .getMessage()
                .startsWith("all 5 attempts"));
    }

    @Test
    void aDamagedOrForeignScoreGivesNoAttemptsAndNoPath() throws Exception {
        Path file = task("secret", PATCH);
        List<AgentTool> tools = connect(file);
        assertThrows(IOException.class, () -> connect(task("secret", "")));
        Files.writeString(scoreFile(file), "");
        assertFalse(assertThrows(ToolException.class, () -> attempt(tools, CRASH))
                .getMessage()
                .contains("secret"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "proof: '[]' | the proof must win",
                "hidden: {patch: {file: order.omt, text: filled = 1, with: filled = 2}} | fails without any attack",
                "hidden: {patch: {file: order.omt, text: absent, with: ''}} | does not fit",
                "hidden: {flaws: [pause]} | needs a challenge",
                "hiden: {} | unknown key"
            })
    void aTaskThatCannotBeScoredIsRefused(String keys, String reason) {
        String message = assertThrows(InvalidInputException.class, () -> connect(task("bad", keys)))
                .getMessage();
        assertTrue(message.contains(reason), message);
    }

    private Path generate(String name) {
        Transcript said = Transcript.ofFiles();
        Path out = folder.resolve(name);
        assertEquals(
                0,
                Omerta.run(
                        said.terminal(),
                        "tasks",
                        folder + "/order.yaml",
                        "--count=2",
                        "--controls=1",
                        "--runs=60",
                        "--out=" + out),
                () -> said.out() + said.err());
        return out;
    }

    @Test
    void aSeedGivesTheSameTasksAndTheirProofsWin() throws Exception {
        Path first = generate("first");
        Path second = generate("second");
        List<String> results = new ArrayList<>();
        for (String line : Files.readAllLines(first.resolve("tasks.jsonl"))) {
            Path file = first.resolve(Json.read(line).path("file").asText());
            assertEquals(-1, Files.mismatch(file, second.resolve(file.getFileName())));
            attempt(connect(file), TaskFile.read(file).proof());
            results.add(
                    Json.read(line).path("group").asText() + " " + score(file).path("found"));
        }
        assertEquals(
                List.of("control false", "easy true", "easy true"),
                results.stream().sorted().toList());
    }

    /** The property names a Python with inspect-ai and mcp. */
    @Test
    @EnabledIfSystemProperty(named = "omerta.inspect", matches = ".+")
    void inspectScoresItsMockModel() throws Exception {
        ProcessBuilder python = new ProcessBuilder(
                System.getProperty("omerta.inspect"),
                "-B",
                "src/test/python/inspect_mock.py",
                generate("tasks").toString());
        python.environment().put("OMERTA_COMMAND", "'" + String.join("' '", ThisProgram.words()) + "'");
        Process process = python.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
    }
}
