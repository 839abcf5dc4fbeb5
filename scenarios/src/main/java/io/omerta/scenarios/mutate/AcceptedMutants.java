package io.omerta.scenarios.mutate;

import io.omerta.scenarios.load.FilesBeside;
import io.omerta.scenarios.load.Refusal;
import io.omerta.scenarios.load.yaml.TextFile;
import io.omerta.scenarios.load.yaml.YamlReader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.schema.Extensions;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.text.Problems;
import io.omerta.sim.schema.text.Source;
import io.omerta.sim.schema.text.Span;
import io.omerta.sim.schema.text.YamlNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The file beside a suite that says which mutants may survive, and why. It is YAML under a name that no scenario has. */
public final class AcceptedMutants {
    private static final String ENDING = ".mutants";
    private static final int MOST = 10_000;

    /** @param line of the name in the file */
    record Entry(String name, String reason, int line) {}

    private record Named(String name, Span span) {}

    private record Group(String reason, List<Named> mutants) {}

    private static final Key<String> REASON = Key.required(
            "reason",
            TextSchema.free("text", "The ledger checks the same.").refine((text, node, reading) -> {
                if (text.isBlank()) {
                    reading.problem(
                            node.span(), "the reason is empty", "say why these conditions can be removed without harm");
                    return null;
                }
                return text.strip().replaceAll("\\s+", " ");
            }),
            "Why these mutants do no harm.");
    private static final Key<List<Named>> MUTANTS = Key.required(
            "mutants",
            new ListSchema<>(
                    "names of mutants",
                    TextSchema.free("a mutant's name in quotes", "'a.omt Role.A -> B on STOP: count > 0'")
                            .refine((name, node, reading) -> new Named(name, node.span())),
                    1,
                    MOST),
            "Their names, as --mutate prints them.");
    private static final SchemaNode<List<Group>> ROOT = new ListSchema<>(
            "accepted mutants",
            ObjectSchema.of(
                    "a reason with its mutants",
                    List.of(REASON, MUTANTS),
                    fields -> new Group(fields.get(REASON), fields.get(MUTANTS))),
            0,
            MOST);

    private final Path file;
    private final Map<String, Entry> entries = new LinkedHashMap<>();

    private AcceptedMutants(Path file) {
        this.file = file;
    }

    /**
     * Reads {@code accepted.mutants} in a suite's folder, or {@code NAME.mutants} beside {@code NAME.yaml}. Without the file nothing is accepted.
     *
     * @throws InvalidInputException with every problem of the file
     */
    public static AcceptedMutants of(Path suite) {
        AcceptedMutants accepted = new AcceptedMutants(
                Files.isDirectory(suite)
                        ? suite.resolve("accepted" + ENDING)
                        : suite.resolveSibling(
                                String.valueOf(suite.getFileName()).replaceFirst("\\.ya?ml$", "") + ENDING));
        if (Files.exists(accepted.file)) {
            accepted.read();
        }
        return accepted;
    }

    private void read() {
        String text;
        try {
            text = TextFile.read(file, "file of accepted mutants", TextFile.LONGEST_YAML)
                    .text();
        } catch (TextFile.Unreadable e) {
            throw new InvalidInputException(String.valueOf(e.getMessage()), e);
        }
        if (text.lines().allMatch(line -> line.isBlank() || line.strip().startsWith("#"))) {
            return;
        }
        Problems problems = new Problems();
        YamlNode root = YamlReader.read(Source.file(file.toString(), text), text, "list of accepted mutants", problems);
        SchemaNode.Bound<List<Group>> bound = root == null
                ? null
                : ROOT.read(
                        root,
                        new Reading(
                                "accepted mutants",
                                "",
                                new FilesBeside(file.resolveSibling("")),
                                Extensions.shipped(),
                                problems,
                                new Names(problems)));
        for (Group group : bound == null ? List.<Group>of() : bound.value()) {
            for (Named named : group.mutants()) {
                Entry earlier = entries.putIfAbsent(
                        key(named.name()),
                        new Entry(named.name(), group.reason(), named.span().line()));
                if (earlier != null) {
                    problems.add(
                            named.span(), "line " + earlier.line() + " accepts this mutant already", "keep one reason");
                }
            }
        }
        Refusal.ofAny(problems);
    }

    /** Spaces do not matter, so a name stays valid when the file is formatted. */
    static String key(String name) {
        return name.replaceAll("\\s+", "");
    }

    /** It need not exist. */
    public Path file() {
        return file;
    }

    Optional<Entry> find(String name) {
        return Optional.ofNullable(entries.get(key(name)));
    }

    List<Entry> entries() {
        return List.copyOf(entries.values());
    }
}
