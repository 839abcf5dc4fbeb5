package io.omerta.sim.agents.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.omerta.sim.agents.decision.UndecidedException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Replications record at the same time. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CassetteTest {
    private static final ModelSettings SETTINGS = new ModelSettings(
            ModelSettings.Api.OPENAI,
            URI.create("http://127.0.0.1"),
            "model",
            null,
            100,
            null,
            1,
            1,
            new ModelSettings.Prices(0, 0));

    private final List<Recording> kept = new CopyOnWriteArrayList<>();
    private final Cassette cassette =
            new Cassette("cassette", "--record", CommonDialect.PROMPT_VERSION, List.of(), kept::add);
    private final CompletableFuture<Boolean> isAsked = new CompletableFuture<>();
    private final CompletableFuture<Boolean> mayAnswer = new CompletableFuture<>();
    private final AtomicInteger answers = new AtomicInteger();

    @AfterEach
    void letGo() {
        mayAnswer.complete(true);
    }

    /** Another one each time. */
    private ChatReply answer() {
        return new ChatReply(ChatReply.Ending.TALKED, "", Json.object(), "answer " + answers.incrementAndGet(), 1, 1);
    }

    private String ask(String question, ChatPort model) {
        return cassette.before(model, Recording.Origin.SYNTHETIC, new Requests())
                .ask(new ChatPort.Caller("agent", 0, 0), new ChatRequest(SETTINGS, "", question, List.of()))
                .text();
    }

    /** Returns when the model has the question, or the thread waits for one who has asked it. */
    private FutureTask<String> askSlowModel(String question) {
        FutureTask<String> reply = new FutureTask<>(() -> ask(question, (caller, request) -> {
            isAsked.complete(true);
            mayAnswer.join();
            return answer();
        }));
        Thread thread = new Thread(reply);
        thread.start();
        while (!isAsked.isDone() || thread.getState() == Thread.State.RUNNABLE) {
            Thread.onSpinWait();
        }
        return reply;
    }

    @Test
    void aSlowAnswerHoldsUpNoOtherQuestion() throws Exception {
        FutureTask<String> slow = askSlowModel("slow");

        assertEquals("answer 1", ask("quick", (caller, request) -> answer()));

        mayAnswer.complete(true);
        assertEquals("answer 2", slow.get());
        assertEquals(2, kept.size());
    }

    @Test
    void theSameQuestionAtTheSameTimeIsPaidForOnce() throws Exception {
        FutureTask<String> first = askSlowModel("same");
        FutureTask<String> second = askSlowModel("same");

        mayAnswer.complete(true);

        assertEquals(List.of("answer 1", "answer 1"), List.of(first.get(), second.get()));
        assertEquals(1, kept.size());
    }

    @Test
    void aQuestionWithoutAnAnswerCanBeAskedAgain() {
        assertThrows(
                UndecidedException.class,
                () -> ask("again", (caller, request) -> {
                    throw new UndecidedException("overloaded");
                }));

        assertEquals("answer 1", ask("again", (caller, request) -> answer()));
    }
}
