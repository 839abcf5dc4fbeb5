package io.omerta.cli.swarm;

import io.omerta.node.rent.RentedMachines;
import io.omerta.scenarios.load.yaml.YamlReader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.schema.text.NearestMatch;
import io.omerta.sim.schema.text.Problems;
import io.omerta.sim.schema.text.Source;
import io.omerta.sim.schema.text.YamlNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** A YAML file whose keys are the options of {@code swarm run}, and {@code run} for the command. The command line overrides it. */
final class JobFile {
    private static final Set<String> NO_KEYS = Set.of("--file", "--data", "--help", "--version", "--network");

    private final Path file;
    private final CommandSpec spec;
    private final Problems problems = new Problems();
    private final Map<String, OptionSpec> options = new TreeMap<>();
    private String command = "";

    private JobFile(Path file, CommandSpec spec) {
        this.file = file;
        this.spec = spec;
        spec.options().stream()
                .filter(option -> !option.inherited() && !NO_KEYS.contains(option.longestName()))
                .forEach(option -> options.put(option.longestName().substring(2).replace('-', '_'), option));
    }

    /**
     * Sets the options that the command line has not set; returns the file's command, or an empty text.
     *
     * @param named is told each option in the file
     */
    static String apply(Path file, CommandSpec spec, Consumer<String> named) {
        JobFile job = new JobFile(file, spec);
        String text = TextFile.read("--file", file);
        YamlNode root = YamlReader.read(Source.file(file.toString(), text), text, "job file", job.problems);
        if (root instanceof YamlNode.Mapping mapping) {
            mapping.entries().forEach(job::take);
            mapping.entries().forEach(entry -> named.accept("--" + entry.key().replace('_', '-')));
        } else if (root != null) {
            job.problems.add(root.span(), "a job file has keys and values", "such as run: ./work");
        }
        if (job.problems.count() > 0) {
            throw new InvalidInputException(job.problems.render());
        }
        return job.command;
    }

    private void take(YamlNode.Entry entry) {
        OptionSpec option = options.get(entry.key());
        if (entry.key().equals("run")) {
            command = RentedMachines.line(texts(entry.value())).stripTrailing();
        } else if (option == null) {
            problems.add(
                    entry.keySpan(),
                    "unknown key \"" + entry.key() + "\"",
                    NearestMatch.hint(
                            entry.key(),
                            Stream.concat(Stream.of("run"), options.keySet().stream())
                                    .toList()));
        } else if (entry.key().equals("env")) {
            List<String> variables = entry.value() instanceof YamlNode.Mapping mapping
                    ? mapping.entries().stream()
                            .map(each -> each.key() + "=" + text(each.value()))
                            .toList()
                    : texts(entry.value());
            List<String> given = option.getValue();
            option.setValue(Stream.concat(variables.stream(), given.stream()).toList());
        } else if (!spec.commandLine().getParseResult().hasMatchedOption(option)) {
            option.setValue(value(option.type(), entry));
        }
    }

    private Object value(Class<?> type, YamlNode.Entry entry) {
        YamlNode node = entry.value();
        if (type == List.class) {
            return texts(node);
        }
        String text = text(node);
        if (type == int.class || type == Integer.class) {
            if (text.matches("[0-9]{1,9}")) {
                return Integer.valueOf(text);
            }
            problems.add(node.span(), entry.key() + " must be a whole number", "such as 4");
            return 0;
        }
        if (type == boolean.class) {
            if (!text.matches("(?i)true|false")) {
                problems.add(node.span(), entry.key() + " must be true or false", "");
            }
            return Boolean.valueOf(text);
        }
        return type == Path.class ? file.resolveSibling(text) : text;
    }

    private List<String> texts(YamlNode node) {
        return node instanceof YamlNode.Sequence list
                ? list.items().stream().map(this::text).toList()
                : List.of(text(node));
    }

    private String text(YamlNode node) {
        if (node instanceof YamlNode.Scalar scalar
                && !scalar.isNull()
                && scalar.text().indexOf(0) < 0) {
            return scalar.text();
        }
        problems.add(
                node.span(), "expected one printable value, found " + node.kind(), "put text with { or [ in quotes");
        return "0";
    }
}
