package io.omerta.sim.agents.llm;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.sim.agents.llm.ModelSettings.Api;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class LiveChatTest {
    private static final String CHOICE = "{\"choice\": {\"action\": \"go\"}}";

    private final List<String> sent = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    private static ModelSettings settings(Api api, int context) {
        return new ModelSettings(
                api,
                URI.create("http://127.0.0.1"),
                "m",
                null,
                100,
                null,
                1000,
                3,
                new ModelSettings.Prices(2000, 0),
                null,
                false,
                true,
                context);
    }

    /** An answer that every wire format can read. */
    private static HttpPort.Answer answer(String text, String stop, int tokens) {
        return new HttpPort.Answer(
                200,
                "",
                """
                {"content": [{"type": "text", "text": %1$s}], "stop_reason": "%2$s", "choices": [{"message": {"content": %1$s}}],
                 "output": [{"content": [{"type": "output_text", "text": %1$s}]}],
                 "usage": {"input_tokens": %3$d, "prompt_tokens": %3$d, "output_tokens": 0, "completion_tokens": 0,
                  "prompt_tokens_details": {"cache_write_tokens": 400}, "input_tokens_details": {"cache_write_tokens": 400}}}"""
                        .formatted(Json.tree(text), stop, tokens));
    }

    /** The last answer repeats. */
    private ChatReply ask(ModelSettings settings, String user, HttpPort.Answer... answers) {
        sent.clear();
        ObjectNode schema = Json.object();
        schema.putObject("properties");
        schema.putArray("required");
        HttpPort server = call -> {
            sent.add(call.body());
            return answers[Math.min(sent.size(), answers.length) - 1];
        };
        Requests requests = new Requests(new Budget("a", Budget.Limits.NONE), new Budget("b", Budget.Limits.NONE));
        return new LiveChat(server, "", requests, new TreeMap<>(), warnings::add)
                .ask(
                        new ChatPort.Caller("a", 0, 0),
                        new ChatRequest(settings, "Rules.", user, List.of(new ChatTool("go", "Go", schema))));
    }

    @ParameterizedTest
    @EnumSource(Api.class)
    void aRefusedSchemaMovesIntoThePrompt(Api api) {
        HttpPort.Answer refusal =
                new HttpPort.Answer(400, "", "{\"error\": {\"message\": \"The compiled grammar is too large\"}}");
        assertEquals(
                "go",
                ask(settings(api, 0), "", refusal, answer("Here:\n```json\n" + CHOICE + "\n```", "", 90))
                        .tool());
        assertTrue(sent.get(0).contains("json_schema"));
        assertTrue(!sent.get(1).contains("json_schema") && sent.get(1).contains("of this schema"), sent.get(1));
        assertTrue(warnings.get(0).contains("without enforcement"));

        assertThrows(UnusableModelException.class, () -> ask(settings(api, 0), "", refusal));
        assertEquals(2, sent.size());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "400 | [{'error': {'code': 400, 'message': 'no %s here'}}]",
                "400 | {'error': 'no %s here'}",
                "422 | {'object': 'error', 'message': 'no %s here'}",
                "422 | {'detail': [{'loc': ['body', '%s'], 'msg': 'not permitted'}]}",
                "400 | no %s here"
            })
    void anErrorOfAnyShapeIsShownAndMayStartAFallback(int status, String shape) {
        String body = shape.replace('\'', '"');
        HttpPort.Answer good = answer(CHOICE, "end_turn", 7);
        HttpPort.Answer noTools = new HttpPort.Answer(status, "", body.formatted("tool_choice"));
        ModelSettings withTools = new ModelSettings(
                Api.OPENAI,
                URI.create("http://127.0.0.1"),
                "m",
                null,
                100,
                null,
                1000,
                3,
                new ModelSettings.Prices(0, 0));
        assertEquals("go", ask(withTools, "", noTools, good).tool());
        assertTrue(sent.get(0).contains("tool_choice") && !sent.get(1).contains("tool_choice"));

        for (Api api : Api.values()) {
            HttpPort.Answer noSchema = new HttpPort.Answer(status, "", body.formatted("grammar"));
            assertEquals("go", ask(settings(api, 0), "", noSchema, good).tool());

            HttpPort.Answer other = new HttpPort.Answer(status, "", body.formatted("unicorn"));
            String message = assertThrows(UnusableModelException.class, () -> ask(settings(api, 0), "", other))
                    .getMessage();
            assertTrue(message.contains("unicorn"), message);
            assertEquals(1, sent.size());
        }
    }

    @Test
    void anErrorWithStatus200IsShown() {
        HttpPort.Answer error = new HttpPort.Answer(200, "", "{\"error\": {\"message\": \"upstream is down\"}}");
        String message = assertThrows(TransientChatException.class, () -> ask(settings(Api.OPENAI, 0), "", error))
                .getMessage();
        assertTrue(message.endsWith("(upstream is down)"), message);
    }

    @Test
    void theTextPartsOfAnAnswerAreJoinedWithoutItsReasoning() {
        String body =
                """
                {"choices": [{"message": {"content": [{"type": "thinking", "text": "{}"}, {"type": "text", "text": %s},
                 {"type": "text", "text": %s}]}}], "usage": {"prompt_tokens": 9, "completion_tokens": 1}}"""
                        .formatted(Json.tree(CHOICE.substring(0, 5)), Json.tree(CHOICE.substring(5)));
        assertEquals(
                "go",
                ask(settings(Api.OPENAI, 0), "", new HttpPort.Answer(200, "", body))
                        .tool());
        assertEquals(1, sent.size());
    }

    @Test
    void anAnswerWhoseSchemaWasNotEnforcedIsPaidForButNeverUsed() {
        HttpPort.Answer failed = answer(CHOICE.replace("go", "stop"), "schema_enforcement_failed", 7);
        ChatReply third = ask(settings(Api.ANTHROPIC, 0), "", failed, failed, answer(CHOICE, "end_turn", 7));
        assertEquals("go 21", third.tool() + " " + third.inputTokens());
        assertEquals(
                ChatReply.Ending.TALKED,
                ask(settings(Api.ANTHROPIC, 0), "", failed).ending());
        assertEquals(3, sent.size());
    }

    @ParameterizedTest
    @EnumSource(names = {"OPENAI", "OPENAI_RESPONSES"})
    void cacheWritesCostAQuarterMore(Api api) {
        ModelSettings settings = settings(api, 0);
        assertEquals(2200, settings.prices().costMicros(ask(settings, "", answer(CHOICE, "", 1000))));
    }

    @ParameterizedTest
    @CsvSource({"2050, true", "4096, true", "4300, false", "0, false"})
    void aPromptThatTheServerCutIsRefused(int counted, boolean isCut) {
        ModelSettings local = new ModelSettings(
                Api.OPENAI,
                settings(Api.OPENAI, 0).baseUrl(),
                "m",
                null,
                100,
                null,
                1000,
                3,
                new ModelSettings.Prices(0, 0));
        for (ModelSettings settings : List.of(local, settings(Api.OPENAI, 16_384))) {
            Executable asking = () -> ask(settings, "word ".repeat(4300), answer(CHOICE, "", counted));
            if (isCut) {
                assertTrue(assertThrows(UnusableModelException.class, asking)
                        .getMessage()
                        .contains("OLLAMA_CONTEXT_LENGTH"));
            } else {
                assertDoesNotThrow(asking);
            }
        }
    }

    @Test
    void aPromptThatHasTheSizeOfAWindowByChanceIsAnswered() {
        ChatReply reply =
                ask(settings(Api.OPENAI, 0), "word ".repeat(4300), answer(CHOICE, "", 4096), answer("", "", 4100));

        assertEquals("go", reply.tool());
        assertEquals(4096 + 4100, reply.inputTokens());
    }

    @Test
    void aPromptBeyondTheStatedContextIsNotSent() {
        assertThrows(UnusableModelException.class, () -> ask(settings(Api.OPENAI, 600), "word ".repeat(550)));
        assertEquals(List.of(), sent);
    }

    @ParameterizedTest
    @CsvSource({"0, ABCDE!", "900, BDE!", "700, BE!", "512, E!", "300, E!"})
    void historyKeepsTheLatestThenTheBestThenRecentEntries(int context, String kept) {
        List<String> history = Stream.of("A", "B", "C", "D", "E")
                .map(name -> name + " word".repeat(200))
                .toList();
        ModelSettings settings = settings(Api.OPENAI, context);
        String user = ContextWindow.fit(settings, "Rules.", history, 1, "!");
        assertEquals(kept, user.replaceAll("[^A-E!]", ""));
        assertTrue(ContextWindow.fits(new ChatRequest(settings, "Rules.", user, List.of())));
    }
}
