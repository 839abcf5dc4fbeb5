package io.omerta.protocol.language.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.language.source.Code;
import io.omerta.protocol.language.source.Diagnostic;
import io.omerta.protocol.language.source.DiagnosticText;
import io.omerta.protocol.language.source.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code docs/diagnostics.md} lists every code, and the example of each is what it says it is. */
class DiagnosticsDocumentTest {
    private static final Path DOCUMENT = Path.of("../../docs", "diagnostics.md");
    private static final Path EXAMPLES = Path.of("src/test/resources/io/omerta/protocol/language/check/diagnostics.md");

    private static final Pattern ROW =
            Pattern.compile("^\\| ([SEW]\\d\\d) \\| ([^|]+) \\| [^|]+ \\|$", Pattern.MULTILINE);

    private static final Pattern ENTRY = Pattern.compile("""
            ^### (\\w+) ([^\\n]+)

            [^#]+?
            ```diff
            (.*?)^```$""", Pattern.MULTILINE | Pattern.DOTALL);

    /** An entry: its heading, and the two sides of its diff. */
    private record Entry(String code, String title, String faulty, String right) {
        Entry(MatchResult match) {
            this(match.group(1), match.group(2), without("+", match.group(3)), without("-", match.group(3)));
        }

        private static String without(String sign, String diff) {
            return diff.lines()
                    .filter(line -> !line.startsWith(sign))
                    .map(line -> line.replaceFirst("^[-+ ]", "") + "\n")
                    .collect(Collectors.joining());
        }

        @Override
        public String toString() {
            return code;
        }
    }

    static Stream<Entry> entries() throws IOException {
        return ENTRY.matcher(Files.readString(EXAMPLES)).results().map(Entry::new);
    }

    @Test
    void theManualExplainsEveryCodeWithItsTitleInOrder() throws IOException {
        assertEquals(
                titles(),
                ROW.matcher(Files.readString(DOCUMENT))
                        .results()
                        .map(row -> row.group(1) + " " + row.group(2))
                        .toList());
    }

    @Test
    void everyCodeHasAnEntryWithItsTitleInOrder() throws IOException {
        assertEquals(
                titles(),
                entries().map(entry -> entry.code() + " " + entry.title()).toList());
    }

    @ParameterizedTest
    @MethodSource("entries")
    void theFaultyExampleHasTheCodeAndNoOther(Entry entry) {
        List<Diagnostic> diagnostics = diagnostics(entry.faulty());
        assertEquals(
                Set.of(Code.valueOf(entry.code())),
                diagnostics.stream().map(Diagnostic::code).collect(Collectors.toSet()),
                () -> DiagnosticText.render(diagnostics));
    }

    @ParameterizedTest
    @MethodSource("entries")
    void theRightExampleHasNoDiagnosticAtAll(Entry entry) {
        assertEquals("", DiagnosticText.render(diagnostics(entry.right())));
    }

    private static List<String> titles() {
        return Arrays.stream(Code.values())
                .map(code -> code + " " + code.title())
                .toList();
    }

    private static List<Diagnostic> diagnostics(String text) {
        return Checker.check(Source.of("example.omt", text), ImportSource.none())
                .diagnostics();
    }
}
