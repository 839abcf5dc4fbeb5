package io.omerta.cli.editor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.scenarios.model.InvalidInputException;
import java.util.List;
import java.util.stream.Collectors;

/** What a name in an open document means, and where it is declared. */
final class LspNames {
    /** Lines of a declaration shown on hover. */
    private static final int MAX_HOVER_LINES = 16;

    private LspNames() {}

    static JsonNode hover(OmtWorkspace.Document document, JsonNode position) {
        List<OmtDefinitions.Definition> found = definitions(document, position);
        if (found.isEmpty()) {
            return NullNode.getInstance();
        }
        ObjectNode hover = JsonNodeFactory.instance.objectNode();
        ObjectNode contents = hover.putObject("contents");
        contents.put("kind", "markdown");
        contents.put("value", found.stream().map(LspNames::shown).collect(Collectors.joining("\n")));
        return hover;
    }

    private static String shown(OmtDefinitions.Definition definition) {
        List<String> lines = definition.declaration().text().lines().toList();
        String cut = lines.size() > MAX_HOVER_LINES ? "\n..." : "";
        String owner = definition.owner().isEmpty() ? "" : "\nof " + definition.owner();
        return "```omt\n" + lines.stream().limit(MAX_HOVER_LINES).collect(Collectors.joining("\n")) + cut + "\n```"
                + owner;
    }

    static JsonNode places(OmtWorkspace.Document document, JsonNode position) {
        ArrayNode locations = JsonNodeFactory.instance.arrayNode();
        for (OmtDefinitions.Definition definition : definitions(document, position)) {
            locations.add(document.location(definition.name().span()));
        }
        return locations;
    }

    private static List<OmtDefinitions.Definition> definitions(OmtWorkspace.Document document, JsonNode position) {
        try {
            return OmtDefinitions.of(document.source(), document.imports())
                    .at(LspRange.offset(document.source(), position));
        } catch (InvalidInputException unreadableImport) {
            return List.of(); // it is among the diagnostics
        }
    }
}
