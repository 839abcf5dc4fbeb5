package io.omerta.scenarios.hunt;

import io.omerta.scenarios.load.Adversary;
import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Swarm;
import io.omerta.sim.random.RandomStreams;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The settings that a scenario declares in {@code swarm} and {@code adversary.vary}. Each is drawn when it is asked for. */
public final class DeclaredWorlds {
    private static final int OTHERS_MAX = 32;

    /** A swarm may draw the same again, so it gets more draws than worlds are wanted. */
    private static final int DRAWS_PER_WORLD = 4;

    private DeclaredWorlds() {}

    public static boolean exist(Scenario scenario) {
        return scenario.swarm() != null || !Adversary.of(scenario).vary().isEmpty();
    }

    /** Those that a search tries beside the scenario as it is written. */
    public static Stream<Adversary.World> others(Scenario scenario, long seed) {
        return draw(scenario, seed, OTHERS_MAX, Set.of(FirstFailure.alone(scenario)));
    }

    /** Different ones; fewer if the scenario has no more. */
    public static Stream<Adversary.World> draw(Scenario scenario, long seed, long count) {
        return draw(scenario, seed, count, Set.of());
    }

    private static Stream<Adversary.World> draw(Scenario scenario, long seed, long count, Set<ScenarioDraft> known) {
        Adversary adversary = Adversary.of(scenario);
        Stream<Adversary.World> worlds = adversary.vary().isEmpty()
                ? Stream.of(new Adversary.World("", scenario))
                : adversary.worlds(scenario, seed, Long.MAX_VALUE);
        Set<ScenarioDraft> seen = new HashSet<>(known);
        int[] repeats = {0};
        if (scenario.swarm() != null) {
            List<Adversary.World> swarms =
                    worlds.limit(DRAWS_PER_WORLD * OTHERS_MAX).toList();
            worlds = IntStream.range(
                            0, Math.clamp(DRAWS_PER_WORLD * count, DRAWS_PER_WORLD * OTHERS_MAX, Integer.MAX_VALUE))
                    .takeWhile(i -> repeats[0] < DRAWS_PER_WORLD * OTHERS_MAX)
                    .mapToObj(i -> drawn(swarms.get(i % swarms.size()), RandomStreams.replicationSeed(seed, i)));
        }
        return worlds.filter(world -> {
                    repeats[0] = seen.add(FirstFailure.alone(world.scenario())) ? 0 : repeats[0] + 1;
                    return repeats[0] == 0;
                })
                .limit(count);
    }

    private static Adversary.World drawn(Adversary.World world, long seed) {
        Swarm swarm = Objects.requireNonNull(world.scenario().swarm());
        return new Adversary.World(
                (world.label().isEmpty() ? "" : world.label() + "; ") + String.join("; ", swarm.choices(seed)),
                swarm.draw(seed));
    }
}
