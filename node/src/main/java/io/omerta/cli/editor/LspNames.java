package io.omerta.cli.editor;

import io.omerta.scenarios.model.InvalidInputException;
import java.util.List;
import java.util.stream.Collectors;
import org.eclipse.lsp4j.Hover;
import org.eclipse.lsp4j.Location;
import org.eclipse.lsp4j.MarkupContent;
import org.eclipse.lsp4j.MarkupKind;
import org.eclipse.lsp4j.Position;
import org.jspecify.annotations.Nullable;

/** What a name in an open document means, and where it is declared. */
final class LspNames {
    /** Lines of a declaration shown on hover. */
    private static final int MAX_HOVER_LINES = 16;

    private LspNames() {}

    static @Nullable Hover hover(OmtWorkspace.Document document, Position position, String format) {
        String text = definitions(document, position).stream()
                .map(definition -> shown(definition, format))
                .collect(Collectors.joining("\n"));
        return text.isEmpty() ? null : new Hover(new MarkupContent(format, text));
    }

    private static String shown(OmtDefinitions.Definition definition, String format) {
        List<String> lines = definition.declaration().text().lines().toList();
        String cut = lines.size() > MAX_HOVER_LINES ? "\n..." : "";
        String owner = definition.owner().isEmpty() ? "" : "\nof " + definition.owner();
        String code = lines.stream().limit(MAX_HOVER_LINES).collect(Collectors.joining("\n")) + cut;
        return (format.equals(MarkupKind.MARKDOWN) ? "```omt\n" + code + "\n```" : code) + owner;
    }

    static List<Location> places(OmtWorkspace.Document document, Position position) {
        return definitions(document, position).stream()
                .map(definition -> document.location(definition.name().span()))
                .toList();
    }

    private static List<OmtDefinitions.Definition> definitions(OmtWorkspace.Document document, Position position) {
        try {
            return OmtDefinitions.of(document.source(), document.imports())
                    .at(LspRange.offset(document.source(), position));
        } catch (InvalidInputException unreadableImport) {
            return List.of(); // it is among the diagnostics
        }
    }
}
