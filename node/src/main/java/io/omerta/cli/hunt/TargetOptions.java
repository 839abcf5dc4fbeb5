package io.omerta.cli.hunt;

import io.omerta.scenarios.load.FileTitle;
import io.omerta.scenarios.load.LostChanges;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.load.SuiteLoader;
import io.omerta.scenarios.load.challenge.ChallengeLoader;
import io.omerta.scenarios.load.challenge.ProtocolFileOverride;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.ScenarioFolder;
import io.omerta.scenarios.model.Variant;
import io.omerta.scenarios.run.warning.Warnings;
import io.omerta.sim.schema.text.NearestMatch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that change what a campaign attacks. */
final class TargetOptions {
    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Change a value of a scenario, such as network.nodes=5; may be repeated.")
    private List<String> changes = new ArrayList<>();

    @Option(names = "--variant", paramLabel = "NAME", description = "Attack this variant of a scenario.")
    private @Nullable String variant;

    @Option(
            names = "--protocol",
            paramLabel = "FILE",
            description = "Honest nodes run this changed .omt file of Omerta's protocol; may be repeated.")
    private List<Path> protocols = new ArrayList<>();

    List<Path> protocols() {
        return protocols;
    }

    /**
     * The scenario that an argument names; empty for a challenge.
     *
     * @param warnings receives changes that have no effect
     * @throws InvalidInputException if it is invalid, or the options do not fit
     */
    Optional<Scenario> scenario(@Nullable String name, Consumer<String> warnings) {
        if (name != null && name.matches(".*\\.(omt|java|py|jar)")) {
            throw new InvalidInputException(
                    name + " is a model; name the scenario file that runs it, or see: omerta new --help");
        }
        if (name == null
                || name.contains("\0")
                || ChallengeLoader.shippedNames().contains(name)
                || !FileTitle.isScenario(Path.of(name))) {
            if (!changes.isEmpty() || variant != null) {
                // An unreadable file has a better message.
                Optional.ofNullable(name).ifPresent(ChallengeLoader::load);
                throw new InvalidInputException(
                        "--set and --variant need a scenario; to change a challenge, edit its file");
            }
            return Optional.empty();
        }
        Path file = Path.of(name);
        if (SuiteLoader.isSuite(file)) {
            throw new InvalidInputException(file + " is a suite; name one of its scenarios");
        }
        List<String> overrides = new ArrayList<>(changes);
        protocols.forEach(protocol -> overrides.add(ProtocolFileOverride.of(protocol)));
        LostChanges lost = new LostChanges();
        Scenario scenario = ScenarioLoader.load(file, ScenarioFolder.around(file), overrides, true, lost);
        lost.refuseUnused(scenario.variants().size());
        lost.refuseLostIn(Objects.requireNonNullElse(variant, ""));
        lost.sentences(Objects.requireNonNullElse(variant, ""))
                .forEach(sentence -> warnings.accept(Warnings.note(sentence)));
        if (variant == null) {
            return Optional.of(scenario);
        }
        List<String> names = scenario.variants().stream().map(Variant::name).toList();
        if (!names.contains(variant)) {
            throw new InvalidInputException(file + ": unknown variant \"" + variant + "\"; "
                    + (names.isEmpty() ? "the scenario has no variants" : NearestMatch.hint(variant, names)));
        }
        return Optional.of(scenario.variants().get(names.indexOf(variant)).alone());
    }
}
