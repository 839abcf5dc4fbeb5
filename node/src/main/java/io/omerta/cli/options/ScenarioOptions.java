package io.omerta.cli.options;

import io.omerta.scenarios.load.LostChanges;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.load.SuiteLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.ScenarioFolder;
import io.omerta.scenarios.model.Sweep;
import io.omerta.scenarios.model.Variant;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.sweep.SweepData;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.schema.text.NearestMatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Which scenario, and what is changed in it: the same for every command that takes one. */
public final class ScenarioOptions {
    /** Keys in which the command line wins over the one variant that is taken. */
    private static final List<String> OF_FLAGS = List.of("seed", "replications");

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    @Parameters(index = "0", paramLabel = "FILE", description = "Scenario file; see \"omerta list\".")
    private Path file = Path.of("");

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Change a value, such as network.nodes=1000, or add to a list: KEY+=VALUE; may be repeated.")
    private List<String> changes = new ArrayList<>();

    @Option(
            names = "--with",
            paramLabel = "JAR",
            description =
                    "Load a plug-in with workloads, delay distributions, overlays, faults, studies or agent policies; may be repeated.")
    private List<Path> plugins = new ArrayList<>();

    @Option(names = "--seed", paramLabel = "N", description = "Seed of the experiment, instead of the scenario's.")
    private @Nullable String seed;

    @Option(
            names = "--replications",
            paramLabel = "N",
            description = "Number of replications, instead of the scenario's.")
    private @Nullable String replications;

    @Option(names = "--variant", paramLabel = "NAME", description = "Use only this variant.")
    private @Nullable String variant;

    private @Nullable ScenarioFolder folder;

    private final List<Warning> warnings = new ArrayList<>();

    /**
     * For a command that passes over a sweep.
     *
     * @throws InvalidInputException if the file, a change or the variant is not valid
     */
    public Scenario load() {
        return loadAndWarn(false, new LostChanges());
    }

    /**
     * For a command that runs or checks a sweep.
     *
     * @param pointsOnDemand whether it may need only some of the points
     * @throws InvalidInputException if the file, a change or the variant is not valid
     */
    public Scenario loadWithSweep(boolean pointsOnDemand) {
        LostChanges lost = new LostChanges();
        Scenario scenario = loadAndWarn(pointsOnDemand, lost);
        if (!lost.sentencesOfSweep().isEmpty()) {
            throw new InvalidInputException(String.join("\n", lost.sentencesOfSweep()));
        }
        Sweep sweep = scenario.sweep();
        if (variant != null && sweep != null) {
            Variant point = sweep.points().getFirst();
            if (!point.overridden().isEmpty()) {
                throw new InvalidInputException(
                        SweepData.overridden(point.overridden().getFirst(), variant));
            }
        }
        return scenario;
    }

    /**
     * With further changes, as {@code --set} takes them, and with all files as they were first read.
     *
     * @throws InvalidInputException if the file, a change or the variant is not valid
     */
    public Scenario load(List<String> further) {
        return load(further, false, new LostChanges());
    }

    /**
     * Whether further changes would count, which they do not if the chosen variant sets the same.
     *
     * @throws InvalidInputException if it is not valid
     */
    boolean takes(Map<String, String> further) {
        LostChanges lost = new LostChanges();
        load(
                further.entrySet().stream()
                        .map(change -> change.getKey() + "=" + change.getValue())
                        .toList(),
                false,
                lost);
        return further.keySet().stream().noneMatch(key -> lost.isLost(key, variant()));
    }

    /** Those that were printed when the scenario was loaded. */
    public List<Warning> warnings() {
        return List.copyOf(warnings);
    }

    private ScenarioFolder folder() {
        if (folder == null) {
            folder = ScenarioFolder.around(file);
        }
        return folder;
    }

    private Scenario loadAndWarn(boolean pointsOnDemand, LostChanges lost) {
        folder = null; // a new command begins
        warnings.clear();
        Scenario scenario = load(List.of(), pointsOnDemand, lost);
        lost.refuseUnused(scenario.variants().size());
        lost.refuseLostIn(variant());
        warn(lost.sentences(variant()));
        return scenario;
    }

