package io.omerta.sim.schema.text;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A character that looks like a space, or like nothing, but is text to YAML. Web pages and word processors put them into copied lines. */
public record OddSpace(Span span, int codePoint) {
    private static final Pattern ANY = Pattern.compile("[\\p{Zs}\\u200B\\u2060&&[^ ]]");

    /** The first in a line, which counts from 1. */
    public static Optional<OddSpace> in(Source source, int line) {
        return between(source, line, 0, source.line(line).length());
    }

    /** The first in a span, or right after it. */
    static Optional<OddSpace> in(Span span) {
        String text = span.source().line(span.line());
        int columns = text.codePointCount(0, text.length());
        int first = Math.max(0, Math.min(span.column() - 1, columns));
        int from = text.offsetByCodePoints(0, first);
        int to = text.offsetByCodePoints(from, Math.min(span.length() + 1, columns - first));
        return between(span.source(), span.line(), from, to);
    }

    private static Optional<OddSpace> between(Source source, int line, int from, int to) {
        String text = source.line(line);
        Matcher found = ANY.matcher(text).region(from, to);
        return found.find()
                ? Optional.of(new OddSpace(
                        new Span(source, line, text.codePointCount(0, found.start()) + 1, 1),
                        text.codePointAt(found.start())))
                : Optional.empty();
    }

    /** The text with ordinary spaces in their place. */
    public static String replaced(String text) {
        return ANY.matcher(text).replaceAll(" ");
    }

    /** Such as "a no-break space (U+00A0)". */
    public String name() {
        return String.format(
                Locale.ROOT, "%s (U+%04X)", codePoint == 0xA0 ? "a no-break space" : "an unusual space", codePoint);
    }
}
