package io.omerta.cli.agent;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.sim.agents.llm.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** What a tool takes, as a JSON schema. The order is that of the declarations. */
public final class ToolInput {
    private final Map<String, Object> properties = new LinkedHashMap<>();
    private final List<String> required = new ArrayList<>();
    private final List<String> checkedByTool = new ArrayList<>();

    /** Text that must be given. */
    public ToolInput text(String name, String description) {
        required.add(name);
        return optionalText(name, description);
    }

    public ToolInput optionalText(String name, String description) {
        return add(name, description, Map.of("type", "string"));
    }

    public ToolInput optionalTexts(String name, String description) {
        return add(name, description, Map.of("type", "array", "items", Map.of("type", "string")));
    }

    /** A list of a schema that must be given, or a text that holds it in JSON. The tool itself checks what is in it. */
    ToolInput listOrText(String name, JsonNode list, String description) {
        checkedByTool.add(name);
        required.add(name);
        return add(
                name,
                description,
                Map.of("anyOf", List.of(Objects.requireNonNull(Json.data(list)), Map.of("type", "string"))));
    }

    public ToolInput optionalFlag(String name, String description) {
        return add(name, description, Map.of("type", "boolean"));
    }

    /** A whole number that must be given. */
    public ToolInput number(String name, long min, long max, String description) {
        required.add(name);
        return optionalNumber(name, min, max, description);
    }

    public ToolInput optionalNumber(String name, long min, long max, String description) {
        return add(name, description, Map.of("type", "integer", "minimum", min, "maximum", max));
    }

    /** Adds what another tool takes, all optional and with one description, which costs a model fewer tokens. */
    ToolInput optionalLike(ToolInput other, String description) {
        other.properties.forEach((name, schema) -> add(name, description, (Map<?, ?>) schema));
        return this;
    }

    private ToolInput add(String name, String description, Map<?, ?> type) {
        Map<Object, Object> property = new LinkedHashMap<>(type);
        property.put("description", description);
        properties.put(name, property);
        return this;
    }

    /** What a model is shown. A limit that no sensible call reaches would only cost it tokens. */
    Map<String, Object> schema() {
        Map<String, Object> shown = new LinkedHashMap<>(properties);
        shown.replaceAll((name, property) -> property instanceof Map<?, ?> schema ? brief(schema) : property);
        return schema(shown);
    }

    private static Map<Object, Object> brief(Map<?, ?> schema) {
        Map<Object, Object> copy = new LinkedHashMap<>(schema);
        if (copy.get("maximum") instanceof Long max && max >= 1 << 20) {
            copy.remove("maximum");
        }
        return copy;
    }

    /** What a call is held to. For one wrong item of a list, a validator would name every alternative that it does not match. */
    Map<String, Object> enforcedSchema() {
        Map<String, Object> enforced = new LinkedHashMap<>(properties);
        enforced.replaceAll((name, property) -> property instanceof Map<?, ?> schema ? lenient(schema) : property);
        checkedByTool.forEach(name -> enforced.put(name, Map.of("type", List.of("array", "string"))));
        return schema(enforced);
    }

    /** Models write amounts, shares and the arguments of tasks as numbers. */
    private static Map<Object, Object> lenient(Map<?, ?> schema) {
        Map<Object, Object> copy = new LinkedHashMap<>(schema);
        copy.replace("type", "string", List.of("string", "number"));
        copy.computeIfPresent("items", (key, items) -> items instanceof Map<?, ?> each ? lenient(each) : items);
        return copy;
    }

    private Map<String, Object> schema(Map<String, Object> properties) {
        return Map.of("type", "object", "properties", properties, "required", required, "additionalProperties", false);
    }
}
