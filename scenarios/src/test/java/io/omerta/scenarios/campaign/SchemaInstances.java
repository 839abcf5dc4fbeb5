package io.omerta.scenarios.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.sim.agents.llm.ChatPort;
import io.omerta.sim.agents.llm.ChatReply;
import io.omerta.sim.agents.llm.ChatTool;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** Draws instances of a JSON Schema from its text alone, with a bias towards the ends of each range. */
public final class SchemaInstances {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    /** What llama.cpp, OpenAI and Anthropic all accept, and the two limits that are left out for Anthropic. */
    private static final Set<String> COMMON = Set.of(
            "type",
            "description",
            "properties",
            "required",
            "additionalProperties",
            "enum",
            "pattern",
            "items",
            "minItems",
            "maxItems",
            "maxLength");

    private final Random random;
    private final boolean isCommon;

    private SchemaInstances(Random random, boolean isCommon) {
        this.random = random;
        this.isCommon = isCommon;
    }

    /** An instance of a schema with all its limits. */
    public static JsonNode draw(JsonNode schema, Random random) {
        return new SchemaInstances(random, false).of(schema);
    }

    /** A model that chooses at random, on a server that takes only the common dialect and holds no limit on lengths. */
    public static ChatPort model(Random random) {
        return (caller, request) -> {
            ChatTool tool = request.tools().get(random.nextInt(request.tools().size()));
            return new ChatReply(
                    ChatReply.Ending.CHOSE, tool.name(), new SchemaInstances(random, true).of(tool.schema()), "", 0, 0);
        };
    }

    private <T> T any(List<T> options) {
        return options.get(random.nextInt(options.size()));
    }

    private long between(long min, long max) {
        return random.nextInt(3) == 0 || min == max ? random.nextBoolean() ? min : max : random.nextLong(min, max);
    }

    private JsonNode of(JsonNode schema) {
        if (isCommon) {
            schema.fieldNames().forEachRemaining(word -> assertTrue(COMMON.contains(word), word));
            assertTrue(schema.path("minItems").asInt() <= 1);
            assertEquals(
                    schema.path("properties").size(), schema.path("required").size());
        }
        if (schema.has("anyOf")) {
            return of(any(schema.get("anyOf").valueStream().toList()));
        }
        if (schema.has("enum")) {
            return any(schema.get("enum").valueStream().toList());
        }
        return switch (schema.required("type").asText()) {
            case "object" -> object(schema);
            case "array" -> array(schema);
            case "null" -> JSON.nullNode();
            case "boolean" -> JSON.booleanNode(random.nextBoolean());
            case "integer" ->
                JSON.numberNode(between(
                        schema.path("minimum").asLong(Long.MIN_VALUE),
                        schema.path("maximum").asLong(Long.MAX_VALUE)));
            case "number" -> {
                double min = schema.required("minimum").asDouble();
                double max = schema.required("maximum").asDouble();
                yield JSON.numberNode(any(List.of(min, max, min + random.nextDouble() * (max - min))));
            }
            default -> JSON.textNode(text(schema));
        };
    }

    private JsonNode object(JsonNode schema) {
        ObjectNode object = JSON.objectNode();
        List<String> required =
                schema.path("required").valueStream().map(JsonNode::asText).toList();
        schema.path("properties").properties().stream()
                .filter(property -> required.contains(property.getKey()) || random.nextBoolean())
                .forEach(property -> object.set(property.getKey(), of(property.getValue())));
        return object;
    }

    private JsonNode array(JsonNode schema) {
        ArrayNode array = JSON.arrayNode();
        int most = schema.path("maxItems").asInt(6);
        long size = between(schema.path("minItems").asInt(), isCommon ? Math.min(most, 25) + 3 : Math.min(most, 25));
        while (array.size() < size) {
            array.add(of(schema.required("items")));
        }
        return array;
    }

    private String text(JsonNode schema) {
        if (!schema.has("pattern")) {
            return "x".repeat((int) between(0, schema.path("maxLength").asInt(20) + (isCommon ? 5 : 0)));
        }
        String pattern = schema.get("pattern").asText();
        assertTrue(pattern.startsWith("^") && pattern.endsWith("$"), pattern);
        String text = matching(pattern.substring(1, pattern.length() - 1));
        assertTrue(text.matches(pattern), () -> text + " does not match " + pattern);
        return text;
    }

    /** Knows alternatives, groups, classes, escapes and repeats. */
    private String matching(String expression) {
        List<String> alternatives = new ArrayList<>();
        int start = 0;
        for (int at = 0; at < expression.length(); at = atomEnd(expression, at)) {
            if (expression.charAt(at) == '|') {
                alternatives.add(expression.substring(start, at));
                start = at + 1;
            }
        }
        alternatives.add(expression.substring(start));
        String sequence = any(alternatives);
        StringBuilder text = new StringBuilder();
        for (int at = 0; at < sequence.length(); ) {
            String atom = sequence.substring(at, atomEnd(sequence, at));
            at += atom.length();
            long count = 1;
            char repeat = at < sequence.length() ? sequence.charAt(at) : ' ';
            if (repeat == '{') {
                int end = sequence.indexOf('}', at);
                String[] bounds = sequence.substring(at + 1, end).split(",", -1);
                count = between(Long.parseLong(bounds[0]), Long.parseLong(bounds[bounds.length - 1]));
                at = end + 1;
            } else if ("?*+".indexOf(repeat) >= 0) {
                count = between(repeat == '+' ? 1 : 0, repeat == '?' ? 1 : 3);
                at++;
            }
            for (long i = 0; i < count; i++) {
                text.append(matchingAtom(atom));
            }
        }
        return text.toString();
    }

    private String matchingAtom(String atom) {
        if (atom.startsWith("(")) {
            return matching(atom.substring(1, atom.length() - 1));
        }
        if (!atom.startsWith("[")) {
            return atom.substring(atom.length() - 1);
        }
        List<Character> drawn = new ArrayList<>();
        for (int at = 1; at < atom.length() - 1; at++) {
            boolean isRange = atom.charAt(at + 1) == '-' && at + 3 < atom.length();
            drawn.add(isRange ? (char) between(atom.charAt(at), atom.charAt(at + 2)) : atom.charAt(at));
            at += isRange ? 2 : 0;
        }
        return String.valueOf(any(drawn));
    }

    private static int atomEnd(String expression, int start) {
        return switch (expression.charAt(start)) {
            case '\\' -> start + 2;
            case '[' -> expression.indexOf(']', start) + 1;
            case '(' -> {
                int at = start + 1;
                while (expression.charAt(at) != ')') {
                    at = atomEnd(expression, at);
                }
                yield at + 1;
            }
            default -> start + 1;
        };
    }
}
