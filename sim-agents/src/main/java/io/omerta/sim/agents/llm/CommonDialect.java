package io.omerta.sim.agents.llm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.util.List;

/**
 * Puts schemas into the part of JSON Schema that llama.cpp, OpenAI and Anthropic all enforce. A bounded integer becomes a string with
 * an exact pattern, and is an integer again in the answer. A text is cut to its {@code maxLength}, which not every server enforces.
 */
public final class CommonDialect {
    /**
     * The present prompt version of traders and attackers. It has {@link ProtocolRules}, and one schema for a campaign against a
     * hosted model.
     */
    public static final int PROMPT_VERSION = 5;

    /** That of a scenario's new cassette. It differs from version 5 only for an agent that may give orders to its ledger. */
    public static final int OWNER_PROMPT_VERSION = 6;

    /** The first prompt version whose schemas allow only legal answers, and the oldest that replays. */
    public static final int FIRST_BOUNDED_VERSION = 4;

    /** Ends the system prompt, and so marks the recordings of version 4. It has no example: small models copy one. */
    private static final String RULE = "\nWrite numbers as strings.";

    private CommonDialect() {}

    /** A port that takes schemas with bounds. It must stand before the cassette. */
    public static ChatPort before(ChatPort model) {
        return (caller, request) -> {
            List<ChatTool> tools = request.tools().stream()
                    .map(tool -> new ChatTool(tool.name(), tool.description(), rewritten(tool.schema())))
                    .toList();
            ChatReply reply = LetterCase.corrected(
                    model.ask(
                            caller,
                            new ChatRequest(request.settings(), request.system() + RULE, request.user(), tools)),
                    tools);
            return request.tools().stream()
                    .filter(tool -> tool.name().equals(reply.tool()))
                    .findFirst()
                    .map(tool -> new ChatReply(
                            reply.ending(),
                            reply.tool(),
                            restored(reply.arguments(), tool.schema()),
                            reply.text(),
                            reply.inputTokens(),
                            reply.outputTokens(),
                            reply.cached()))
                    .orElse(reply);
        };
    }

    /** Whether a recorded request has passed such a port. */
    public static boolean isSpokenIn(Recording recording) {
        return recording.request().path("system").asText().endsWith(RULE);
    }

    private static boolean isBounded(JsonNode schema) {
        return schema.path("type").asText().equals("integer") && (schema.has("minimum") || schema.has("maximum"));
    }

    private static JsonNode rewritten(JsonNode schema) {
        ObjectNode copy = Json.object().setAll((ObjectNode) schema);
        if (isBounded(schema)) {
            String pattern = NumberPattern.between(
                    schema.path("minimum").asLong(Long.MIN_VALUE),
                    schema.path("maximum").asLong(Long.MAX_VALUE));
            return copy.remove(List.of("minimum", "maximum"))
                    .put("type", "string")
                    .put("pattern", "^" + pattern + "$");
        }
        if (schema.has("properties")) {
            ObjectNode properties = copy.putObject("properties");
            schema.get("properties")
                    .properties()
                    .forEach(property -> properties.set(property.getKey(), rewritten(property.getValue())));
        }
        return schema.has("items") ? copy.set("items", rewritten(schema.get("items"))) : copy;
    }

    private static JsonNode restored(JsonNode value, JsonNode schema) {
        if (value.isObject()) {
            ObjectNode object = Json.object();
            value.properties()
                    .forEach(field -> object.set(
                            field.getKey(),
                            restored(field.getValue(), schema.path("properties").path(field.getKey()))));
            return object;
        }
        if (value.isArray()) {
            ArrayNode array = JsonNodeFactory.instance.arrayNode();
            value.forEach(item -> array.add(restored(item, schema.path("items"))));
            return array;
        }
        String text = value.asText();
        if (value.isTextual() && isBounded(schema) && text.matches("-?[0-9]{1,19}")) {
            BigInteger number = new BigInteger(text);
            return number.bitLength() < Long.SIZE ? JsonNodeFactory.instance.numberNode(number.longValue()) : value;
        }
        int longest = schema.path("maxLength").asInt(Integer.MAX_VALUE);
        if (value.isTextual() && text.length() > longest) {
            boolean splitsCharacter = Character.isLowSurrogate(text.charAt(longest));
            return JsonNodeFactory.instance.textNode(text.substring(0, splitsCharacter ? longest - 1 : longest));
        }
        return value;
    }
}
