package io.omerta.sim.agents.llm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.sim.agents.llm.ChatReply.Ending;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Anthropic's Messages API (platform.claude.com/docs/en/api/messages). Its version of 2026-10-21 knows no temperature, and
 * models that always think cannot be forced to use a tool. What every model can be held to is the form of its answer: a
 * choice is therefore a JSON object of a schema that lists what may be chosen.
 */
final class AnthropicMessages implements WireFormat {
    private static final String VERSION = "2026-10-21";

    @Override
    public String path() {
        return "/v1/messages";
    }

    @Override
    public Map<String, String> headers(String key) {
        Map<String, String> headers = new TreeMap<>();
        headers.put("anthropic-version", VERSION);
        if (!key.isEmpty()) {
            headers.put("x-api-key", key);
        }
        return headers;
    }

    @Override
    public ObjectNode body(ChatRequest request) {
        ModelSettings settings = request.settings();
        ObjectNode body = Json.object();
        body.put("model", settings.model());
        body.put("max_tokens", settings.longestAnswer());
        if (settings.promptCaching()) {
            body.putArray("system")
                    .addObject()
                    .put("type", "text")
                    .put("text", request.system())
                    .putObject("cache_control")
                    .put("type", "ephemeral");
        } else {
            body.put("system", request.system());
        }
        body.putArray("messages").addObject().put("role", "user").put("content", request.user());
        ObjectNode output = body.putObject("output_config");
        if (settings.reasoningEffort() != null) {
            output.put("effort", settings.reasoningEffort());
        }
        ObjectNode format = output.putObject("format").put("type", "json_schema");
        ObjectNode schema = Json.object();
        StructuredChoice.describe(schema, request.tools());
        format.set("schema", withoutLengths(schema.deepCopy()));
        return body;
    }

    /** The server refuses limits on lengths. They only keep small models from rambling: no answer is illegal without them. */
    private static JsonNode withoutLengths(JsonNode schema) {
        for (String limit : List.of("maxItems", "maxLength")) {
            if (schema.path(limit).isNumber()) {
                ((ObjectNode) schema).remove(limit);
            }
        }
        schema.forEach(AnthropicMessages::withoutLengths);
        return schema;
    }

    @Override
    public void removeSchema(ObjectNode body) {
        if (body.withObjectProperty("output_config").without("format").isEmpty()) {
            body.remove("output_config");
        }
    }

    @Override
    public boolean isVoid(JsonNode body) {
        return body.path("stop_reason").asText().equals("schema_enforcement_failed");
    }

    @Override
    public ChatReply reply(JsonNode body) {
        JsonNode usage = WireFormat.part(body, "usage");
        String text = WireFormat.text(WireFormat.part(body, "content"));
        StructuredChoice choice = StructuredChoice.of(isVoid(body) ? "" : text);
        Ending ending =
                switch (WireFormat.part(body, "stop_reason").asText()) {
                    case "refusal" -> Ending.REFUSED;
                    case "max_tokens", "model_context_window_exceeded" -> Ending.CUT_OFF;
                    default -> choice.isMade() ? Ending.CHOSE : Ending.TALKED;
                };
        ChatReply.Cached cached = new ChatReply.Cached(
                usage.path("cache_read_input_tokens").asLong(),
                usage.path("cache_creation_input_tokens").asLong());
        return new ChatReply(
                ending,
                choice.action(),
                choice.arguments(),
                ending == Ending.CHOSE ? "" : text,
                WireFormat.part(usage, "input_tokens").asLong() + cached.read() + cached.written(),
                WireFormat.part(usage, "output_tokens").asLong(),
                cached);
    }
}
