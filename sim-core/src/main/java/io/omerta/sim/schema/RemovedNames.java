package io.omerta.sim.schema;

import io.omerta.sim.schema.text.YamlNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The names that earlier releases had, each with its successor. Whoever refuses an unknown name asks here first.
 * The resource {@code removed-names.tsv} has the rows, and describes their form.
 */
public final class RemovedNames {

    /** What a name stood for. */
    public enum Kind {
        KEY,
        VALUE,
        METRIC,
        PROPERTY,
        FLAG,
        COMMAND,
        SCENARIO,
        CHALLENGE
    }

    /**
     * One removed name.
     *
     * @param successor what to use instead, or why there is nothing
     * @param harmless of a key: the default that stored scenarios have written out, in flow style; else empty
     */
    public record Row(Kind kind, String name, String successor, String harmless) {

        /** What follows the refusal of the name. */
        public String hint() {
            return "it was removed: " + successor;
        }

        /** Whether a value asks for nothing but what happens without the key. */
        boolean ignores(YamlNode value) {
            return !harmless.isEmpty()
                    && !value.span().source().isArgument()
                    && FlowReader.read(harmless).asYaml().equals(value.asYaml());
        }
    }

    private static final List<Row> ROWS = read();

    private RemovedNames() {}

    public static List<Row> all() {
        return ROWS;
    }

    /** A metric, property or challenge. */
    public static Optional<Row> named(Kind kind, String name) {
        return first(
                kind,
                row -> row.endsWith("*") ? name.startsWith(row.substring(0, row.length() - 1)) : row.equals(name));
    }

    /**
     * A key, by its dotted path.
     *
     * @param type of the object that has the key; empty if it has none
     */
    public static Optional<Row> key(String type, String path) {
        return first(
                Kind.KEY, row -> endsWith(path, row.startsWith(type + ":") ? row.substring(type.length() + 1) : row));
    }

    /** A value of the key with a dotted path. */
    public static Optional<Row> value(String path, String value) {
        return first(Kind.VALUE, row -> endsWith(path + "=" + value, row));
    }

    /** A shipped scenario or a folder of them, wherever the folder {@code scenarios} is. */
    public static Optional<Row> scenario(String normalisedFile) {
        String path = "/" + normalisedFile.replace('\\', '/').replaceFirst("\\.yaml$", "") + "/";
        return first(Kind.SCENARIO, row -> path.contains("/scenarios/" + row + "/"));
    }

    /**
     * A subcommand, an option, or an option with its value, among the arguments of a command.
     *
     * @param command with its groups and without the program, such as "node create"
     */
    public static Optional<Row> argument(String command, List<String> arguments) {
        String prefix = command.isEmpty() ? "" : command + " ";
        List<String> given = arguments.stream()
                .flatMap(argument -> List.of(argument.toLowerCase(Locale.ROOT).split("=", 2)).stream())
                .toList();
        Predicate<String> isGiven = row -> row.startsWith(prefix)
                && Collections.indexOfSubList(
                                given, List.of(row.substring(prefix.length()).split(" ")))
                        >= 0;
        return first(Kind.COMMAND, isGiven).or(() -> first(Kind.FLAG, isGiven));
    }

    private static boolean endsWith(String path, String end) {
        return ("." + path.replaceAll("\\[[0-9]+]", "")).endsWith("." + end);
    }

    private static Optional<Row> first(Kind kind, Predicate<String> name) {
        return ROWS.stream()
                .filter(row -> row.kind() == kind && name.test(row.name()))
                .findFirst();
    }

    private static List<Row> read() {
        try (InputStream in = Objects.requireNonNull(RemovedNames.class.getResourceAsStream("removed-names.tsv"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split("\t", -1))
                    .map(cells -> new Row(
                            Kind.valueOf(cells[0].toUpperCase(Locale.ROOT)),
                            cells[1],
                            cells[2],
                            cells.length > 3 ? cells[3] : ""))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
