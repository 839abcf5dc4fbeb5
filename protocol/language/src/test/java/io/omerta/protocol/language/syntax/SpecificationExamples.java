package io.omerta.protocol.language.syntax;

import io.omerta.protocol.language.source.Diagnostic;
import io.omerta.protocol.language.source.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The examples of {@code docs/language.md} and {@code examples.md}: their fenced blocks that name a language. */
public final class SpecificationExamples {
    private static final Path SPECIFICATION = Path.of("../../docs", "language.md");
    private static final Path FURTHER = Path.of("src/test/resources/io/omerta/protocol/language/syntax/examples.md");
    private static final Pattern BLOCK = Pattern.compile("^```(\\S+)\\n(.*?)^```$", Pattern.MULTILINE | Pattern.DOTALL);

    private SpecificationExamples() {}

    /**
     * A fenced block.
     *
     * @param language as it names itself: {@code omt} or {@code omt-fault}
     * @param line where it begins in its file
     */
    public record Example(String language, Path file, int line, String text) {
        List<Diagnostic> diagnostics() {
            return Parser.parse(Source.of(file + "-" + line + ".omt", text)).diagnostics();
        }

        @Override
        public String toString() {
            return file + ", line " + line;
        }
    }

    /** All of them, in order. */
    public static List<Example> all() throws IOException {
        return Stream.concat(in(SPECIFICATION).stream(), in(FURTHER).stream()).toList();
    }

    private static List<Example> in(Path file) throws IOException {
        String text = Files.readString(file);
        return BLOCK.matcher(text)
                .results()
                .map(block -> new Example(
                        block.group(1),
                        file.getFileName(),
                        (int) text.substring(0, block.start()).lines().count() + 1,
                        block.group(2)))
                .toList();
    }

    /** The whole specification. */
    static String text() throws IOException {
        return Files.readString(SPECIFICATION);
    }
}
