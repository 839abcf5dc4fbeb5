package io.omerta.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Generates the key reference from the JSON Schema of scenarios: one table for each distinct object, on a page for each topic. */
final class KeyReference {
    private static final Page INDEX = new Page("keys.md", "Scenario keys");

    /** @param file relative to the folder of the index */
    private record Page(String file, String title) {
        static Page of(String topic) {
            return new Page("keys/" + anchor(topic) + ".md", "Keys of " + topic);
        }

        String linkFrom(Page other) {
            return equals(other)
                    ? ""
                    : Path.of("/", other.file)
                            .getParent()
                            .relativize(Path.of("/", file))
                            .toString();
        }
    }

    private record Section(Page page, String anchor) {}

    private final Map<Page, List<String>> sections = new LinkedHashMap<>();
    private final Map<JsonNode, Section> sectionOfObject = new HashMap<>();
    private final Map<String, Integer> anchorUses = new HashMap<>();

    private KeyReference() {}

    /** The text of each page by its file: {@code keys.md}, and the others in the folder {@code keys}. */
    static Map<String, String> pages(JsonNode schema) {
        KeyReference reference = new KeyReference();
        reference.object("", schema);
        Map<String, String> pages = new LinkedHashMap<>();
        reference.sections.forEach((page, sections) -> pages.put(
                page.file(), "# " + page.title() + "\n\n" + reference.introduction(page) + String.join("", sections)));
        return pages;
    }

    private String introduction(Page page) {
        if (!page.equals(INDEX)) {
            return "A part of the [scenario keys](../keys.md), generated from `omerta schema`.\n";
        }
        return "Generated from `omerta schema`. [Scenarios](scenarios.md) introduces the format. `omerta explain KEY` adds\n"
                + "ranges, units and the defaults that depend on other keys. These keys have their own pages:\n\n"
                + sections.keySet().stream()
                        .skip(1)
                        .map(other -> "- [" + other.title().replace("Keys of ", "") + "](" + other.file() + ")\n")
                        .collect(Collectors.joining());
    }

    /** The page of a path such as {@code workload (gossip).targets}. It does not depend on sizes, so links to it stay valid. */
    private static Page pageOf(String path) {
        String topic = path.split("\\.", 2)[0];
        String key = topic.split(" ", 2)[0];
        return switch (key) {
            case "workload" -> Page.of(topic);
            case "economy" -> Page.of(topic.equals("economy (nodes)") ? topic : key);
            case "network", "faults", "agents" -> Page.of(key);
            default -> INDEX;
        };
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

    /** Returns a link to the object's section, for the table that holds its key. */
    private String object(String path, JsonNode schema) {
        JsonNode keys = schema.get("properties");
        String kind = "";
        for (JsonNode key : keys) {
            kind = key.path("const").asText(kind);
        }
        if (!sectionOfObject.containsKey(keys)) {
            String qualified = kind.isEmpty() ? path : path + " (" + kind + ")";
            String heading = path.isEmpty() ? "Top level" : qualified;
            int use = anchorUses.merge(anchor(heading), 1, Integer::sum);
            heading += use == 1 ? "" : ", form " + use;
            sectionOfObject.put(keys, new Section(pageOf(qualified), anchor(heading)));
            List<String> page = sections.computeIfAbsent(pageOf(qualified), added -> new ArrayList<>());
            int place = page.size();
            page.add(""); // before the sections of its keys
            page.set(
                    place,
                    (path.contains(".") ? "\n### " : "\n## ") + heading + "\n\n"
                            + table(path.isEmpty() ? "" : qualified + ".", schema));
        }
        Section section = sectionOfObject.get(keys);
        String file = section.page().linkFrom(path.contains(".") ? pageOf(path) : INDEX);
        return "[" + (kind.isEmpty() ? "object" : kind) + "](" + file + "#" + section.anchor() + ")";
    }

    private static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT).replace(' ', '-').replaceAll("[^\\w-]", "");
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
