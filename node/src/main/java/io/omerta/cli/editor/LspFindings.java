package io.omerta.cli.editor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.protocol.language.check.Checker;
import io.omerta.protocol.language.format.Formatter;
import io.omerta.protocol.language.source.Diagnostic;
import io.omerta.protocol.language.source.Fix;
import io.omerta.protocol.language.source.RelatedSpan;
import io.omerta.protocol.language.source.Severity;
import io.omerta.protocol.language.source.Source;
import io.omerta.protocol.language.source.Span;
import io.omerta.protocol.language.source.TextEdit;
import io.omerta.protocol.language.syntax.ParsedFile;
import io.omerta.protocol.language.syntax.Parser;
import io.omerta.scenarios.model.InvalidInputException;
import java.util.List;

/** What is wrong with an open document, and the edits that mend it or bring it into the canonical layout. */
final class LspFindings {
    private static final int ERROR = 1;
    private static final int WARNING = 2;

    private LspFindings() {}

    static ArrayNode diagnostics(OmtWorkspace.Document document) {
        ArrayNode found = JsonNodeFactory.instance.arrayNode();
        try {
            check(document).forEach(diagnostic -> found.add(diagnostic(document, diagnostic)));
        } catch (InvalidInputException unreadableImport) {
            ObjectNode node = found.addObject();
            node.set("range", LspRange.of(document.source().span(0, 0)));
            node.put("severity", ERROR);
            node.put("source", "omerta");
            node.put("message", unreadableImport.getMessage());
        }
        return found;
    }

    /** The ways to mend what is wrong on the lines of a range: the cursor is seldom on the very character. */
    static ArrayNode mends(OmtWorkspace.Document document, JsonNode range) {
        Source source = document.source();
        int firstLine = source.lineAt(LspRange.offset(source, range.path("start")));
        int lastLine = source.lineAt(LspRange.offset(source, range.path("end")));
        ArrayNode actions = JsonNodeFactory.instance.arrayNode();
        try {
            for (Diagnostic diagnostic : check(document)) {
                Span span = diagnostic.span();
                if (source.lineAt(span.start()) <= lastLine && source.lineAt(span.end()) >= firstLine) {
                    diagnostic.fixes().stream()
                            .filter(fix -> fix.isWithin(source))
                            .forEach(fix -> actions.add(action(document, diagnostic, fix)));
                }
            }
        } catch (InvalidInputException unreadableImport) {
            return actions; // it is among the diagnostics
        }
        return actions;
    }

    /** No edit for a document that cannot be parsed: its diagnostics say why. */
    static ArrayNode layout(OmtWorkspace.Document document) {
        Source source = document.source();
        ParsedFile parsed = Parser.parse(source);
        String formatted = parsed.isWhole() ? Formatter.format(parsed) : source.text();
        return edits(
                formatted.equals(source.text())
                        ? List.of()
                        : List.of(new TextEdit(source.span(0, source.text().length()), formatted)));
    }

    /** Without what is wrong in its imports. */
    private static List<Diagnostic> check(OmtWorkspace.Document document) {
        return Checker.check(document.source(), document.imports()).diagnostics().stream()
                .filter(diagnostic -> diagnostic.span().source() == document.source())
                .toList();
    }

    private static ObjectNode diagnostic(OmtWorkspace.Document document, Diagnostic diagnostic) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.set("range", LspRange.of(diagnostic.span()));
        node.put("severity", diagnostic.severity() == Severity.ERROR ? ERROR : WARNING);
        node.put("code", diagnostic.code().label());
        node.put("source", "omerta");
        node.put("message", diagnostic.message());
        ArrayNode related = node.putArray("relatedInformation");
        for (RelatedSpan place : diagnostic.related()) {
            ObjectNode information = related.addObject();
            information.set("location", document.location(place.span()));
            information.put("message", place.message());
        }
        return node;
    }

    private static ObjectNode action(OmtWorkspace.Document document, Diagnostic diagnostic, Fix fix) {
        ObjectNode action = JsonNodeFactory.instance.objectNode();
        action.put("title", fix.description());
        action.put("kind", "quickfix");
        action.putArray("diagnostics").add(diagnostic(document, diagnostic));
        action.putObject("edit").putObject("changes").set(document.uri(), edits(fix.edits()));
        return action;
    }

    private static ArrayNode edits(List<TextEdit> edits) {
        ArrayNode all = JsonNodeFactory.instance.arrayNode();
        edits.forEach(
                edit -> all.addObject().put("newText", edit.replacement()).set("range", LspRange.of(edit.span())));
        return all;
    }
}