    private void warn(List<String> sentences) {
        for (String sentence : sentences) {
            Warning warning = new Warning(WarningId.OVERRIDDEN_CHANGE, sentence);
            warnings.add(warning);
            Objects.requireNonNull(command).commandLine().getErr().println(warning.note());
        }
    }

    private Scenario load(List<String> further, boolean pointsOnDemand, LostChanges lost) {
        if (SuiteLoader.isSuite(file)) {
            throw new InvalidInputException(file + " is a suite of scenarios; run it with: omerta suite " + file);
        }
        List<String> changed = overrides();
        changed.addAll(further);
        Scenario scenario = ScenarioLoader.load(file, folder(), changed, pointsOnDemand, lost);
        if (variant == null) {
            return scenario;
        }
        requireVariant(variant, scenario);
        int index = names(scenario).indexOf(variant);
        // The command that repeats a replication names its variant, its seed, and that there is one.
        Variant chosen = scenario.variants().get(index);
        lost.excuse(OF_FLAGS);
        List<String> own = changed.stream()
                .filter(change -> OF_FLAGS.stream()
                        .anyMatch(key ->
                                change.startsWith(key + "=") && chosen.changes().containsKey(key)))
                .map(change -> "variants[" + index + "].set." + change)
                .toList();
        if (own.isEmpty()) {
            return scenario.alone(variant);
        }
        changed.addAll(own);
        return ScenarioLoader.load(file, folder(), changed, pointsOnDemand, new LostChanges())
                .alone(variant);
    }

    private static List<String> names(Scenario scenario) {
        return scenario.variants().stream().map(Variant::name).toList();
    }

    private void requireVariant(String name, Scenario scenario) {
        List<String> names = names(scenario);
        if (!names.contains(name)) {
            throw new InvalidInputException(file + ": unknown variant \"" + name + "\"; "
                    + (names.isEmpty() ? "the scenario has no variants" : NearestMatch.hint(name, names)));
        }
    }

    /**
     * For a command that was given the folder of a run in place of a file.
     *
     * @param recorded the scenario of that run
     * @throws InvalidInputException if it is to be changed, or has not the variant that is asked for
     */
    public void requireOfRun(Scenario recorded) {
        if (!overrides().isEmpty()) {
            throw new InvalidInputException(
                    "a recorded run cannot be changed; for --set, --with, --seed or --replications give "
                            + file.resolve("scenario.resolved.yaml"));
        }
        if (variant != null) {
            requireVariant(variant, recorded);
        }
    }

    public Path file() {
        return file;
    }

    /** Name of the chosen variant, or "". */
    public String variant() {
        return variant == null ? "" : variant;
    }

    /** The flags come last: they win over --set. */
    private List<String> overrides() {
        List<String> all = new ArrayList<>();
        for (Path plugin : plugins) {
            all.add("plugins+=\"" + fromScenario(plugin).replace("\\", "\\\\").replace("\"", "\\\"") + "\"");
        }
        all.addAll(changes);
        if (seed != null) {
            all.add("seed=" + seed);
        }
        if (replications != null) {
            all.add("replications=" + replications);
        }
        return all;
    }

    /** The way from the scenario to a plug-in, which stays the same where both are moved; its whole path if there is none. */
    private String fromScenario(Path plugin) {
        Path whole = plugin.toAbsolutePath();
        try {
            Path way = folder().path().toAbsolutePath().normalize().relativize(whole.normalize());
            if (Files.isSameFile(folder().path().resolve(way).toRealPath(), whole)) { // a link may lead elsewhere
                return way.toString().isEmpty() ? "." : way.toString();
            }
            return whole.toString();
        } catch (IOException | IllegalArgumentException noWay) {
            return whole.toString();
        }
    }

    public RunCommandLine commandLine(List<String> arguments) {
        return new RunCommandLine(arguments, file.toString(), variant(), overrides());
    }
}
