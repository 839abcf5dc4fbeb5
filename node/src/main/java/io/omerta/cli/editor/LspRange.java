package io.omerta.cli.editor;

import io.omerta.protocol.language.source.Source;
import io.omerta.protocol.language.source.Span;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.Range;
import org.jspecify.annotations.Nullable;

/** Places as the Language Server Protocol counts them: lines from 0, and UTF-16 units within a line from 0. */
final class LspRange {
    private LspRange() {}

    static Range of(Span span) {
        return new Range(position(span.source(), span.start()), position(span.source(), span.end()));
    }

    /** The offset of a position; one outside of the text becomes the nearest within. */
    static int offset(Source source, @Nullable Position position) {
        if (position == null) {
            return 0;
        }
        int lastLine = source.lineAt(source.text().length());
        int line = Math.min(Math.max(0, position.getLine()), lastLine - 1) + 1;
        Span text = source.line(line);
        int character = Math.max(0, position.getCharacter());
        return text.start() + Math.min(character, text.end() - text.start());
    }

    private static Position position(Source source, int offset) {
        int line = source.lineAt(offset);
        return new Position(line - 1, offset - source.line(line).start());
    }
}
