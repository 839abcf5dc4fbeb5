package io.omerta.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.live.ModelServer.Choice;
import io.omerta.scenarios.live.ModelServer.Fault;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.agents.decision.Argument;
import io.omerta.sim.agents.decision.Decision;
import io.omerta.sim.agents.decision.DecisionModel;
import io.omerta.sim.agents.decision.Mind.Evidence;
import io.omerta.sim.agents.decision.NoDecisionException;
import io.omerta.sim.agents.decision.UndecidedException;
import io.omerta.sim.agents.llm.Budget;
import io.omerta.sim.agents.llm.Conversations;
import io.omerta.sim.agents.llm.Conversations.Mode;
import io.omerta.sim.agents.llm.LlmMind;
import io.omerta.sim.agents.llm.ModelSettings;
import io.omerta.sim.agents.llm.ModelSettings.Prices;
import io.omerta.sim.agents.llm.Recording;
import io.omerta.sim.agents.llm.UnusableModelException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Agents talk to a server of language models that fails in all the ways in which servers do. */
class ConversationsTest {
    private static final String ALL =
            "{\"amount\": 3, \"provider\": \"node_2\", \"endpoint\": \"here\", \"value\": true, \"after_minutes\": 2}";
    private static final Decision EVERYTHING = new Decision(
            "everything",
            Map.of(
                    "amount", new Argument.Whole(3),
                    "provider", new Argument.Word("node_2"),
                    "endpoint", new Argument.Word("here"),
                    "value", new Argument.Truth(true)),
            120_000_000_000L);

    private String answer = ALL;
    private final ModelServer server = new ModelServer(question -> new Choice("everything", answer));

    @TempDir
    Path folder;

    @AfterEach
    void stop() {
        server.close();
    }

    private LlmMind mind(boolean anthropic) {
        return anthropic ? Minds.anthropic(server) : Minds.openAi(server);
    }

