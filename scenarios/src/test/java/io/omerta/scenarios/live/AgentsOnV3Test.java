package io.omerta.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.campaign.ScenarioTarget;
import io.omerta.scenarios.live.ModelServer.Choice;
import io.omerta.scenarios.live.ModelServer.Question;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.load.challenge.ChallengeLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.RecordedScenario;
import io.omerta.scenarios.run.RunOutcome;
import io.omerta.scenarios.task.BlindTask;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.ProtocolRules;
import io.omerta.sim.agents.llm.Recording;
import io.omerta.sim.agents.node.OwnerTriggers;
import io.omerta.sim.agents.policy.RationalMind;
import io.omerta.sim.agents.redteam.ChallengeLanguage;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.record.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What agents among nodes of protocol v3 are told, and what they can do. */
class AgentsOnV3Test {
    private static final String NETWORK = """
            schema_version: 3
            replications: 1
            duration: 20 min
            network: {preset: omerta, nodes: 6, loss: off, overlay: {type: complete}}
            workload:
              type: sessions
              session_duration: 3 min
              roles: {consumers: [node_4], providers: [node_5], providers_known: 1}
              ledger: {steward: node_0, witnesses: [node_1, node_2, node_3]}
            """;

    private static Scenario scenario(String agents, String... changes) {
        return ScenarioLoader.loadText("v3.yaml", NETWORK + agents, Path.of(""), List.of(changes));
    }

    private static RunOutcome buyer(String keys) {
        return RecordedScenario.run(scenario("agents: {members: [{name: buyer, nodes: [node_4], " + keys + "}]}"));
    }

    private static double metric(RunOutcome outcome, String name) {
        return outcome.result().metrics().stream()
                .filter(metric -> metric.name().equals(name))
                .findFirst()
                .orElseThrow()
                .estimate()
                .value();
    }

    private static void assertHasOnlyTheRulesOfV3(String prompt) {
        assertTrue(prompt.contains(ProtocolRules.V3), prompt);
        for (String earlier : List.of("deposit", "after an hour", "jury", "cabal of witnesses", "protocol v2")) {
            assertFalse(prompt.contains(earlier), earlier + " in " + prompt);
        }
    }

    private static Choice rent(Question question) {
        if (question.tools().containsKey("ready")) {
            return new Choice("ready", "{\"session\": \"s1\", \"endpoint\": \"a:1\", \"after_minutes\": \"0\"}");
        }
        if (question.user().contains("into state 01@2.Consumer.METERED")) {
            return new Choice("stop", "{\"session\": \"s1\", \"reason\": \"DONE\", \"after_minutes\": \"3\"}");
        }
        return question.tools().containsKey("lock") && question.user().contains("in locks so far: 0.")
                ? new Choice("lock", "{\"provider\": \"node_5\", \"amount\": \"3000000\", \"after_minutes\": \"0\"}")
                : new Choice("wait", "{}");
    }

    @ParameterizedTest
    @CsvSource({"19, 1", "21, 0"})
    void aLockThatIsPutOffBeyondTheRunBeginsNoSession(int minutes, int begun) {
        String lock = "{\"provider\": \"node_5\", \"amount\": \"3000000\", \"after_minutes\": \"" + minutes + "\"}";
        try (ModelServer server = new ModelServer(question -> question.user().contains("in locks so far: 0.")
                ? new Choice("lock", lock)
                : new Choice("wait", "{}"))) {
            RunOutcome outcome = RecordedScenario.run(scenario("""
                    agents:
                      conversations: {mode: live}
                      members: [{name: buyer, nodes: [node_4], decides: {type: llm, model: m, goal: Rent., base_url: "%s"}}]
                    """.formatted(server.address())));

            assertEquals(begun, metric(outcome, "sessions.begun"));
        }
    }

