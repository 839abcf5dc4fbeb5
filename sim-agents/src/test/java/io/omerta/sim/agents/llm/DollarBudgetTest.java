package io.omerta.sim.agents.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.sim.agents.decision.Mind;
import io.omerta.sim.agents.decision.UndecidedException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A budget of 0.30 USD, at 3 and 15 USD for a million tokens. */
class DollarBudgetTest {
    private static final long LIMIT_MICROS = 300_000;

    /** 100 tokens read and 2,000 written. */
    private static final long ANSWER_MICROS = 30_300;

    private static final ModelSettings SETTINGS = new ModelSettings(
            ModelSettings.Api.ANTHROPIC,
            URI.create("http://127.0.0.1"),
            "m",
            null,
            4000,
            null,
            1,
            100,
            new ModelSettings.Prices(3000, 15_000));
    private static final LlmMind MIND = new LlmMind("", SETTINGS, Budget.Limits.NONE, Mind.Evidence.LIVE);
    private static final ChatRequest REQUEST = new ChatRequest(
            SETTINGS,
            "rules",
            "question",
            List.of(new ChatTool(
                    "wait",
                    "",
                    Json.object().<ObjectNode>set("properties", Json.object()).set("required", Json.tree(List.of())))));

    private final AtomicInteger sent = new AtomicInteger();
    private final List<Recording> recorded = new CopyOnWriteArrayList<>();

    private static HttpPort.Answer answer(int read, int written) {
        return new HttpPort.Answer(
                200,
                "",
                "{\"content\": [], \"stop_reason\": \"end_turn\", \"usage\": {\"input_tokens\": " + read
                        + ", \"output_tokens\": " + written + "}}");
    }

    private static HttpPort.Answer late() {
        throw new TransientChatException("did not answer", 0, true);
    }

    /** @param server answers a request by its number, from 0 */
    private Conversations conversations(Conversations.Mode mode, IntFunction<HttpPort.Answer> server) {
        List<Recording> lines = recorded.stream()
                .map(recording -> Recording.ofLine(recording.toLine()))
                .toList();
        Budget.Limits limits = new Budget.Limits(Long.MAX_VALUE, Long.MAX_VALUE, LIMIT_MICROS);
        return new Conversations(
                new Conversations.Rules(mode, "", lines, Recording.Origin.SYNTHETIC, limits),
                new Conversations.Outside() {
                    @Override
                    public HttpPort http() {
                        return call -> server.apply(sent.getAndIncrement());
                    }

                    @Override
                    public String secret(String variable) {
                        return "";
                    }

                    @Override
                    public LongConsumer pause() {
                        return millis -> {};
                    }

                    @Override
                    public Consumer<Recording> sink() {
                        return recorded::add;
                    }
                });
    }

    private static String askUntilRefused(ChatPort model) {
        return String.valueOf(assertThrows(UndecidedException.class, () -> {
                    for (int i = 0; i < 100; i++) {
                        model.ask(new ChatPort.Caller("a", i, 0), REQUEST);
                    }
                })
                .getMessage());
    }

    @Test
    void noRequestIsSentThatCouldExceedIt() {
        Conversations run = conversations(Conversations.Mode.LIVE, number -> answer(100, 2000));

        String message = askUntilRefused(run.port(MIND, "a"));

        assertEquals(8, sent.get());
        assertEquals(8, run.spent().calls());
        assertEquals(8 * ANSWER_MICROS, run.spent().costMicros());
        assertTrue(message.contains("0.3 US dollars, of which 0.0576 are left, and a request may cost 0.06"), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"timeout", "gateway", "broken off", "no usage"})
    void aRequestOfUnknownCostCountsAtItsLargest(String failure) {
        Conversations run = conversations(Conversations.Mode.LIVE, number -> switch (failure) {
            case "timeout" -> late();
            case "gateway" -> new HttpPort.Answer(504, "", "");
            case "broken off" -> new HttpPort.Answer(200, "", "{\"cont");
            default -> answer(0, 0);
        });

        askUntilRefused(run.port(MIND, "a"));

        assertEquals(4, sent.get());
        assertEquals(4 * REQUEST.largestCostMicros(), run.spent().costMicros());
        assertTrue(REQUEST.largestCostMicros() > 4000 * 15);
    }

    @ParameterizedTest
    @ValueSource(ints = {429, 503, 529})
    void aRequestThatIsTurnedAwayIsFree(int status) {
        Conversations run = conversations(
                Conversations.Mode.LIVE,
                number -> number < 3 ? new HttpPort.Answer(status, "", "") : answer(100, 2000));

        run.port(MIND, "a").ask(new ChatPort.Caller("a", 0, 0), REQUEST);

        assertEquals(ANSWER_MICROS, run.spent().costMicros());
    }

    @ParameterizedTest
    @CsvSource({"false, 4", "true, 6"})
    void aReplayCountsUnansweredRequestsAndEndsWhereItsRecordingDid(boolean hasDeadline, int answers) {
        List<Long> costs = new ArrayList<>();
        for (Conversations.Mode mode : List.of(Conversations.Mode.RECORD, Conversations.Mode.REPLAY)) {
            Conversations run = conversations(mode, number -> number < 2 ? late() : answer(100, 2000));
            String message = askUntilRefused(hasDeadline ? run.portWithDeadline(MIND, "a") : run.port(MIND, "a"));
            assertTrue(message.contains("is spent"), message);
            costs.add(run.spent().costMicros());
        }

        long expected = 2 * REQUEST.largestCostMicros() + 4 * ANSWER_MICROS;
        assertEquals(List.of(expected, expected), costs);
        assertEquals(answers, recorded.size());
    }

    @Test
    void laterCommandsCountRequestsThatNoAnswerFollowed() {
        for (int command = 0; command < 3; command++) {
            askUntilRefused(
                    conversations(Conversations.Mode.RECORD, number -> late()).port(MIND, "a"));
        }

        assertEquals(4, sent.get());
    }

    @Test
    void aQuestionThatFailedIsAskedAgainAndItsReplayCostsTheSame() {
        List<Long> costs = new ArrayList<>();
        askUntilRefused(conversations(
                        Conversations.Mode.RECORD, number -> new HttpPort.Answer(number == 0 ? 504 : 429, "", ""))
                .port(MIND, "a"));
        for (Conversations.Mode mode : List.of(Conversations.Mode.RECORD, Conversations.Mode.REPLAY)) {
            Conversations run = conversations(mode, number -> answer(100, 2000));
            run.port(MIND, "a").ask(new ChatPort.Caller("a", 0, 0), REQUEST);
            costs.add(run.spent().costMicros());
        }

        long expected = REQUEST.largestCostMicros() + ANSWER_MICROS;
        assertEquals(List.of(expected, expected), costs);
    }

    @Test
    void concurrentRequestsNeitherExceedItNorEndItEarly() throws Exception {
        Conversations run = conversations(Conversations.Mode.LIVE, number -> {
            LockSupport.parkNanos(20_000_000);
            return answer(100, 2000);
        });
        List<Callable<String>> agents = new ArrayList<>();
        for (int i = 0; i < 16; i++) {
            ChatPort model = run.port(MIND, "a");
            agents.add(() -> askUntilRefused(model));
        }
        ExecutorService threads = Executors.newFixedThreadPool(agents.size());
        try {
            for (Future<String> refusal : threads.invokeAll(agents)) {
                assertTrue(refusal.get().contains("is spent"));
            }
        } finally {
            threads.shutdownNow();
        }

        assertEquals(8, sent.get());
    }
}