    private DecisionModel live(boolean anthropic) {
        return Minds.conversations(Mode.LIVE, mind(anthropic), "", List.of()).model(mind(anthropic), "agent", 60);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aChoiceBecomesADecision(boolean anthropic) {
        DecisionModel model = live(anthropic);

        assertEquals(EVERYTHING, model.decide(Minds.REQUEST));
        assertEquals(1, model.usage().calls());
        assertTrue(model.usage().costMicros() > 0, model.usage().toString());
    }

    @ParameterizedTest
    @EnumSource(names = {"RATE_LIMITED", "OVERLOADED", "BROKEN", "TRUNCATED"})
    void aFailureThatPassesIsTriedAgain(Fault fault) {
        server.failNext(fault);

        assertEquals(EVERYTHING, live(true).decide(Minds.REQUEST));
        assertEquals(2, server.seen().size());
    }

    @Test
    void anAnswerThatDoesNotComeIsAskedForAgain() {
        server.failNext(Fault.SLOW);
        LlmMind impatient = Minds.impatient(server);

        assertEquals(
                EVERYTHING,
                Minds.conversations(Mode.LIVE, impatient, "", List.of())
                        .model(impatient, "agent", 60)
                        .decide(Minds.REQUEST));
        assertEquals(2, server.seen().size());
    }

    @Test
    void aFailureThatStaysIsToldWithWhatTheServerSaid() {
        server.failNext(Fault.OVERLOADED, Fault.OVERLOADED, Fault.OVERLOADED);

        String message = assertThrows(UndecidedException.class, () -> live(true).decide(Minds.REQUEST))
                .getMessage();
        assertEquals(
                "agent agent, decision 1: no answer from " + server.address()
                        + " after 3 attempts; the server said 529 (Overloaded)",
                message);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aModelThatRefusesOrIsCutOffIsAskedOnceMore(boolean anthropic) {
        server.failNext(Fault.REFUSAL);
        assertEquals(EVERYTHING, live(anthropic).decide(Minds.REQUEST));

        server.failNext(Fault.CUT_OFF, Fault.REFUSAL);
        NoDecisionException none =
                assertThrows(NoDecisionException.class, () -> live(anthropic).decide(Minds.REQUEST));
        assertEquals("the model refused to answer", none.getMessage());
    }

    @Test
    void whatMayNotBeDoneIsToldToTheModelOnceAndThenGivenUp() {
        answer = ALL.replace("3", "7");

        NoDecisionException none =
                assertThrows(NoDecisionException.class, () -> live(true).decide(Minds.REQUEST));

        assertEquals("everything.amount must be a whole number from 1 to 5, but is 7", none.getMessage());
        assertEquals(2, server.seen().size());
        assertTrue(
                server.seen().get(1).body().toString().contains("must be a whole number from 1 to 5, but is 7"),
                server.seen().get(1).body().toString());
    }

    @Test
    void aKeyThatTheServerDoesNotTakeIsNoReasonToAskAgain() {
        server.failNext(Fault.UNAUTHORISED);

        String message = assertThrows(
                        UnusableModelException.class, () -> live(true).decide(Minds.REQUEST))
                .getMessage();
        assertEquals(
                "agent agent, decision 1: the server said 401 (invalid x-api-key); check the key in the environment"
                        + " variable SOME_KEY",
                message);
        assertEquals(1, server.seen().size());
    }

    @Test
    void aServerThatWantsAKeyWhereNoneIsNamedIsToldFromAWrongKey() {
        server.failNext(Fault.UNAUTHORISED);
        LlmMind mind = Minds.withoutKey(server);
        DecisionModel model =
                Minds.conversations(Mode.LIVE, mind, "", List.of()).model(mind, "agent", 60);

        String message = assertThrows(UnusableModelException.class, () -> model.decide(Minds.REQUEST))
                .getMessage();

        assertTrue(
                message.endsWith("no key was sent: name the environment variable that holds it with key_variable"),
                message);
    }

    @Test
    void anUnsetKeyIsMissedBeforeTheRun() {
        LlmMind mind = mind(true);
        String message = assertThrows(
                        InvalidInputException.class,
                        () -> ModelAccess.open(Minds.agents(Mode.LIVE, mind, "", List.of()), variable -> null))
                .getMessage();
        assertTrue(String.valueOf(message).contains("in the environment variable SOME_KEY, which is not set"), message);
    }

    @Test
    void aBudgetOfDollarsThatNothingWouldCountAgainstIsRefusedBeforeTheRun() {
        ModelSettings priced = mind(true).settings();
        ModelSettings free = new ModelSettings(
                priced.api(), priced.baseUrl(), "model", priced.keyVariable(), 100, null, 1, 1, new Prices(0, 0));
        Budget.Limits dollar = new Budget.Limits(Long.MAX_VALUE, Long.MAX_VALUE, 1_000_000);

        assertDoesNotThrow(() -> open(priced, dollar));
        assertDoesNotThrow(() -> open(free, Budget.Limits.NONE));
        String message = assertThrows(InvalidInputException.class, () -> open(free, dollar))
                .getMessage();
        assertTrue(String.valueOf(message).contains("set input_usd and output_usd"), message);
    }

    private static void open(ModelSettings settings, Budget.Limits budget) {
        Minds.conversations(Mode.LIVE, new LlmMind("Do nothing.", settings, budget, Evidence.LIVE), "", List.of());
    }

    @Test
    void whatWasRecordedIsNotAskedAgain() throws IOException {
        Path cassette = folder.resolve("cassette.jsonl");
        LlmMind mind = mind(true);
        Minds.conversations(Mode.RECORD, mind, cassette.toString(), List.of())
                .model(mind, "agent", 60)
                .decide(Minds.REQUEST);
        List<Recording> recordings =
                Files.readAllLines(cassette).stream().map(Recording::ofLine).toList();
        server.close();

        assertEquals(
                EVERYTHING,
                Minds.conversations(Mode.REPLAY, mind, "", recordings)
                        .model(mind, "agent", 60)
                        .decide(Minds.REQUEST));
        assertEquals(Recording.Origin.SYNTHETIC, recordings.get(0).origin());
    }

    @Test
    void aCassetteWhoseLastLineHasNoEndStaysReadable() throws IOException {
        Path cassette = folder.resolve("new folder/cassette.jsonl");
        LlmMind mind = mind(true);
        Conversations conversations = Minds.conversations(Mode.RECORD, mind, cassette.toString(), List.of());
        conversations.model(mind, "agent", 60).decide(Minds.REQUEST);
        String first = Files.readString(cassette);
        Files.writeString(cassette, first.strip());

        Minds.conversations(Mode.RECORD, mind, cassette.toString(), List.of())
                .model(mind, "agent", 60)
                .decide(Minds.REQUEST);

        assertEquals(first + first, Files.readString(cassette));
    }

    @Test
    void aKeyIsNeverRecorded() throws IOException {
        Path cassette = folder.resolve("cassette.jsonl");
        LlmMind mind = mind(true);
        Minds.conversations(Mode.RECORD, mind, cassette.toString(), List.of())
                .model(mind, "agent", 60)
                .decide(Minds.REQUEST);

        assertEquals(Minds.SECRET, server.seen().get(0).headers().get("x-api-key"));
        assertTrue(!Files.readString(cassette).contains(Minds.SECRET), "the cassette has the key");
    }
}