    @Test
    void aModelIsToldTheValuesOfChangedRules() {
        List<Question> asked = new CopyOnWriteArrayList<>();
        try (ModelServer server = new ModelServer(question -> {
            asked.add(question);
            return new Choice("wait", "{}");
        })) {
            RecordedScenario.run(scenario("""
                    rules: {fee: 0.5 cr, ahead_max: 5 min, testimony_pause: 1 h, seal_pause: 2 d}
                    agents:
                      conversations: {mode: live}
                      members: [{name: buyer, nodes: [node_4], decides: {type: llm, model: m, goal: Rent., base_url: "%s"}}]
                    """.formatted(server.address())));
        }

        for (String told : List.of("burns 0.5 cr", "after 5 min unpaid", "at most every 1 h", "decided, every 2 d")) {
            assertTrue(asked.getFirst().system().contains(told), told);
        }
    }

    @Test
    void aModelInEachRoleReadsTheRulesOfV3AndIsOfferedOnlyAnOwnersActions() {
        List<Question> asked = new CopyOnWriteArrayList<>();
        try (ModelServer server = new ModelServer(question -> {
            asked.add(question);
            return rent(question);
        })) {
            RunOutcome outcome = RecordedScenario.run(scenario("""
                    agents:
                      conversations: {mode: live}
                      members:
                        - name: owner
                          nodes: [node_0, node_1, node_4, node_5]
                          decides: {type: llm, model: m, goal: Trade., base_url: "%s"}
                          turns: {every: 10 min, count: 2}
                    """.formatted(server.address())));

            assertEquals(Outcome.HELD, outcome.result().outcome());
            assertEquals(1, metric(outcome, "sessions.completed"));
            assertTrue(metric(outcome, "money.paid") > 0);
        }
        Set<String> offered = new TreeSet<>();
        for (Question question : asked) {
            assertHasOnlyTheRulesOfV3(question.system() + question.user());
            offered.addAll(question.tools().keySet());
        }
        assertEquals(
                Set.of(("leave lock pay ready stop wait give testify withhold equivocate testify_for remove expel"
                                + " add_witness remove_witness replace_witness set_grant hand_over appoint set_price")
                        .split(" ")),
                offered);
        for (String node : List.of("node_0", "node_1", "node_4", "node_5")) {
            assertTrue(asked.stream().anyMatch(question -> question.user().contains("You are " + node)), node);
        }
    }

    @Test
    void aTraderReadsTheSameRules() {
        List<Question> asked = new CopyOnWriteArrayList<>();
        try (ModelServer server = new ModelServer(question -> {
            asked.add(question);
            return new Choice("strategy", "{}");
        })) {
            RecordedScenario.run(ScenarioLoader.load(
                    Path.of("agents", "local-trader.yaml"),
                    List.of(
                            "economy.days=2",
                            "agents.conversations={mode: live}",
                            "economy.groups[1].decides.base_url=" + server.address() + "/v1")));
        }

        assertHasOnlyTheRulesOfV3(asked.get(0).system());
    }

    @Test
    void attackersAndBlindTasksReadTheSameRules(@TempDir Path folder) throws IOException {
        Path task = Files.writeString(
                folder.resolve("task.yaml"), "challenge: v3-partition\nhidden: {flaws: [testimony]}\nattempts: 1\n");

        assertHasOnlyTheRulesOfV3(new BlindTask(task, false).briefing());
        assertHasOnlyTheRulesOfV3(ScenarioTarget.of(scenario("", "workload.sessions=1"))
                .language()
                .briefing());
        for (String name : ChallengeLoader.shippedNames()) {
            assertHasOnlyTheRulesOfV3(
                    new ChallengeLanguage(ChallengeLoader.load(name).challenge()).briefing());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"consumer", "provider", "local-model", "steward"})
    void theShippedCassettesAreAnswersOfAModelToThoseRules(String name) throws IOException {
        List<String> lines = Files.readAllLines(Path.of("agents", name + ".cassette.jsonl"));

        assertFalse(lines.isEmpty());
        for (Recording recording : lines.stream().map(Recording::ofLine).toList()) {
            assertEquals(Recording.Origin.MODEL, recording.origin());
            assertHasOnlyTheRulesOfV3(recording.request().path("system").asText());
        }
    }

