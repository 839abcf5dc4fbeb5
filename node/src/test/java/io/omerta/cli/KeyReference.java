package io.omerta.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Generates the key reference from the JSON Schema of scenarios: one table for each distinct object. */
final class KeyReference {
    private final List<String> sections = new ArrayList<>();
    private final Map<JsonNode, String> anchorOfObject = new HashMap<>();
    private final Map<String, Integer> anchorUses = new HashMap<>();

    private KeyReference() {}

    static String page(JsonNode schema) {
        KeyReference reference = new KeyReference();
        reference.object("", schema);
        return "# Scenario keys\n\nGenerated from `omerta schema`. [Scenarios](scenarios.md) introduces the format. `omerta explain KEY` adds\n"
                + "ranges, units and the defaults that depend on other keys.\n"
                + String.join("", reference.sections);
    }

    /** Describes the allowed values, and adds a section for each object among them. */
    private String values(String path, JsonNode schema) {
        // Untyped branches only say which keys go together; typed ones are the kinds of a union.
        if (schema.has("properties") && !schema.path("oneOf").path(0).has("type")) {
            return object(path, schema);
        }
        Set<String> choices = new LinkedHashSet<>();
        schema.path("oneOf").forEach(choice -> choices.add(values(path, choice)));
        schema.path("anyOf").forEach(choice -> choices.add(values(path, choice)));
        schema.path("enum").forEach(choice -> choices.add(code(choice)));
        if (!choices.isEmpty()) {
            return String.join(", ", choices);
        } else if (schema.has("items")) {
            return "list of (" + values(path, schema.get("items")) + ")";
        } else if (schema.path("additionalProperties").isObject()) {
            return "map to (" + values(path + ".NAME", schema.get("additionalProperties")) + ")";
        } else if (schema.has("pattern") && schema.has("examples")) {
            return "such as " + code(schema.at("/examples/0"));
        }
        return schema.path("type").asText("any");
    }

    /** Returns a link to the object's section. */
    private String object(String path, JsonNode schema) {
        JsonNode keys = schema.get("properties");
        String kind = "";
        for (JsonNode key : keys) {
            kind = key.path("const").asText(kind);
        }
        if (!anchorOfObject.containsKey(keys)) {
            String qualified = kind.isEmpty() ? path : path + " (" + kind + ")";
            String heading = path.isEmpty() ? "Top level" : qualified;
            String anchor = heading.toLowerCase(Locale.ROOT).replace(' ', '-').replaceAll("[^\\w-]", "");
            int use = anchorUses.merge(anchor, 1, Integer::sum);
            anchorOfObject.put(keys, use == 1 ? anchor : anchor + "-form-" + use);
            int place = sections.size();
            sections.add(""); // before the sections of its keys
            sections.set(
                    place,
                    (path.contains(".") ? "\n### " : "\n## ") + heading + (use == 1 ? "" : ", form " + use) + "\n\n"
                            + table(path.isEmpty() ? "" : qualified + ".", schema));
        }
        return "[" + (kind.isEmpty() ? "object" : kind) + "](#" + anchorOfObject.get(keys) + ")";
    }

    private String table(String prefix, JsonNode schema) {
        List<String> required = new ArrayList<>();
        schema.path("required").forEach(name -> required.add(name.asText()));
        StringBuilder table = new StringBuilder();
        if (schema.has("description")) {
            table.append(Markdown.text(schema.get("description").asText())).append("\n\n");
        }
        table.append("| key | values | default | meaning |\n|---|---|---|---|\n");
        for (Map.Entry<String, JsonNode> entry : schema.get("properties").properties()) {
            String name = entry.getKey();
            JsonNode key = entry.getValue();
            String absent = required.contains(name) ? "required" : "";
            table.append(Markdown.row(
                    "`" + name + "`",
                    key.has("const") ? code(key.get("const")) : values(prefix + name, key),
                    key.has("default") ? code(key.get("default")) : absent,
                    Markdown.text(key.path("description").asText())));
        }
        return table.toString();
    }

    private static String code(JsonNode value) {
        return "`" + (value.asText().isEmpty() ? value.toString() : value.asText()) + "`";
    }
}
