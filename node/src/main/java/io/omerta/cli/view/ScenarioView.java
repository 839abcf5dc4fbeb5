package io.omerta.cli.view;

import io.omerta.node.file.FileTrouble;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Variant;
import io.omerta.sim.random.RandomStreams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Shows one replication of a scenario that need not have been run before, such as what a hunt has found.
 *
 * @param variant "" if the scenario has none
 */
record ScenarioView(Scenario scenario, String variant, int replication) {
    /** @throws InvalidInputException if the file is no scenario, or has variants and none of this name */
    static ScenarioView of(Path file, String variant, int replication) {
        Scenario whole = ScenarioLoader.load(file, List.of());
        if (whole.variants().isEmpty()) {
            if (!variant.isEmpty()) {
                throw new InvalidInputException(file + " has no variants; omit --variant " + variant);
            }
            return new ScenarioView(whole, "", replication);
        }
        String chosen = variant.isEmpty() ? whole.variants().get(0).name() : variant;
        if (whole.variants().stream().map(Variant::name).noneMatch(chosen::equals)) {
            throw new InvalidInputException(file + " has no variant " + chosen + "; it has "
                    + whole.variants().stream().map(Variant::name).collect(Collectors.joining(", ")));
        }
        return new ScenarioView(whole.variant(chosen), chosen, replication);
    }

    void write(Path out, Showing showing) throws Exception {
        long seed = RandomStreams.replicationSeed(scenario.seed(), replication);
        String subtitle = scenario.name() + (variant.isEmpty() ? "" : ", variant " + variant) + ", replication "
                + replication + ", seed " + seed;
        showing.terminal().err().println("running " + subtitle + " ...");
        Path folder = out.resolve(scenario.name());
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new InvalidInputException("cannot write into " + folder + ": " + FileTrouble.reason(e), e);
        }
        new ViewFile(folder, (variant.isEmpty() ? "" : variant + "-") + replication)
                .write(showing.record(scenario, seed, subtitle).recording(), showing);
    }
}
