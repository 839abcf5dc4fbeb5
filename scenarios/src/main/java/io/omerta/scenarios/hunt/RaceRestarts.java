package io.omerta.scenarios.hunt;

import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.run.ScenarioReplication;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Tests whether what a node remembered between two racing messages survives a restart. Random faults rarely fit into that gap, so
 * each kind of race is tried on purpose: soon after it is first seen, and then ever less often.
 */
final class RaceRestarts {
    private static final int KINDS_MAX = 1_000;
    private static final int TURNS_PER_RESTART = 3;

    /** A run in which a race was seen, and the fault to add to it. */
    private record Restart(ScenarioDraft draft, long seed, String fault) {}

    private final Map<Targets.RaceKind, Restart> untried = new LinkedHashMap<>();
    private final Map<Targets.RaceKind, Integer> tries = new HashMap<>();
    private long turns;

    /** Keeps the latest example of a kind of race. */
    void offer(Targets.RaceKind kind, ScenarioDraft draft, long seed, String fault) {
        if (tries.size() < KINDS_MAX || tries.containsKey(kind)) {
            tries.putIfAbsent(kind, 0);
            untried.put(kind, new Restart(draft, seed, fault));
        }
    }

    /** Makes a run if one is due, and says whether it did. */
    boolean next(AimedSearch.Runner runner) {
        if (++turns % TURNS_PER_RESTART != 0 || untried.isEmpty()) {
            return false;
        }
        Targets.RaceKind rarest =
                Collections.min(untried.keySet(), Comparator.comparing(kind -> tries.getOrDefault(kind, 0)));
        long tried = tries.getOrDefault(rarest, 0);
        if (tried * tried > turns / TURNS_PER_RESTART) {
            return false;
        }
        tries.merge(rarest, 1, Integer::sum);
        Restart restart = Objects.requireNonNull(untried.remove(rarest));
        runner.run(restart.draft().adding("faults", restart.fault()), restart.seed(), ScenarioReplication.UNWATCHED);
        return true;
    }
}
