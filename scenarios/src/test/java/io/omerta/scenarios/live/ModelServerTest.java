package io.omerta.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.anthropic.client.okhttp.AnthropicOkHttpClient;
import com.anthropic.core.JsonSchemaValidator;
import com.anthropic.core.JsonValue;
import com.anthropic.errors.AnthropicServiceException;
import com.anthropic.errors.UnauthorizedException;
import com.anthropic.models.messages.JsonOutputFormat;
import com.anthropic.models.messages.Message;
import com.anthropic.models.messages.MessageCreateParams;
import com.anthropic.models.messages.OutputConfig;
import com.anthropic.models.messages.StopReason;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.scenarios.live.ModelServer.Choice;
import io.omerta.scenarios.live.ModelServer.Fault;
import io.omerta.sim.agents.llm.Conversations.Mode;
import io.omerta.sim.agents.llm.LlmMind;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Anthropic's own client takes the stand-in for the real server, and sends what our client sends. */
class ModelServerTest {
    private final ModelServer server = new ModelServer(question -> new Choice("wait", "{}"));
    private final LlmMind mind = Minds.anthropic(server);

    @AfterEach
    void stop() {
        server.close();
    }

    /** What our client sends. */
    private JsonNode ours() {
        Minds.conversations(Mode.LIVE, mind, "", List.of())
                .model(mind, "agent", 60)
                .decide(Minds.REQUEST);
        return server.seen().get(server.seen().size() - 1).body();
    }

    /** What theirs sends for the same question. */
    private Message ask(JsonNode body, int retries) {
        JsonOutputFormat.Schema.Builder schema = JsonOutputFormat.Schema.builder();
        body.at("/output_config/format/schema")
                .properties()
                .forEach(entry ->
                        schema.putAdditionalProperty(entry.getKey(), JsonValue.fromJsonNode(entry.getValue())));
        MessageCreateParams question = MessageCreateParams.builder()
                .model(body.get("model").asText())
                .maxTokens(body.get("max_tokens").asLong())
                .system(body.get("system").asText())
                .addUserMessage(body.at("/messages/0/content").asText())
                .outputConfig(OutputConfig.builder()
                        .format(JsonOutputFormat.builder()
                                .schema(schema.build())
                                .build())
                        .build())
                .build();
        return AnthropicOkHttpClient.builder()
                .apiKey("test")
                .baseUrl(server.address())
                .maxRetries(retries)
                .responseValidation(true)
                .build()
                .messages()
                .create(question);
    }

    @Test
    void bothClientsSendTheSame() {
        JsonNode ours = ours();
        ask(ours, 0);

        assertEquals(server.seen().get(1).body(), ours);
        assertEquals(
                server.seen().get(1).headers().get("anthropic-version"),
                server.seen().get(0).headers().get("anthropic-version"));
    }

    /** Anthropic documents patterns, which the check in its client does not know. */
    @Test
    void theSchemaOfAChoiceIsOneThatTheServerAccepts() {
        ObjectNode schema = ours().at("/output_config/format/schema").deepCopy();
        schema.findParents("pattern").forEach(text -> ((ObjectNode) text).remove("pattern"));
        schema.put("$schema", "https://json-schema.org/draft/2020-12/schema");

        assertEquals(
                List.of(),
                JsonSchemaValidator.Companion.create().validate(schema).errors());
    }

    @Test
    void anAnswerIsValid() {
        Message message = ask(ours(), 0).validate();

        assertEquals(StopReason.END_TURN, message.stopReason().orElseThrow());
        assertEquals(
                "{\"choice\":{\"action\":\"wait\"}}",
                message.content().get(1).asText().text());
    }

    @Test
    void aRefusalAndAnAnswerCutOffAreValid() {
        JsonNode question = ours();
        server.failNext(Fault.REFUSAL, Fault.CUT_OFF);

        assertEquals(
                StopReason.REFUSAL, ask(question, 0).validate().stopReason().orElseThrow());
        assertEquals(
                StopReason.MAX_TOKENS, ask(question, 0).validate().stopReason().orElseThrow());
    }

    @Test
    void errorsAreThoseThatTheirClientKnows() {
        JsonNode question = ours();
        server.failNext(Fault.UNAUTHORISED, Fault.OVERLOADED);

        assertThrows(UnauthorizedException.class, () -> ask(question, 0));
        assertEquals(
                529,
                assertThrows(AnthropicServiceException.class, () -> ask(question, 0))
                        .statusCode());
    }

    @Test
    void theirClientAsksAgainWhenTheServerSaysSo() {
        JsonNode question = ours();
        server.failNext(Fault.RATE_LIMITED);

        assertEquals(StopReason.END_TURN, ask(question, 1).stopReason().orElseThrow());
        assertEquals(3, server.seen().size());
    }
}
