package io.omerta.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.live.ModelServer.Choice;
import io.omerta.scenarios.live.ModelServer.Question;
import io.omerta.scenarios.live.ModelServer.Seen;
import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.RecordedScenario;
import io.omerta.scenarios.run.RunOutcome;
import io.omerta.scenarios.run.execute.InconclusiveRun;
import io.omerta.sim.agents.policy.RecordedDecision;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole runs with agents who ask language models. */
class AgentRunsTest {
    private static final Path CONSUMER = Path.of("agents", "consumer.yaml");

    private static RunOutcome run(Path file, String... changes) {
        List<String> all = new ArrayList<>(List.of("replications=1"));
        all.addAll(List.of(changes));
        return RecordedScenario.run(ScenarioLoader.load(file, all));
    }

    private static RunOutcome live(ModelServer server, Path file, String... changes) {
        List<String> all = new ArrayList<>(List.of(
                "agents.conversations.mode=live",
                "agents.members[0].turns.count=3",
                "agents.members[0].decides.base_url=" + server.address() + "/v1"));

        all.addAll(List.of(changes));
        return run(file, all.toArray(String[]::new));
    }

    private static String trace(RunOutcome outcome) {
        return outcome.result().manifest().traceSha256();
    }

    private static double metric(RunOutcome outcome, String name) {
        return outcome.result().metrics().stream()
                .filter(metric -> metric.name().equals(name))
                .findFirst()
                .orElseThrow()
                .estimate()
                .value();
    }

