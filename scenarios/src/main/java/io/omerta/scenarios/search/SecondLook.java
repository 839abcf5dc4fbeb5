package io.omerta.scenarios.search;

import io.omerta.sim.agents.search.Search.Found;
import io.omerta.sim.agents.search.Search.Trial;
import io.omerta.sim.agents.search.SearchSpec;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.RunResult.Completion;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a search began with and what it found, on seeds that it has not seen. The best of many points is also among the
 * luckiest: on the seeds by which it was chosen it looks better than it is.
 *
 * @param beginning the run of the first point
 * @param found the run of the best point, on the same seeds
 */
public record SecondLook(RunResult beginning, RunResult found) {
    /** Each of the two runs has the replications of one in so many runs of the search. */
    private static final int SHARE = 10;
    /** A run has no more replications than this, unless the scenario has. */
    private static final int REPLICATIONS_MAX = 100;

    /** Runs the scenario with some values. */
    @FunctionalInterface
    public interface Run {
        /**
         * The result, or null if it came to none.
         *
         * @param changes values by key
         */
        @Nullable
        RunResult of(Map<String, String> changes);
    }

    /**
     * Runs both points.
     *
     * @param seed of the scenario; the search took this one and, for repetitions, those after it
     * @param replications of the scenario
     * @return null if a run did not come to its end
     */
    public static @Nullable SecondLook of(SearchSpec spec, Found found, long seed, int replications, Run run) {
        long runs = found.trials().stream().mapToLong(Trial::runs).sum();
        long count = Math.max(replications, Math.min(REPLICATIONS_MAX, replications * runs / SHARE));
        Trial first = found.trials().get(0);
        RunResult best = whole(run, found.best(), seed + spec.runs(), count);
        RunResult beginning =
                best == null || first.equals(found.best()) ? best : whole(run, first, seed + spec.runs(), count);
        return best == null || beginning == null ? null : new SecondLook(beginning, best);
    }

    private static @Nullable RunResult whole(Run run, Trial trial, long seed, long replications) {
        Map<String, String> changes = new LinkedHashMap<>(trial.changes());
        changes.put("seed", Long.toString(seed));
        changes.put("replications", Long.toString(replications));
        RunResult result = run.of(changes);
        return result == null || result.completion() != Completion.COMPLETE ? null : result;
    }
}
