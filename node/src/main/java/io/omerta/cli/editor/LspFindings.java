package io.omerta.cli.editor;

import io.omerta.protocol.language.check.Checker;
import io.omerta.protocol.language.format.Formatter;
import io.omerta.protocol.language.source.Diagnostic;
import io.omerta.protocol.language.source.Fix;
import io.omerta.protocol.language.source.Severity;
import io.omerta.protocol.language.source.Source;
import io.omerta.protocol.language.source.Span;
import io.omerta.protocol.language.source.TextEdit;
import io.omerta.protocol.language.syntax.ParsedFile;
import io.omerta.protocol.language.syntax.Parser;
import io.omerta.scenarios.model.InvalidInputException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.eclipse.lsp4j.CodeAction;
import org.eclipse.lsp4j.CodeActionKind;
import org.eclipse.lsp4j.DiagnosticRelatedInformation;
import org.eclipse.lsp4j.DiagnosticSeverity;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.WorkspaceEdit;

/** What is wrong with an open document, and the edits that mend it or bring it into the canonical layout. */
final class LspFindings {
    private LspFindings() {}

    static List<org.eclipse.lsp4j.Diagnostic> diagnostics(OmtWorkspace.Document document) {
        try {
            return check(document).stream()
                    .map(found -> diagnostic(document, found))
                    .toList();
        } catch (InvalidInputException unreadableImport) {
            return List.of(new org.eclipse.lsp4j.Diagnostic(
                    LspRange.of(document.source().span(0, 0)),
                    unreadableImport.getMessage(),
                    DiagnosticSeverity.Error,
                    "omerta"));
        }
    }

    /** The ways to mend what is wrong on the lines of a range: the cursor is seldom on the very character. */
    static List<CodeAction> mends(OmtWorkspace.Document document, Range range) {
        Source source = document.source();
        int firstLine = source.lineAt(LspRange.offset(source, range.getStart()));
        int lastLine = source.lineAt(LspRange.offset(source, range.getEnd()));
        List<CodeAction> actions = new ArrayList<>();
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
    static List<org.eclipse.lsp4j.TextEdit> layout(OmtWorkspace.Document document) {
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

    private static org.eclipse.lsp4j.Diagnostic diagnostic(OmtWorkspace.Document document, Diagnostic diagnostic) {
        DiagnosticSeverity severity =
                diagnostic.severity() == Severity.ERROR ? DiagnosticSeverity.Error : DiagnosticSeverity.Warning;
        var shown = new org.eclipse.lsp4j.Diagnostic(
                LspRange.of(diagnostic.span()), diagnostic.message(), severity, "omerta");
        shown.setCode(diagnostic.code().label());
        shown.setRelatedInformation(diagnostic.related().stream()
                .map(place -> new DiagnosticRelatedInformation(document.location(place.span()), place.message()))
                .toList());
        return shown;
    }

    private static CodeAction action(OmtWorkspace.Document document, Diagnostic diagnostic, Fix fix) {
        CodeAction action = new CodeAction(fix.description());
        action.setKind(CodeActionKind.QuickFix);
        action.setDiagnostics(List.of(diagnostic(document, diagnostic)));
        action.setEdit(new WorkspaceEdit(Map.of(document.uri(), edits(fix.edits()))));
        return action;
    }

    private static List<org.eclipse.lsp4j.TextEdit> edits(List<TextEdit> edits) {
        return edits.stream()
                .map(edit -> new org.eclipse.lsp4j.TextEdit(LspRange.of(edit.span()), edit.replacement()))
                .toList();
    }
}
