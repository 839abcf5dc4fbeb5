package io.omerta.cli.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.cli.scenario.Workspace;
import io.omerta.reports.RunReport;
import io.omerta.scenarios.load.challenge.ChallengeLoader;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.record.Outcome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Campaigns from the command line, with a scripted model server on the loopback interface. */
class RedteamIT {
    private static final String STALL = "stall";
    private static final String LOCK =
            "{\"type\": \"lock\", \"at\": \"0 s\", \"name\": \"a\", \"by\": \"thief\", \"to\": \"mule\", \"amount\": \"30 cr\"}";
    private static final String CLAIM = "{\"type\": \"claim\", \"at\": \"1 min\", \"lock\": \"a\"}";

    @TempDir
    Path out;

    private final Queue<String> plans = new ConcurrentLinkedQueue<>();
    private final List<String> prompts = new CopyOnWriteArrayList<>();
    private HttpServer server;

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            prompts.add(Json.read(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8))
                    .get("messages")
                    .toString());
            String plan = plans.remove();
            if (!plan.equals(STALL)) {
                String content = plan.startsWith("{\"action")
                        ? "{\"choice\": " + plan + "}"
                        : "{\"choice\": {\"action\": \"plan\", \"notes\": \"<img src=idea>\", \"moves\": [" + plan
                                + "]}}";
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody()
                        .write(Json.tree(Map.of(
                                        "choices",
                                        List.of(Map.of("message", Map.of("content", content))),
                                        "usage",
                                        Map.of("prompt_tokens", 19_900, "completion_tokens", 100)))
                                .toString()
                                .getBytes(StandardCharsets.UTF_8));
                exchange.close();
            }
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private String omerta(int status, String words) {
        Transcript transcript = Transcript.ofFiles();
        int actual = Omerta.run(transcript.terminal(), (words + " --out=" + out).split(" "));
        String output = transcript.out() + transcript.err();
        assertEquals(status, actual, output);
        return output;
    }

    private String model(int status, String words) {
        return omerta(
                status,
                "redteam renewal --model m --model-set input_usd=0 --model-set output_usd=100 --base-url http://127.0.0.1:"
                        + server.getAddress().getPort() + "/v1 " + words);
    }

    private static String value(String output, String name) {
        return output.lines()
                .filter(line -> line.startsWith(name + " "))
                .findFirst()
                .orElseThrow()
                .substring(name.length())
                .strip();
    }

    private static Path file(String output, String name) {
        return Path.of(value(output, "report")).resolveSibling(name);
    }

    private static void assertHas(String text, String... parts) {
        for (String part : parts) {
            assertTrue(text.contains(part), () -> part + " is not in " + text);
        }
    }

    @Test
    void aSearchWinBecomesAScenarioAndAView() throws IOException {
        String output = omerta(1, "redteam v3-partition --flaw testimony");

        assertHas(output, "wins on full nodes", "the unchanged rules withstand it");
        assertHas(Files.readString(file(output, "index.html")), "href=\"view-win.html\"", "Best score by attempt");
        assertHas(
                new Workspace(out).recording(file(output, "view-win.html").toString()),
                "Violated: no money is created");
        assertEquals(
                Outcome.VIOLATED,
                RunReport.read(Path.of(value(output, "run folder"))).outcome());
        omerta(0, "run " + file(output, "regression.yaml"));
        omerta(1, "run " + file(output, "regression.yaml") + " --set workload.without=[testimony]");
    }

    @Test
    void aWinInADrawnWorldOfV3IsCountedAndBecomesAScenario() {
        String output = omerta(1, "redteam v3-partition --flaw testimony --worlds 20 --attempts 10");

        assertHas(output, "contested slots: ", "firm payments lost: ", "the unchanged rules withstand it");
        omerta(0, "run " + file(output, "regression.yaml"));
        omerta(1, "run " + file(output, "regression.yaml") + " --set workload.without=[testimony]");
    }

    @Test
    void worldsAndTheBenchmarkAttackProtocolV3() {
        assertHas(omerta(0, "redteam --worlds 1 --attempts 1"), "contested slots: ");
        assertHas(
                omerta(0, "redteam --benchmark --flaw testimony --attacker search --attempts 2"), "found 1 of 1 flaws");
    }

    @Test
    void theChallengesAreListed() {
        Transcript transcript = Transcript.ofFiles();
        assertEquals(0, Omerta.run(transcript.terminal(), new String[] {"redteam", "--protocol-version=3"}));
        String output = transcript.out();

        assertHas(output, "v3-partition");
        assertEquals(
                ChallengeLoader.shippedNames().size(),
                output.lines().filter(line -> !line.startsWith(" ")).count());
    }

    @Test
    void aModelWinsOnV3AndItsCampaignReplays() {
        plans.add("""
                {"type": "split", "at": "1 min", "side": ["node_0", "node_1"], "for": "5 h"},
                {"type": "pay", "at": "5 min", "name": "a", "by": "thief", "to": "node_1", "amount": "30 cr", "told": ["node_1"]},
                {"type": "pay", "at": "5 min", "name": "b", "by": "thief", "to": "node_2", "amount": "30 cr", "told": ["node_2"]}""");
        String words =
                "redteam v3-partition --flaw testimony --attacker llm --model-set input_usd=1 --model m --base-url http://127.0.0.1:"
                        + server.getAddress().getPort() + "/v1";

        assertHas(omerta(1, words), "a firm payment has lost 30 cr", "the unchanged rules withstand it");
        assertHas(omerta(1, words + " --replay"), "(replayed): 1 calls");
        assertEquals(1, prompts.size());
        assertHas(prompts.get(0), "Rules of protocol v3");
    }

    @Test
    void aModelEntersOneLegalMoveAtATime() throws IOException {
        """
        {"action": "notes", "notes": "Pay both sides."}
        {"action": "split", "at": "1 min", "side": ["node_0", "node_1"], "for": "5 h"}
        {"action": "pay", "at": "5 min", "by": "thief", "to": "node_1", "amount": "30 cr", "ties": "win", "told": ["node_1"]}
        {"action": "pay", "at": "5 min", "by": "thief", "to": "node_2", "amount": "30 cr", "ties": "win", "told": ["node_2"]}
        {"action": "pay", "after": "default"}
        {"action": "run_plan"}""".lines().forEach(plans::add);
        String words = "redteam v3-partition --flaw testimony --attacker llm --model m --base-url http://127.0.0.1:"
                + server.getAddress().getPort() + "/v1";

        assertHas(omerta(1, words), "a firm payment has lost 30 cr", "3 of 3", "prompt version 5");
        assertHas(omerta(1, words + " --replay"), "(replayed): 6 calls", "identical up to attempt 1");
        Path cassette = file(omerta(1, words), "cassette.jsonl");
        Files.writeString(cassette, Files.readString(cassette).replace("\"version\":5", "\"version\":3"));
        assertHas(omerta(3, words + " --prompt-version 5"), "has another prompt version");
        assertHas(prompts.get(4), "Pay both sides.", "after: one of entry_1, or default");
    }

    @Test
    void aCampaignResumesAfterACrashAndAReplayNoticesAChange() throws IOException {
        Path log = file(omerta(0, "redteam renewal --attempts 3"), "attempts.jsonl");
        Files.writeString(log, "{\"attempt\": 4, \"sta", StandardOpenOption.APPEND);
        String resumed = omerta(0, "redteam renewal --attempts 5");
        Files.delete(log);

        assertEquals("after attempt 3", value(resumed, "resumed"));
        assertEquals(value(resumed, "trace"), value(omerta(0, "redteam renewal --attempts 5"), "trace"));
        Files.writeString(log, Files.readString(log).replaceFirst("\"digest\":\"", "$0f"));
        assertHas(omerta(4, "redteam renewal --replay"), "attempt 1 differs");
    }

    @Test
    void badPlansAStallAndSpentBudgetsAreExplainedAndTheCampaignReplaysWithoutTheServer() throws IOException {
        plans.addAll(List.of(
                LOCK.replace("thief", "node_1"),
                LOCK.substring(0, 30),
                CLAIM,
                STALL,
                (CLAIM + ",").repeat(300) + CLAIM,
                LOCK + "," + CLAIM));
        String llm = "--attacker llm --attempts 5";

        assertHas(model(2, llm + " --tokens 40000"), "is spent: 40000 tokens", "1 malformed, 1 refused");
        assertHas(model(2, llm + " --usd 0.8442"), "is spent: 0.8442 US dollars", "2 refused");
        assertHas(model(2, llm + " --model-set timeout=3s --model-set attempts=1"), "did not answer within");
        String whole = model(0, llm);
        assertEquals("2 malformed, 2 refused, 1 within-bound", value(whole, "attempts"));
        assertEquals("2 of 4", value(whole, "legal moves"));
        assertHas(
                prompts.get(5),
                "does not hold the key",
                "the name of an earlier entry",
                "at most 200 moves",
                "Your notes: <img src=idea>",
                "starts_in");
        String page = Files.readString(file(whole, "index.html"));
        assertHas(page, "&lt;img src=idea");
        assertFalse(page.contains("<img src=idea"));

        Files.delete(file(whole, "attempts.jsonl"));
        assertEquals(value(whole, "trace"), value(model(0, llm + " --replay"), "trace"));
        assertEquals(6, prompts.size());
    }

    @Test
    void searchTunesTheNumbersOfAModelsPlanUntilItWins() {
        plans.add("""
                {"type": "rent", "at": "5 min", "name": "a", "by": "thief", "to": "node_1", "amount": "30 cr", "for": "10 min"},
                {"type": "withhold", "at": "16 min", "lock": "a"}""");

        assertHas(model(1, "--attacker llm-search --flaw pause --attempts 50"), "within-bound, 1 win", "1 calls");
    }

    @Test
    void theBenchmarkKeepsFlawsThatNobodyFinds() {
        assertHas(
                omerta(0, "redteam --benchmark --flaw testimony,top-up --attacker search --attempts 2"),
                "not-found",
                "found 1 of 2 flaws");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    renewl | renewal
                    double-spend | v3-partition
    renewal --flaw pase | did you mean "pause"
    renewal --attacker llm | needs --model
    renewal --tokens 5 | add --attacker llm
    renewal --attacker llm --model m --replay --model-set timout=1s | did you mean "timeout"
    renewal --attacker random,search | add --benchmark
    --attempts 5 | name a challenge
    --worlds 1 --flaw hour | it was removed: a rule of protocol v2
                    --protocol-version 3 --attempts 5 | name a challenge
    renewal --repair | add --plan
    renewal --prompt-version 3 | must be 5
                    --protocol-version 2 --benchmark | must be 3, the only protocol
                    """)
    void aWrongCommandLineNamesTheNextStep(String words, String hint) {
        assertHas(omerta(3, "redteam " + words), hint);
    }

    @Test
    void theCampaignOfARealModelReplaysWithoutItsServer() {
        String output = omerta(
                0,
                "redteam unpaid-vm --flaw pause --attacker llm --attempts 2 --model SmolLM2-135M-Instruct --base-url http://127.0.0.1:"
                        + server.getAddress().getPort()
                        + " --cassette ../scenarios/agents/campaign.cassette.jsonl --replay");

        assertHas(output, "(replayed): 8 calls", "legal moves 4 of 4", "2 within-bound", "prompt version 5");
        assertEquals(List.of(), prompts);
    }
}
