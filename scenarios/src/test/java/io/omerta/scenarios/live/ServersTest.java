package io.omerta.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.live.ModelServer.Choice;
import io.omerta.scenarios.live.ModelServer.Fault;
import io.omerta.sim.agents.decision.DecisionModel;
import io.omerta.sim.agents.decision.UndecidedException;
import io.omerta.sim.agents.llm.Conversations.Mode;
import io.omerta.sim.agents.llm.LlmMind;
import io.omerta.sim.agents.llm.Recording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Servers that want to be asked in their own way, and what they are paid for. */
class ServersTest {
    private final ModelServer server = new ModelServer(question -> new Choice("wait", "{}"));

    @AfterEach
    void stop() {
        server.close();
    }

    private DecisionModel live(LlmMind mind) {
        return Minds.conversations(Mode.LIVE, mind, "", List.of()).model(mind, "agent", 60);
    }

    @Test
    void withoutEncryptionNoUpgradeIsAskedFor() {
        live(Minds.openAi(server)).decide(Minds.REQUEST);

        assertFalse(server.seen().get(0).headers().containsKey("upgrade"));
    }

    @Test
    void openAisNewerInterfaceAnswers() {
        assertEquals("wait", live(Minds.responses(server)).decide(Minds.REQUEST).action());
        assertEquals("/v1/responses", server.seen().get(0).path());
    }

    @Test
    void aServerThatDoesNotLookAtTheWishForAToolIsAskedForAStructuredAnswer() {
        server.failNext(Fault.TALK);
        DecisionModel model = live(Minds.openAi(server));

        assertEquals("wait", model.decide(Minds.REQUEST).action());
        model.decide(Minds.REQUEST);
        assertEquals(
                List.of(false, true, true),
                server.seen().stream()
                        .map(seen -> seen.body().has("response_format"))
                        .toList());
        assertEquals(3, model.usage().calls());
    }

    @Test
    void aModelThatTakesNoToolsIsAskedForAStructuredAnswer() {
        server.failNext(Fault.NO_TOOLS);

        assertEquals("wait", live(Minds.openAi(server)).decide(Minds.REQUEST).action());
    }

    @Test
    void aConflictPasses() {
        server.failNext(Fault.CONFLICT);

        assertEquals("wait", live(Minds.openAi(server)).decide(Minds.REQUEST).action());
    }

    @Test
    void theTimeoutIsForTheWholeAnswer() {
        server.failNext(Fault.SLOW_BODY);

        assertEquals("wait", live(Minds.impatient(server)).decide(Minds.REQUEST).action());
        assertEquals(2, server.seen().size());
    }

    @Test
    void everyRequestCountsAgainstTheBudget() {
        server.failNext(Fault.OVERLOADED, Fault.OVERLOADED);
        DecisionModel model = live(Minds.withCalls(Minds.anthropic(server), 2));

        String message = assertThrows(UndecidedException.class, () -> model.decide(Minds.REQUEST))
                .getMessage();
        assertTrue(message.contains("2 calls") && message.contains("529"), message);
        assertEquals(2, server.seen().size());
        assertEquals(2, model.usage().calls());
    }

    @Test
    void aReplayCountsTheRequestsThatItsRecordingTook(@TempDir Path folder) throws IOException {
        Path cassette = folder.resolve("some.jsonl");
        LlmMind mind = Minds.anthropic(server);
        server.failNext(Fault.OVERLOADED);
        Minds.conversations(Mode.RECORD, mind, cassette.toString(), List.of())
                .model(mind, "agent", 60)
                .decide(Minds.REQUEST);
        List<Recording> recordings =
                Files.readAllLines(cassette).stream().map(Recording::ofLine).toList();
        DecisionModel replay =
                Minds.conversations(Mode.REPLAY, mind, "", recordings).model(mind, "agent", 60);
        replay.decide(Minds.REQUEST);

        assertEquals(2, replay.usage().calls());
    }
}