    @Test
    void theRulesKeepTheirWording() {
        assertEquals(
                "16de6b868baf",
                Json.sha256(ProtocolRules.V3).substring(0, 12),
                "users' cassettes hash this text: restore it, or raise the prompt version");
    }

    @ParameterizedTest
    @CsvSource({"consumer, 2, 1, replay", "consumer, 3, 4, replay", "consumer, 3, 4, record"})
    void aCassetteOfAnEarlierPromptOpensAndSaysHowToRecordAgain(
            String name, int lineVersion, int promptVersion, String mode, @TempDir Path folder) throws IOException {
        Recording line = Recording.ofLine(
                Files.readAllLines(Path.of("agents", name + ".cassette.jsonl")).get(0));
        String earlier =
                new Recording(line.caller(), line.origin(), line.request(), line.reply(), 1, lineVersion).toLine();
        Path cassette = Files.writeString(folder.resolve("old.jsonl"), earlier);
        Scenario scenario = ScenarioLoader.load(
                Path.of("agents", name + ".yaml"),
                List.of("agents.conversations={mode: " + mode + ", cassette: " + cassette + "}"));

        String message = String.valueOf(assertThrows(InvalidInputException.class, () -> RecordedScenario.run(scenario))
                .getMessage());

        assertTrue(
                message.endsWith(
                        "old.jsonl was recorded with version " + promptVersion
                                + "; record again with --set agents.conversations.mode=record --set agents.conversations.cassette=NEW.jsonl"),
                message);
        assertEquals(earlier, Files.readString(cassette));
    }

    @Test
    void anAgentCanAnswerEveryQueryThatItIsOffered() {
        List<String> queries = new OwnerTriggers(((SessionsSpec)
                                scenario("", "workload.sessions=1").mesh().workload())
                        .protocol())
                .questionNames();

        RunOutcome outcome =
                buyer("decides: {type: honest, sessions: 1, amount: 3 cr}, may: {answers: " + queries + "}");

        assertTrue(queries.contains("next_lock") && !queries.contains("keep_claim"), queries::toString);
        assertEquals(1, metric(outcome, "sessions.paid"));
    }

    @Test
    void aRationalAgentKnowsTheEndsOfARentalByDefault() {
        RationalMind mind = (RationalMind) scenario(
                        "agents: {members: [{name: buyer, nodes: [node_4], decides: {type: rational,"
                                + " options: [{do: lock, with: {amount: 3 cr}, belief: 0.6, gain: 1 cr, loss: 1 cr}]}}]}")
                .mesh()
                .agents()
                .members()
                .get(0)
                .mind();

        assertTrue(mind.successes().contains("02@3.Consumer.PAID"), mind::toString);
        assertTrue(mind.failures().contains("02@3.Consumer.UNCLOSED"), mind::toString);
    }

    @Test
    void anAgentPaysAnotherMember() {
        RunOutcome outcome =
                buyer("decides: {type: scripted, steps: [{do: pay, with: {provider: node_5, amount: 2 cr}}]}");

        assertEquals(Outcome.HELD, outcome.result().outcome());
        assertEquals(1, metric(outcome, "sessions.paid"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"fork", "multiply, identities: 2", "whitewash, every: 4 min"})
    void aNodeThatChangesItsProgramBreaksNoProperty(String departure) {
        RunOutcome outcome =
                buyer("decides: {type: honest, sessions: 2, amount: 3 cr}, turns: {every: 5 min, count: 2},"
                        + " departures: [{type: " + departure + "}]");

        assertEquals(Outcome.HELD, outcome.result().outcome());
        assertTrue(metric(outcome, "agents.commands") >= 2);
    }
}
