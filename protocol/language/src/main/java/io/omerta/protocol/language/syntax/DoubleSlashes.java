package io.omerta.protocol.language.syntax;

import io.omerta.protocol.language.source.Code;
import io.omerta.protocol.language.source.Diagnostic;
import io.omerta.protocol.language.source.Fix;
import io.omerta.protocol.language.source.Span;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A {@code //}, which is a comment in some languages and a division in others. It is mended only where it cannot be a division:
 * the file would be right without the divisor, and mean something else.
 *
 * @param before the token before it on its line, or null
 * @param rest of the line
 */
record DoubleSlashes(Span span, @Nullable TokenKind before, String rest) {
    private static final Set<TokenKind> ENDS_OF_OPERANDS =
            EnumSet.of(TokenKind.IDENTIFIER, TokenKind.NUMBER, TokenKind.RIGHT_PAREN, TokenKind.RIGHT_BRACKET);

    /** Not in capitals, like what is imported or built in, and neither called nor taken apart. */
    private static final Pattern PLAIN_WORD = Pattern.compile("\\p{L}?\\p{Ll}[\\p{L}\\w]*+(?![(\\[]|\\.\\w)");

    /** @param tokens of the whole file */
    static void tell(List<DoubleSlashes> all, List<Token> tokens, DiagnosticLog log) {
        if (all.isEmpty()) {
            return;
        }
        Set<String> names = new TreeSet<>();
        tokens.stream().filter(token -> token.kind() == TokenKind.IDENTIFIER).forEach(name -> names.add(name.text()));
        for (DoubleSlashes slashes : all) {
            log.add(
                    slashes.mayDivide(names)
                            ? Diagnostic.of(
                                    Code.S01,
                                    slashes.span,
                                    "`//` is not used: a comment begins with `#`, and a division is `/`")
                            : Diagnostic.of(Code.S01, slashes.span, "a comment begins with `#`")
                                    .withFix(Fix.replace("write `#`", slashes.span, "#")));
        }
    }

    private boolean mayDivide(Set<String> names) {
        Matcher word = PLAIN_WORD.matcher(rest);
        return before != null
                && ENDS_OF_OPERANDS.contains(before)
                && (!word.lookingAt() || names.contains(word.group()));
    }
}
