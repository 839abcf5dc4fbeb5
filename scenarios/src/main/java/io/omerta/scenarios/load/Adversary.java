package io.omerta.scenarios.load;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Sweep;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@code adversary} block of a scenario.
 *
 * @param briefing the text of the author's file; null for the model's source
 * @param controls the nodes that may lie; null for the workload's default
 * @param faults the limit for each kind; null for the fuzzer's default kinds
 * @param servedShare of their service without an attack, below which the honest members of an economy have lost
 */
public record Adversary(
        @Nullable String briefing,
        @Nullable List<String> controls,
        @Nullable Map<String, Long> faults,
        @Nullable Long maxFaults,
        @Nullable Long healByNanos,
        List<String> except,
        List<Sweep.Axis> vary,
        double servedShare) {
    public static final String KEY = "adversary";

    /** A scenario with one value for each setting of {@code vary}. */
    public record World(String label, Scenario scenario) {}

    /** All defaults if the scenario has no such block. */
    public static Adversary of(Scenario scenario) {
        String yaml = Objects.requireNonNullElse(ScenarioDraft.of(scenario).yaml(KEY), "{}");
        return new ScenarioParts(scenario).read(AdversarySchema.ROOT, KEY, yaml, new FilesBeside(scenario.folder()));
    }

    /**
     * Draws different worlds, and loads each when it is needed.
     *
     * @param count fewer are drawn if there are fewer combinations
     */
    public Stream<World> worlds(Scenario scenario, long seed, long count) {
        double combinations =
                vary.stream().mapToDouble(axis -> axis.values().size()).reduce(1, (a, b) -> a * b);
        RandomStream stream = new RandomStreams(seed).stream("adversary.worlds");
        return Stream.generate(() -> vary.stream()
                        .map(axis -> stream.nextInt(axis.values().size()))
                        .toList())
                .distinct()
                .limit(Math.min(count, (long) combinations))
                .map(choices -> world(scenario, choices));
    }

    private World world(Scenario scenario, List<Integer> choices) {
        Map<String, String> values = new LinkedHashMap<>();
        for (int i = 0; i < vary.size(); i++) {
            values.putAll(vary.get(i).changes(choices.get(i)));
        }
        String label = values.entrySet().stream().map(Object::toString).collect(Collectors.joining(", "));
        ScenarioDraft draft = ScenarioDraft.of(scenario).without(KEY + ".vary").with(values);
        return new World(label, draft.loadAs("the world " + label + " of adversary.vary"));
    }
}
