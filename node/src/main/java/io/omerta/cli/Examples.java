package io.omerta.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Example command lines, for help and the manual page. A line of {@code examples.txt} belongs to the command that it runs.
 * Examples in a command's own footer take precedence.
 */
final class Examples {
    private static final String PROGRAM = "omerta ";
    private static final List<String> LISTED = read();

    private Examples() {}

    /** A group without examples of its own shows one under each heading, or without headings one for each of its first subcommands. */
    static List<String> of(CommandSpec command) {
        List<String> own =
                footer(command).filter(line -> line.startsWith(PROGRAM)).toList();
        if (own.isEmpty()) {
            own = LISTED.stream().filter(line -> runs(line, command)).toList();
        }
        if (!own.isEmpty()) {
            return own;
        }
        Collection<List<CommandSpec>> groups = HelpLayout.groups(command).values();
        return groups.stream()
                .flatMap(group -> group.stream().limit(groups.size() > 1 ? 1 : 4))
                .flatMap(subcommand -> of(subcommand).stream().limit(1))
                .toList();
    }

    /** The lines of a command's footer that are not examples. */
    static List<String> notes(CommandSpec command) {
        return footer(command)
                .filter(line -> !line.isEmpty() && !line.startsWith(PROGRAM))
                .toList();
    }

    private static Stream<String> footer(CommandSpec command) {
        return Arrays.stream(command.usageMessage().footer())
                .flatMap(text -> text.replace("%n", "\n").replace("%%", "%").lines())
                .map(line -> line.replaceFirst("^Examples?:", "").strip());
    }

    private static boolean runs(String example, CommandSpec command) {
        String line = example + " ";
        String prefix = command.qualifiedName() + " ";
        return line.startsWith(prefix)
                && command.subcommands().keySet().stream().noneMatch(name -> line.startsWith(prefix + name + " "));
    }

    private static List<String> read() {
        try (InputStream in = Objects.requireNonNull(Examples.class.getResourceAsStream("examples.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
