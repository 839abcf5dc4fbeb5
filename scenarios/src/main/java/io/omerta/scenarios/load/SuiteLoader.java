package io.omerta.scenarios.load;

import io.omerta.scenarios.load.yaml.TextFile;
import io.omerta.scenarios.load.yaml.YamlReader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Scenario.InputFile;
import io.omerta.scenarios.model.ScenarioFolder;
import io.omerta.scenarios.model.Suite;
import io.omerta.sim.schema.Extensions;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.text.Problems;
import io.omerta.sim.schema.text.Source;
import io.omerta.sim.schema.text.YamlNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/** Reads suite files. */
public final class SuiteLoader {
    static final String SUITE_KEY = "suite";
    private static final Key<String> NAME = Key.required(
            ScenarioSchema.NAME_KEY,
            new TextSchema("a name of lower-case letters, digits and '-'", ScenarioSchema.NAME_PATTERN, "all", null),
            "Identifier of the scenario, and name of its results folder.");
    private static final Key<String> TITLE =
            Key.required("title", TextSchema.free("text", "Every published figure"), "A one-line title.");
    private static final Key<String> DESCRIPTION =
            Key.withDefault("description", TextSchema.free("text", "What it shows."), "\"\"", "A longer description.");
    private static final Key<List<String>> FILES = Key.required(
            SUITE_KEY,
            new ListSchema<>("scenario files", TextSchema.free("a path", "attacks.yaml"), 1, 1000),
            "The scenario files, relative to this one, in the order of running.");

    static final ObjectSchema<Fields> ROOT =
            ObjectSchema.of("a suite", List.of(SchemaVersion.KEY, NAME, TITLE, DESCRIPTION, FILES), fields -> fields);

    private SuiteLoader() {}

    /** Whether a file says that it is a suite; false for one that cannot be read, too. */
    public static boolean isSuite(Path file) {
        YamlNode.Mapping keys = FileTitle.keys(file);
        return keys != null && keys.find(SUITE_KEY) != null;
    }

    /**
     * Reads a suite file; the scenarios that it names are not read.
     *
     * @throws InvalidInputException with every problem of the file, in order of position
     */
    public static Suite load(Path file) {
        TextFile text;
        try {
            text = TextFile.read(file, "suite file", TextFile.LONGEST_YAML);
        } catch (TextFile.Unreadable e) {
            throw new InvalidInputException(String.valueOf(e.getMessage()), e);
        }
        Path parent = file.getParent();
        Path directory = parent == null ? Path.of("") : parent;
        Problems problems = new Problems();
        YamlNode root = YamlReader.read(Source.file(file.toString(), text.text()), text.text(), "suite", problems);
        if (root instanceof YamlNode.Mapping keys && keys.find(SUITE_KEY) == null && keys.find("workload") != null) {
            throw new InvalidInputException(
                    file + " is one scenario, not a suite of them; \"omerta run\" runs it, and \"omerta suite\" takes a"
                            + " folder of attacks or a file with the key \"suite\"");
        }
        SchemaNode.Bound<Fields> bound = root == null
                ? null
                : ROOT.read(
                        root,
                        new Reading(
                                "suite",
                                "",
                                new FilesBeside(directory),
                                Extensions.shipped(),
                                problems,
                                new Names(problems)));
        Refusal.ofAny(problems);
        if (bound == null) {
            throw new IllegalStateException("a suite without problems is read");
        }
        Fields fields = bound.value();
        return new Suite(
                fields.get(NAME),
                fields.get(TITLE),
                fields.get(DESCRIPTION),
                fields.get(FILES).stream().map(directory::resolve).toList(),
                SchemaVersion.present(bound).resolved().print(),
                new InputFile(file.toString(), text.sha256()));
    }

    /** Reads a scenario of a suite. Its variants may override what counts in another scenario, but one override may not replace another. */
    @API(status = API.Status.INTERNAL)
    public static Scenario member(Path file, List<String> overrides) {
        List<String> general = overrides.stream()
                .filter(override -> selector(override).isEmpty())
                .toList();
        Scenario scenario = read(file, general);
        List<String> own = overridesOf(scenario, overrides);
        return own.equals(general) ? scenario : read(file, own);
    }

    /** Those overrides of a suite that one of its scenarios takes, as a run of it alone needs them. */
    @API(status = API.Status.INTERNAL)
    public static List<String> overridesOf(Scenario member, List<String> overrides) {
        return overrides.stream()
                .flatMap(override -> in(member, override).stream())
                .toList();
    }

    /** @throws InvalidInputException if {@link #member} has left an override out of every scenario */
    public static void refuseUnused(List<Scenario> members, List<String> overrides) {
        for (String override : overrides) {
            if (members.stream().allMatch(member -> in(member, override).isEmpty())) {
                throw new InvalidInputException(
                        "--set " + key(override) + " has no meaning in any of the scenarios; \"omerta explain "
                                + key(override) + "\" says what reads it");
            }
        }
    }

    private static Scenario read(Path file, List<String> overrides) {
        LostChanges lost = new LostChanges();
        Scenario scenario = ScenarioLoader.load(file, ScenarioFolder.around(file), overrides, false, lost);
        lost.refuseReplaced();
        return scenario;
    }

    /** An override as a scenario takes it; empty if it has no meaning there. */
    private static Optional<String> in(Scenario scenario, String override) {
        String key = key(override);
        return selector(override)
                .map(rules -> rules.keyIn(scenario, key).map(own -> own + override.substring(key.length())))
                .orElse(Optional.of(override));
    }

    private static Optional<ScenarioRules> selector(String override) {
        return ScenarioRules.ALL.stream()
                .filter(rules -> rules.isSelective(key(override)))
                .findFirst();
    }

    private static String key(String override) {
        return override.split("=", 2)[0];
    }
}