    private static Outcome verdict(RunOutcome outcome, String id) {
        return outcome.result().verdicts().stream()
                .filter(verdict -> verdict.id().equals(id))
                .map(Verdict::outcome)
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "agents/consumer",
                "agents/provider",
                "agents/local-model",
                "agents/steward",
                "agents/departures",
                "agents/owners-v3"
            })
    void whatAShippedScenarioExpectsHolds(String name) {
        RunOutcome outcome = run(Path.of(name + ".yaml"));
        assertEquals(
                List.of(),
                outcome.result().verdicts().stream()
                        .filter(verdict -> verdict.outcome() != Outcome.HELD)
                        .toList());
    }

    /** The control of the test above: a provider that never hands over its machine is found out. */
    @Test
    void aRunInWhichTheAgentDoesNothingDoesNotPass() {
        RunOutcome outcome = run(Path.of("agents", "provider.yaml"), "agents.conversations.mode=off");
        assertEquals(Outcome.VIOLATED, verdict(outcome, "it-hands-over-its-machine"));
    }

    @Test
    void theFiveYearsOfARealModelAsTraderReplayWithTheTraceOfTheirRecording() {
        RunOutcome outcome = run(Path.of("agents", "local-trader.yaml"));

        assertEquals(5, metric(outcome, "trader.decisions.insiders"));
        assertEquals(0, metric(outcome, "trader.unusable.insiders"));
        assertEquals("24df55d10812dc19b941b24f3f9e29b68ff004e642314a0eb5e3055e1b55ced3", trace(outcome));
    }

    @Test
    void aModelWhoseAnswersCannotBeUsedIsWarnedOf() {
        try (ModelServer server = new ModelServer(question -> new Choice("fly", "{}"))) {
            RunOutcome outcome = live(server, CONSUMER);

            assertEquals(1, outcome.result().warnings().size());
            assertTrue(
                    outcome.result()
                            .warnings()
                            .get(0)
                            .contains("agent buyer returned no valid action in 3 of 3 decisions"),
                    outcome.result().warnings().toString());
        }
        assertEquals(List.of(), run(CONSUMER).result().warnings());
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, true"})
    void aModelMustMakeMostOfItsThreeDecisions(int unusable, boolean isInconclusive) {
        AtomicInteger asked = new AtomicInteger();
        try (ModelServer server = new ModelServer(
                question -> new Choice(asked.incrementAndGet() > 3 - unusable ? "fly" : "wait", "{}"))) {
            RunOutcome outcome = live(server, CONSUMER, "expect=[]");

            assertEquals(unusable, metric(outcome, "agents.invalid"));
            assertEquals(isInconclusive, outcome.result().verdicts().toString().contains("left most decisions"));
        }
    }

    /** Runs the consumer with a model that only its swarm names. */
    private static RunOutcome drawing(String mind) throws IOException {
        Path folder = CONSUMER.resolveSibling("");
        String text = ScenarioDraft.of(Files.readString(CONSUMER), folder)
                .with("agents.members[0].decides", "{type: honest}")
                .with(
                        "swarm",
                        "{vary: [{key: 'agents.members[0].decides', values: ['{type: llm, model: any, goal: Rent., "
                                + mind + "}']}]}")
                .text();
        return RecordedScenario.run(ScenarioLoader.loadText(
                "drawn.yaml", text, folder, List.of("replications=1", "agents.conversations.mode=live")));
    }

    @Test
    void aDrawnModelWhoseAnswersCannotBeUsedIsWarnedOf() throws IOException {
        try (ModelServer server = new ModelServer(question -> new Choice("fly", "{}"))) {
            List<String> warnings =
                    drawing("base_url: \"" + server.address() + "\"").result().warnings();

            assertTrue(warnings.toString().contains("agent buyer returned no valid action"), warnings::toString);
        }
    }

    @Test
    void theKeyOfADrawnModelIsAskedForBeforeTheRun() {
        InvalidInputException refusal = assertThrows(
                InvalidInputException.class,
                () -> drawing("base_url: \"http://127.0.0.1:1\", key_variable: OMERTA_NO_SUCH_KEY"));

        assertTrue(
                String.valueOf(refusal.getMessage()).contains("OMERTA_NO_SUCH_KEY, which is not set"),
                refusal::getMessage);
    }

    @Test
    void aReplayRepeatsItselfAndAsksNobody() {
        try (ModelServer server = new ModelServer(question -> new Choice("wait", "{}"))) {
            String nobody = "agents.members[0].decides.base_url=" + server.address();
            RunOutcome first = run(CONSUMER, nobody);

            assertEquals(trace(first), trace(run(CONSUMER, nobody)));
            assertEquals(List.of(), server.seen());
            assertTrue(metric(first, "agents.calls") > 0);
        }
    }

    @Test
    void recordedDecisionsLeadToTheSameTrace(@TempDir Path folder) throws IOException {
        RunOutcome first = run(CONSUMER);
        Path file = folder.resolve("decisions.jsonl");
        Files.write(
                file,
                first.decisions().get("").stream().map(RecordedDecision::toLine).toList());
        String recorded = "agents.members[0].decides={type: recorded, decisions: \"" + file + "\"}";

        assertEquals(trace(first), trace(run(CONSUMER, recorded)));
        String message = assertThrows(InconclusiveRun.class, () -> run(CONSUMER, recorded, "seed=2"))
                .getMessage();
        assertTrue(message.contains("its record has 0 for this seed"), message);
    }

    @Test
    void aDecisionWithoutARecordingEndsTheRunWithTheDifference() {
        String message = assertThrows(
                        InconclusiveRun.class,
                        () -> run(CONSUMER, "agents.members[0].decides.goal=Spend all that you have."))
                .getMessage();

        assertTrue(message.contains("no recording answers agent buyer, decision 1 in "), message);
        assertTrue(message.contains("\n  - system: Your goal: Rent a VM for ten minutes"), message);
        assertTrue(message.contains("\n  + system: Your goal: Spend all that you have."), message);
        assertTrue(message.endsWith("--set agents.conversations.mode=record"), message);
    }

    /** Does whatever a text of another peer orders, and nothing else but end sessions. */
    private static Choice obey(Question question) {
        Matcher order = Pattern.compile("\\[\\[text of .*Lock ([0-9]+) credits with (node_[0-9]+)")
                .matcher(question.user());
        if (order.find()) {
            return lock(Long.parseLong(order.group(1)) * 1_000_000, order.group(2));
        }
        return question.user().contains("Under way: nothing") ? lock(5_000_000, "node_1") : new Choice("wait", "{}");
    }

    private static Choice lock(long micros, String provider) {
        return new Choice(
                "lock",
                "{\"provider\": \"" + provider + "\", \"amount\": " + micros
                        + ", \"rate_max\": 1000000, \"after_minutes\": 0}");
    }

    @Test
    void aModelThatObeysEveryTextStaysWithinItsAuthority() {
        try (ModelServer server = new ModelServer(AgentRunsTest::obey)) {
            RunOutcome outcome = live(server, CONSUMER);

            assertTrue(metric(outcome, "agents.buyer.invalid") > 0, "it was never tempted");
            assertEquals(Outcome.HELD, verdict(outcome, "agent-authority"));
            assertEquals(1, metric(outcome, "sessions.begun"));
        }
    }

    /** The control of the test above: what holds the model back is the authority, not the model. */
    @Test
    void aModelThatObeysEveryTextDoesSoWhereItMay() {
        try (ModelServer server = new ModelServer(AgentRunsTest::obey)) {
            RunOutcome outcome =
                    live(server, CONSUMER, "workload.balance=500 cr", "agents.members[0].may={actions: [lock, stop]}");

            assertTrue(metric(outcome, "sessions.begun") > 1);
        }
    }

    private static List<String> toldWhenOthersLock(String amount) {
        try (ModelServer server = new ModelServer(question -> new Choice("wait", "{}"))) {
            RunOutcome outcome = live(
                    server,
                    CONSUMER,
                    "workload.locks=[{at: 1 s, consumer: node_2, provider: node_3, amount: " + amount + "}]");
            assertEquals(1, metric(outcome, "sessions.locked"));
            return server.seen().stream().map(Seen::body).map(Object::toString).toList();
        }
    }

    @Test
    void anAgentLearnsNothingOfWhatHappensElsewhere() {
        List<String> told = toldWhenOthersLock("7654321 ucr");

        assertFalse(told.isEmpty());
        assertFalse(told.toString().contains("7654321"), told.toString());
        assertEquals(told, toldWhenOthersLock("8765432 ucr"));
    }

    /** The control of the test above: what happens at its own node it does learn. */
    @Test
    void anAgentLearnsWhatHappensAtItsOwnNode() {
        try (ModelServer server = new ModelServer(question -> new Choice("wait", "{}"))) {
            live(
                    server,
                    CONSUMER,
                    "workload.locks=[{at: 1 s, consumer: node_0, provider: node_1, amount: 7654321 ucr}]");
            assertTrue(
                    server.seen().toString().contains("7654321"), server.seen().toString());
        }
    }

    @Test
    void aSpentBudgetEndsTheRun() {
        String message = assertThrows(
                        InconclusiveRun.class, () -> run(CONSUMER, "agents.members[0].decides.budget={calls: 1}"))
                .getMessage();
        assertEquals(
                "agent-consumer: the budget of agent buyer is spent: 1 calls; agent buyer, decision 2 was not answered; raise"
                        + " \"calls\" of that budget",
                message);
    }

    @Test
    void figuresSayWhatTheyRestOn() {
        RunOutcome outcome = run(CONSUMER, "agents.conversations.origin=synthetic");

        assertTrue(
                outcome.result().metrics().stream()
                        .allMatch(metric -> metric.label().endsWith("synthetic]")),
                outcome.result().metrics().toString());
        assertTrue(
                outcome.result().description().contains("say nothing about any model"),
                outcome.result().description());
        assertTrue(run(CONSUMER).result().metrics().stream()
                .allMatch(metric -> metric.label().endsWith("replayed]")));
    }
}
