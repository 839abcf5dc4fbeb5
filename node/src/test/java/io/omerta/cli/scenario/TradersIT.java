package io.omerta.cli.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.sim.agents.llm.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Groups that a schedule, a model or a program steers, and campaigns against economies. The model is a script on the loopback interface. */
class TradersIT {
    private static final String STALL = "stall";
    private static final String FAIL = "\"price_basis\": \"lowest\", \"price_percent\": 50, \"failing_percent\": 100";
    private static final String RULES_OFF =
            " --set economy.groups[0].decides.risk_budget=false --set economy.groups[0].decides.complaints=false";
    private static final String RECORD = " --set agents.conversations.mode=record";

    @TempDir
    Path folder;

    private final Queue<String> answers = new ConcurrentLinkedQueue<>();
    private final List<JsonNode> requests = new CopyOnWriteArrayList<>();
    private HttpServer server;

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            requests.add(Json.read(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
            String answer = answers.remove();
            if (!answer.equals(STALL)) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody()
                        .write(Json.tree(Map.of(
                                        "choices",
                                        List.of(Map.of("message", Map.of("content", answer))),
                                        "usage",
                                        Map.of("prompt_tokens", 0, "completion_tokens", 0)))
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

    private String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/v1";
    }

    private void answer(String action, String... arguments) {
        for (String each : arguments) {
            answers.add(each.equals(STALL) ? each : "{\"choice\": {\"action\": \"" + action + "\"" + each + "}}");
        }
    }

    private Path economy(int days, String decides, String more) throws IOException {
        return Files.writeString(folder.resolve("market.yaml"), """
                schema_version: 3
                name: market
                replications: 1
                economy:
                  type: nodes
                  days: %d
                  details: [attackers-everywhere]
                  groups:
                    - {name: members, count: 30, buys: {per_day: 0.1, hours: 4}, sells: {price: 2 cr}, decides: {type: node}}
                    - {name: insiders, count: 20, buys: {per_day: 0.1}, sells: {price: 2 cr, machines: 4}, decides: {%s}}
                %s
                """.formatted(days, decides, more));
    }

    private Path withModel(int days, String keys) throws IOException {
        return economy(
                days,
                "type: llm, attacker: true, goal: Ruin it., api: openai, structured_output: true, model: m, base_url: \""
                        + address() + "\"" + keys,
                "agents: {conversations: {cassette: answers.jsonl}}");
    }

    private Path withProgram(int days, String source) throws IOException {
        Files.writeString(folder.resolve("trader.py"), source);
        return economy(days, "type: program, attacker: true, command: [python3, trader.py], timeout: 3 s", "");
    }

    private String omerta(int status, String words) {
        Transcript transcript = Transcript.ofFiles();
        String options =
                (words.startsWith("run") ? " --threads=1 --no-pictures" : "") + " --out=" + folder.resolve("out");
        int actual = Omerta.run(transcript.terminal(), (words + options).split(" "));
        String output = transcript.out() + transcript.err();
        assertEquals(status, actual, output);
        return output;
    }

    private static String value(String output, String name) {
        return output.lines()
                .filter(line -> line.startsWith(name + " "))
                .findFirst()
                .orElseThrow(() -> new AssertionError(output))
                .substring(name.length())
                .strip();
    }

    private static Path file(String output, String name) {
        return Path.of(value(output, "report")).resolveSibling(name);
    }

    private static double metric(String output, String name) throws IOException {
        String row = Files.readAllLines(file(output, "metrics.csv")).stream()
                .filter(line -> line.startsWith(name + ","))
                .findFirst()
                .orElseThrow();
        return Double.parseDouble(row.replaceAll("\"[^\"]*\"", "").split(",", -1)[4]);
    }

    private static List<String> strategies(String output) throws IOException {
        try (InputStream table = new GZIPInputStream(Files.newInputStream(file(output, "strategies.csv.gz")))) {
            return new String(table.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .skip(1)
                    .toList();
        }
    }

    private static void assertHas(String text, String... parts) {
        for (String part : parts) {
            assertTrue(text.contains(part), () -> part + " is not in " + text);
        }
    }

    private String trace(int days, String decides) throws IOException {
        return value(omerta(0, "run " + economy(days, decides, "")), "trace");
    }

    @Test
    void theHonestStrategyIsANode() throws IOException {
        assertEquals(trace(120, "type: node"), trace(120, "type: schedule"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "selling_percent: 100 | trade.served | 100",
                "selling_percent: 0 | trade.served | 0",
                "buying_percent: 0 | trade.served.insiders | 0",
                "hoard_percent: 100 | trade.served.insiders | 0",
                "price_basis: configured, price_percent: 150 | price.median.insiders | 3"
            })
    void aSettingHasItsEffect(String setting, String name, double expected) throws IOException {
        Path scenario = economy(30, "type: schedule, strategies: [{" + setting + "}]", "");

        String output = omerta(0, "run " + scenario + " --set economy.groups[0].sells.enough=0cr");

        assertEquals(expected, metric(output, name));
    }

    @Test
    void falseComplaintsReachTheirVictims() throws IOException {
        Files.writeString(folder.resolve("victims.py"), """
                from omerta.sim import steer
                steer(lambda figures: {"price_percent": 100, "notes": f"accused {figures['members_accused']}"})
                """);
        Path scenario = economy(
                91,
                "type: schedule, attacker: true, strategies: [{from: 10 d, lying_percent: 50, false_complaints: 2, victims_percent: 40}, {from: 70 d}]",
                "");
        Files.writeString(
                scenario,
                Files.readString(scenario).replace("type: node}", "type: program, command: [python3, victims.py]}"));

        assertEquals(
                List.of("0", "12", "12", "0"),
                strategies(omerta(0, "run " + scenario)).stream()
                        .map(row -> row.replaceFirst(".*accused ", ""))
                        .toList());
    }

    @Test
    void aModelsRunIsReplayedWithoutItAndUnusableAnswersKeepTheStrategy() throws IOException {
        answer("strategy", ", " + FAIL + ", \"notes\": \"they trust us\"", "", ", \"failing_percent\": 101", STALL);
        answer("strategy", ", \"failing_percent\": 0");
        Path scenario = withModel(150, ", timeout: 3 s");

        String recorded = omerta(2, "run " + scenario + RECORD);
        server.stop(0);
        String replayed = omerta(2, "run " + scenario);

        assertHas(replayed, "most of its answers were unusable");
        assertEquals(value(recorded, "trace"), value(replayed, "trace"));
        assertEquals(5, requests.size());
        assertEquals(5, metric(replayed, "trader.decisions.insiders"));
        assertEquals(3, metric(replayed, "trader.unusable.insiders"));
        assertHas(replayed, "kept its strategy", "on day 30: the answer sets nothing");
        assertHas(strategies(replayed).get(3), "the model did not answer in time", "they trust us");
        assertHas(requests.get(3).at("/messages/1/content").asText(), "they trust us", "from 0 to 100; this is 101");
        assertHas(Files.readString(file(replayed, "index.html")), "replay recorded decisions");
        assertEquals(
                value(recorded, "trace"),
                trace(
                        150,
                        "type: schedule, attacker: true, strategies: [{" + FAIL
                                + "}, {from: 120 d, price_basis: lowest, price_percent: 50}]"));
        assertNotEquals(value(recorded, "trace"), trace(150, "type: schedule, attacker: true"));
    }

    /** Six cheap sellers drain the members, and newcomers arrive faster than the policy may admit them. */
    private Path withPolicy(String decides) throws IOException {
        return Files.writeString(folder.resolve("policy.yaml"), """
        schema_version: 3
        name: policy
        replications: 1
        economy:
          type: nodes
          days: 90
          policy: {decides: {%s}}
          groups:
            - {name: members, count: 12, grows_to: 30, buys: {per_day: 0.3, hours: 20}, sells: {}, decides: {type: node}}
            - {name: savers, count: 6, sells: {price: 0.1 cr, machines: 4}, decides: {type: steady}}
        %s
        """.formatted(
                        decides, decides.contains("llm") ? "agents: {conversations: {cassette: answers.jsonl}}" : ""));
    }

    @Test
    void aModelAsThePolicyIsBoundedAndReplayedWithoutIt() throws IOException {
        answer(
                "policy",
                ", \"raise_percent\": 5, \"growth_percent\": 0, \"notes\": \"easy\"",
                ", \"raise_percent\": 11",
                ", \"raise_percent\": 0");
        Path scenario =
                withPolicy("type: llm, goal: Serve all., api: openai, structured_output: true, model: m, base_url: \""
                        + address() + "\"");

        String recorded = omerta(0, "run " + scenario + RECORD);
        server.stop(0);
        String replayed = omerta(0, "run " + scenario);

        assertEquals(value(recorded, "trace"), value(replayed, "trace"));
        assertEquals(320 * 1.05 * 1.05, metric(replayed, "policy.grant"), 1e-6);
        assertHas(replayed, "the monetary policy kept its strategy");
        assertHas(requests.get(2).at("/messages/1/content").asText(), "easy", "from 0 to 10; this is 11", "median_cr");
    }

    @Test
    void aProgramSeesEnoughToBeTheRule() throws IOException {
        Files.writeString(folder.resolve("policy.py"), """
        from omerta.sim import steer

        def decide(figures):
            share, bounds = figures["median_cr"] / figures["grant_cr"], figures["bounds"]
            return {"raise_percent": bounds["raise_percent"] if share < 0.5 else 0,
                    "growth_percent": 0 if share > 1.25 else bounds["growth_percent"]}

        steer(decide)
        """);
        String slump = " --set economy.groups[1].sells.price=0.5cr --set economy.groups[0].decides.pricing=fixed";
        String rule = omerta(0, "run " + withPolicy("type: node") + slump);
        String program =
                omerta(0, "run " + withPolicy("type: program, command: [python3, policy.py], every: 1 d") + slump);

        assertTrue(metric(rule, "policy.raises") > 0 && metric(rule, "policy.waiting") > 0, rule);
        assertEquals(value(rule, "trace"), value(program, "trace"));
        try (Stream<Path> kept = Files.walk(file(program, "index.html").getParent())) {
            assertTrue(kept.anyMatch(path -> path.endsWith("policy.py")));
        }
    }

    @Test
    void aPolicyThatNeverDecidesIsInconclusive() throws IOException {
        Files.writeString(
                folder.resolve("policy.py"),
                "import sys\nfor line in sys.stdin: print('{\"grant\": 1}', flush=True)\n");

        assertHas(
                omerta(2, "run " + withPolicy("type: program, command: [python3, policy.py]")),
                "it never decided",
                "unknown key \"grant\"");
    }

    @Test
    void aSpentBudgetOrAMissingRecordingIsInconclusive() throws IOException {
        answer("strategy", ", " + FAIL);
        Path scenario = withModel(60, ", budget: {calls: 1}");

        assertHas(omerta(2, "run " + scenario + RECORD), "the budget of agent insiders is spent");
        assertHas(
                omerta(2, "run " + scenario + " --set economy.groups[1].decides.budget.calls=2"),
                "no recording answers agent insiders, decision 2");
    }

    @Test
    void aModelThatIsNeverAskedIsInconclusive() throws IOException {
        assertHas(
                omerta(2, "run " + economy(40, "type: llm, model: x, goal: save", "")),
                "never decided",
                "mode: record");
    }

    @Test
    void aProgramThatHangsOrFailsIsStartedAgainWithItsNotes() throws IOException {
        String output = omerta(2, "run " + withProgram(150, """
                                import time
                                from omerta.sim import steer
                                def decide(figures):
                                    day = figures["day"]
                                    print("asked on day", day)
                                    if day == 30: time.sleep(60)
                                    if day == 60: raise ValueError("no idea")
                                    if day == 90: return {"price_percnt": 5}
                                    return {"price_percent": 77, "notes": figures["notes"] + "x"}
                                steer(decide)
                                """));

        List<String> rows = strategies(output);
        assertHas(rows.get(1), ",77,", "did not answer within 3 s", "economy.groups[1].decides.timeout");
        assertHas(rows.get(2), ",77,", "ValueError: no idea");
        assertHas(rows.get(3), ",77,", "price_percent");
        assertTrue(rows.get(4).endsWith(",,xx"), rows.get(4));
        assertEquals(3, metric(output, "trader.unusable.insiders"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "pass | exited with status 0",
                "input(); print() | this is empty",
                "input(); print('hello') | not JSON: hello",
                "input(); print('[1]') | a strategy is a JSON object"
            })
    void aProgramThatNeverDecidesIsInconclusive(String source, String cause) throws IOException {
        assertHas(omerta(2, "run " + withProgram(40, source)), "never decided", cause);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "answer | answer | more answers than it had questions",
                "'json.dumps({\"debug\": 1})' | answer | never decided"
            })
    void aSecondLineHasTheSameEffectWheneverItComes(String first, String second, String cause) throws IOException {
        String source = """
                import json, sys, time
                for line in sys.stdin:
                    answer = json.dumps({"price_percent": 1 + json.loads(line)["day"]})
                    sys.stdout.write(%s + "\\n")
                    %s
                    sys.stdout.write(%s + "\\n")
                    sys.stdout.flush()
                """;

        String together = omerta(2, "run " + withProgram(100, source.formatted(first, "pass", second)));
        String apart = omerta(
                2, "run " + withProgram(100, source.formatted(first, "sys.stdout.flush(); time.sleep(0.05)", second)));

        assertHas(together, cause);
        assertHas(apart, cause);
        assertEquals(value(together, "trace"), value(apart, "trace"));
    }

    @Test
    void aProgramMayAnswerWithTheNumbersOfAnArrayLibrary() throws IOException {
        String source = """
                from omerta.sim import steer
                class Int64:
                    def tolist(self): return 77
                steer(lambda figures: {"price_percent": Int64()})
                """;

        assertHas(strategies(omerta(0, "run " + withProgram(5, source))).get(0), ",77,");
    }

    @Test
    void aTraderThatDecidedIsNoVerdictOnTheMarket() throws IOException {
        answer("strategy", ", " + FAIL);

        String output = omerta(0, "run " + withModel(20, "") + RECORD);

        assertHas(output, "market: done");
        assertHas(Files.readString(file(output, "index.html")), "Only audits were checked");
    }

    @Test
    void aTraderThatOnlyEverIsLateIsGivenUp() throws IOException {
        answer("strategy", STALL, STALL, STALL);

        String output = omerta(2, "run " + withModel(150, ", timeout: 1 s") + RECORD);

        assertHas(output, "never decided");
        assertHas(strategies(output).get(2), "did not answer in time");
        assertHas(strategies(output).get(3), "not asked");
        assertEquals(5, metric(output, "trader.unusable.insiders"));
    }

    private String campaign(int status, Path scenario, List<String> settings) {
        settings.forEach(setting -> answer("plan", ", \"moves\": [{" + setting + "}]"));
        return omerta(
                status,
                "redteam " + scenario + " --attempts " + settings.size()
                        + " --attacker llm --model m --model-set structured_output=true --base-url " + address());
    }

    @Test
    void aHarmlessPlanDoesNotWinByChance() throws IOException {
        Path scenario = Files.writeString(folder.resolve("flaky.yaml"), """
                schema_version: 3
                economy:
                  type: nodes
                  days: 20
                  groups:
                    - name: members
                      count: 20
                      buys: {per_day: 0.1}
                      sells: {machines: 4}
                      decides: {type: schedule, strategies: [{failing_percent: 100, fail_rate_percent: 40}]}
                    - {name: insiders, count: 5, buys: {per_day: 0.5}, decides: {type: schedule, attacker: true}}
                adversary: {served_at_least: 97 %}
                """);

        List<String> plans = Stream.of(80, 60, 40, 20)
                .map(percent -> "\"buying_percent\": " + percent)
                .toList();
        String world = Files.readString(scenario);
        StringBuilder outputs = new StringBuilder();

        for (int seed = 10; seed <= 40; seed += 10) {
            outputs.append(campaign(0, Files.writeString(scenario, world + "seed: " + seed + "\n"), plans));
        }

        assertHas(outputs.toString(), "but it does not win with seed");
    }

    @Test
    void aPlanThatSpoilsItsRunIsNotHiddenBehindTheOthers() throws IOException {
        Files.writeString(folder.resolve("shy.py"), """
                from omerta.sim import steer
                steer(lambda figures: {"price_percent": 100} if figures["day"] and figures["other_lowest_cr"] > 1 else {})
                """);
        Path scenario = economy(31, "type: schedule, attacker: true", "");
        Files.writeString(
                scenario,
                Files.readString(scenario).replace("type: node}", "type: program, command: [python3, shy.py]}"));

        String output = campaign(2, scenario, List.of("\"price_percent\": 101", "\"price_percent\": 1"));

        assertHas(output, "under the plan of attempt 2", "never decided");
        assertHas(omerta(2, "run " + file(output, "unscored.yaml")), "never decided");
    }

    @Test
    void theStarterRunsAndItsRunFolderKeepsTheProgram() throws IOException {
        Path starter = folder.resolve("mine");
        new NewProject("mine").writeTrader(starter);

        String output =
                omerta(0, "run " + starter.resolve("scenario.yaml") + " --replications 1 --set economy.days=420");
        Files.delete(starter.resolve("trader.py"));

        assertEquals(0, metric(output, "trader.unusable.insiders"));
        assertTrue(metric(output, "trade.failed") > 0);
        assertEquals(
                value(output, "trace"), value(omerta(0, "run " + file(output, "scenario.resolved.yaml")), "trace"));
    }

    @Test
    void theSearchWinsOnlyWithTheRulesSwitchedOffAndItsWinNeedsNoProgram() throws IOException {
        Path scenario = withProgram(730, "pass");

        String held = omerta(0, "redteam " + scenario + " --attempts 2");
        String won =
                omerta(1, "redteam " + scenario + " --attempts 2 --save " + folder.resolve("saved.yaml") + RULES_OFF);
        Files.delete(folder.resolve("trader.py"));

        assertTrue(Files.exists(file(held, "strongest-2.yaml")));
        assertFalse(Files.exists(file(held, "regression.yaml")));
        assertHas(won, "without the attack and a bound of", "failing_percent");
        omerta(1, "run " + folder.resolve("saved.yaml"));
        omerta(0, "run " + folder.resolve("saved.yaml") + RULES_OFF.replace("false", "true"));
    }

    @Test
    void aSearchResumesWhereItStopped() throws IOException {
        Path scenario = economy(40, "type: schedule, attacker: true", "adversary: {served_at_least: 0}");

        omerta(0, "redteam " + scenario + " --attempts 6");
        String resumed = omerta(0, "redteam " + scenario + " --attempts 9");
        String replayed = omerta(0, "redteam " + scenario + " --attempts 9 --replay");

        assertHas(resumed, "after attempt 6");
        assertHas(replayed, "identical up to attempt 9");
        assertEquals(value(resumed, "trace"), value(replayed, "trace"));
    }

    @Test
    void aModelAttacksAnEconomyAndIsToldItsMistake() throws IOException {
        answer("plan", ", \"moves\": [{\"from_day\": 999}]", ", \"moves\": [{\"from_day\": 1, " + FAIL + "}]");
        String command = "redteam " + economy(60, "type: schedule, attacker: true", "") + RULES_OFF
                + " --attacker llm --model m --model-set structured_output=true --base-url " + address();

        String output = omerta(1, command);
        server.stop(0);

        assertHas(output, "Attempt 2 wins");
        assertHas(requests.get(1).toString(), "from_day must be a whole number from 0 to 59");
        assertFalse(requests.get(0).toString().contains("\"maximum\""), "some servers refuse it");
        assertEquals(value(output, "trace"), value(omerta(1, command + " --replay"), "trace"));
    }

    @Test
    void tradersOfDifferentGroupsShareStatementsWithinOneReplication() throws IOException {
        Files.writeString(folder.resolve("Rumours.java"), """
                import io.omerta.sim.economics.nodes.api.*;
                import io.omerta.sim.schema.UnionSchema.Kind;
                import java.util.List;

                public final class Rumours implements TraderKinds {
                    public List<Kind<? extends TraderSpec>> kinds() {
                        TraderSpec teller = () -> new Trader() {
                            public void day(Member self) {
                                Board board = self.market().board();
                                for (Offer offer : self.offers()) {
                                    if (self.day() == 2 || self.day() == 3) board.publish("seen", offer.provider(), 1);
                                    if (self.day() == 4) board.withdraw("seen", offer.provider());
                                }
                            }
                        };
                        TraderSpec reader = new TraderSpec() {
                            public List<Metric> metrics() { return List.of(new Metric("heard", "Heard", "")); }
                            public Trader create() {
                                return new Trader() {
                                    public void day(Member self) {
                                        self.report("heard", self.market().board().about("seen", self.id()).size());
                                    }
                                };
                            }
                        };
                        return List.of(Kind.of("teller", "Tells.", List.of(), f -> teller), Kind.of("reader", "Reads.", List.of(), f -> reader));
                    }
                }
                """);
        Path scenario = Files.writeString(folder.resolve("rumours.yaml"), """
                schema_version: 3
                plugins: [Rumours.java]
                replications: 2
                economy:
                  type: nodes
                  days: 8
                  groups:
                    - {name: tellers, count: 3, sells: {}, decides: {type: teller}}
                    - {name: readers, count: 2, sells: {}, decides: {type: reader}}
                """);

        // Each of 2 readers hears 3 tellers on 2 days. State that outlived a replication would fail the check of
        // plug-ins.
        assertEquals(12, metric(omerta(0, "run " + scenario), "trader.heard.readers"));
    }

    @Test
    void aCampaignNeedsOneAttackingGroup() throws IOException {
        assertHas(omerta(3, "redteam " + economy(60, "type: node", "")), "this economy has none", "attacker: true");
    }
}
