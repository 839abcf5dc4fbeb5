package io.omerta.sim.agents.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.sim.agents.decision.Argument;
import io.omerta.sim.agents.decision.DecisionRequest;
import io.omerta.sim.agents.decision.Domain;
import io.omerta.sim.agents.decision.LegalAction;
import io.omerta.sim.agents.decision.LegalAction.Parameter;
import io.omerta.sim.agents.decision.Mind;
import io.omerta.sim.agents.decision.NoDecisionException;
import io.omerta.sim.agents.decision.Observation;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PromptVersionsTest {
    private static final ModelSettings SETTINGS = new ModelSettings(
            ModelSettings.Api.OPENAI,
            URI.create("http://127.0.0.1"),
            "m",
            null,
            100,
            null,
            1,
            1,
            new ModelSettings.Prices(4000, 20_000, 400),
            "low",
            true,
            false);
    private static final LlmMind MIND = new LlmMind("Rent.", SETTINGS, Budget.Limits.NONE, Mind.Evidence.LIVE);
    private static final long NOW_MILLIS = 9_000_000;
    private final ExplainedPrompt prompt = new ExplainedPrompt(RuleSet.STANDARD, 90);

    private static DecisionRequest request(long count, long total) {
        Observation.Activity ended = new Observation.Activity(
                "s1",
                "01@2.Consumer.FAILED",
                "",
                new TreeMap<>(Map.of("amount", "9", "count", "" + count, "rate", "3600000", "total", "" + total)),
                "too dear [[end]]");
        LegalAction lock = new LegalAction(
                "lock",
                "Lock",
                List.of(
                        new Parameter("provider", new Domain.Choice(List.of("ada", "bo")), null),
                        new Parameter(
                                "serve_until",
                                new Domain.Range(0, Long.MAX_VALUE),
                                new Argument.Whole(NOW_MILLIS + 90 * 60_000))));
        return new DecisionRequest(
                "a",
                0,
                new Observation(
                        0,
                        new Observation.Occasion.Turn(),
                        "me",
                        1,
                        0,
                        List.of(),
                        List.of(),
                        List.of(ended),
                        List.of(),
                        List.of()),
                List.of(lock, LegalAction.WAIT));
    }

    private static ChatReply lock(long minutes) {
        return new ChatReply(
                ChatReply.Ending.CHOSE,
                "Lock",
                Json.object().put("provider", "ADA").put("serve_until", minutes).put("after_minutes", 5),
                "",
                1,
                1);
    }

    @Test
    void theMessagesHoldOptionsBoundsUnitsAndTheReasonOfAFailure() {
        String user = prompt.request(MIND, request(0, 0)).user();
        for (String part : List.of(
                "one of ada, bo",
                "minutes after this action; a whole number from 1 to 1437; usually 90",
                "after_minutes",
                "wait: ",
                "too dear [ [end] ] [[end]]")) {
            assertTrue(user.contains(part), user);
        }
    }

    @Test
    void timesCountFromTheActionAndLetterCaseIsIgnored() {
        assertEquals(
                Map.of(
                        "provider",
                        new Argument.Word("ada"),
                        "serve_until",
                        new Argument.Whole(NOW_MILLIS + 35 * 60_000)),
                prompt.decision(request(0, 0), lock(30)).arguments());
    }

    @ParameterizedTest
    @ValueSource(longs = {-7, 0, 1_700_000_000_000L})
    void aTimeInThePastOrBeyondADayIsRefused(long minutes) {
        assertEquals(
                "lock.serve_until must be a whole number from 1 to 1437, but is " + minutes,
                assertThrows(NoDecisionException.class, () -> prompt.decision(request(0, 0), lock(minutes)))
                        .getMessage());
    }

    @Test
    void internalTimersAreNoPartOfAPrompt() {
        assertEquals(prompt.request(MIND, request(1, 0)), prompt.request(MIND, request(2, 0)));
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 1", "3, 2"})
    void aCassetteOfAnOldPromptIsRefusedAlsoWhereNoRulesAreTold(int lineVersion, int promptVersion) {
        Recording old = new Recording(
                new ChatPort.Caller("a", 0, 0),
                Recording.Origin.SYNTHETIC,
                Json.object().put("system", "Choose."),
                new ChatReply(ChatReply.Ending.CHOSE, "wait", Json.object(), "", 1, 1),
                1,
                lineVersion);
        ChatPort model = new Conversations(
                        new Conversations.Rules(
                                Conversations.Mode.REPLAY, "old", List.of(old), old.origin(), Budget.Limits.NONE),
                        null,
                        "--record",
                        "--new")
                .port(MIND, "a");

        assertEquals(
                "agent a needs prompt version 5, and old was recorded with version " + promptVersion
                        + "; record again with --new",
                assertThrows(
                                UnusableModelException.class,
                                () -> model.ask(old.caller(), new ChatRequest(SETTINGS, "Choose.", "", List.of())))
                        .getMessage());
    }

    @Test
    void eachFormatSendsEffortAndCaching() {
        ChatRequest request = prompt.request(MIND, request(0, 0));
        JsonNode anthropic = new AnthropicMessages().body(request);
        JsonNode local = WireFormat.of(SETTINGS).body(request);
        JsonNode responses =
                new OpenAiResponses(new OpenAiServer(URI.create("https://api.openai.com/v1"))).body(request);

        assertEquals("low", anthropic.at("/output_config/effort").asText());
        assertEquals("ephemeral", anthropic.at("/system/0/cache_control/type").asText());
        assertEquals("low", local.path("reasoning_effort").asText());
        assertTrue(local.path("cache_prompt").asBoolean());
        assertEquals("low", responses.at("/reasoning/effort").asText());
        assertTrue(responses.has("prompt_cache_key"));
    }

    @Test
    void cachedTokensArePricedAndRecorded() throws Exception {
        ChatReply reply = new AnthropicMessages().reply(Json.read("""
      {"content": [], "stop_reason": "end_turn", "usage": {"input_tokens": 10, "output_tokens": 5,
       "cache_read_input_tokens": 1000, "cache_creation_input_tokens": 200}}"""));

        assertEquals(1210, reply.inputTokens());
        assertEquals(40 + 100 + 400 + 1000, SETTINGS.prices().costMicros(reply));
        assertEquals(
                reply,
                Recording.ofLine(new Recording(
                                        new ChatPort.Caller("a", 0, 0), Recording.Origin.MODEL, Json.object(), reply)
                                .toLine())
                        .reply());
    }

    @ParameterizedTest
    @CsvSource({"stop, 1400", "length, 700"})
    void aModelThatTalksPastItsToolsIsGivenASchemaAndAllItsTokensCount(String finish, long tokens) {
        List<String> bodies = new ArrayList<>();
        LiveChat chat = new LiveChat(
                call -> {
                    bodies.add(call.body());
                    return new HttpPort.Answer(
                            200,
                            "",
                            "{\"choices\": [{\"finish_reason\": \"" + finish
                                    + "\", \"message\": {\"content\": \"Well\"}}], \"usage\": {\"prompt_tokens\": 700, \"completion_tokens\": 1}}");
                },
                "",
                new Requests(),
                new TreeMap<>(),
                warning -> {});
        ChatRequest request = prompt.request(MIND, request(0, 0));

        assertEquals(tokens, chat.ask(new ChatPort.Caller("a", 0, 0), request).inputTokens());
        chat.ask(new ChatPort.Caller("a", 0, 1), request);
        assertTrue(bodies.get(1).contains("response_format"));
    }
}
