package io.omerta.sim.agents.search;

import io.omerta.sim.agents.llm.Adviser;
import io.omerta.sim.agents.llm.Conversations;
import io.omerta.sim.agents.search.SearchSpace.Point;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A search within its budget: remembers what it has tried, and in the end leaves out whatever the best point can do without.
 */
public final class Search {
    /** Runs the scenario with some values. */
    @FunctionalInterface
    public interface Run {
        /**
         * The metric of each objective, or null if the search is to end.
         *
         * @param changes values by key; a setting at its first value is not among them
         * @param repetition 0, or another number for other luck
         */
        @Nullable
        List<Double> of(Map<String, String> changes, int repetition);
    }

    /**
     * A point that was tried.
     *
     * @param metrics means over its runs, one for each objective
     */
    public record Trial(Map<String, String> changes, List<Double> metrics, int runs) {}

    /**
     * What was found.
     *
     * @param trials in the order in which they were first made
     * @param best of them: for the first objective, or where the players agreed
     */
    public record Found(List<Trial> trials, Trial best) {
        public Found {
            trials = List.copyOf(trials);
        }
    }

    /**
     * Points that were tried cost nothing, so that no budget ends a method that comes to no others: players who never agree, or a
     * climber who has seen all that is near. It is ended after so many in a row.
     */
    private static final int MOST_REPEATED = 100_000;

    private final SearchSpec spec;
    private final Run run;
    private final Map<Point, List<List<Double>>> tried = new LinkedHashMap<>();
    private int left;

    private Search(SearchSpec spec, Run run) {
        this.spec = spec;
        this.run = run;
        this.left = spec.runs();
    }

    /**
     * Searches.
     *
     * @param seed of the search's own draws
     * @return null if not even one run was made
     */
    public static @Nullable Found of(SearchSpec spec, long seed, Run run) {
        return of(spec, seed, run, new Conversations(Conversations.Rules.NONE, null));
    }

    /**
     * The same for a search that may have an adviser. While conversations are off, the method picks the points.
     *
     * @throws io.omerta.sim.agents.decision.UndecidedException if the adviser gives no usable answer
     */
    public static @Nullable Found of(SearchSpec spec, long seed, Run run, Conversations conversations) {
        Search search = new Search(spec, run);
        List<Integer> players =
                spec.settings().stream().map(SearchSpec.Setting::player).toList();
        Tries tries = search.new Tries();
        // What the best is measured by: the scenario as it is.
        tries.value(spec.space().first(), 0);
        Adviser adviser = spec.adviser() == null ? null : conversations.adviser(spec.adviser());
        Point agreed = null;
        if (adviser == null) {
            agreed =
                    spec.method().search(spec.space(), players, tries, new RandomStreams(seed).stream("agents.search"));
        } else {
            search.follow(adviser, tries);
        }
        return search.tried.isEmpty() ? null : search.found(agreed, tries);
    }

    /** A point that is proposed again costs no run but a turn, so that the budget also bounds the questions. */
    private void follow(Adviser adviser, Tries tries) {
        Map<String, List<String>> choices = new LinkedHashMap<>();
        spec.settings().forEach(setting -> choices.put(setting.key(), setting.values()));
        String aim = spec.objectives().get(0).aim().strip();
        for (int turn = 1; turn < spec.runs() && left > 0 && !tries.isComplete(); turn++) {
            Map<List<Integer>, Double> results = new LinkedHashMap<>();
            tried.keySet().forEach(point -> results.put(point.choices(), mean(point, 0)));
            Point proposed;
            try {
                proposed = new Point(adviser.propose(aim, choices, results));
            } catch (CancellationException interrupted) {
                left = 0;
                return;
            }
            tries.value(proposed, 0);
        }
    }

    private final class Tries implements Experiment {
        private int repeated;

        @Override
        public @Nullable Double value(Point point, int player) {
            boolean known = tried.containsKey(point);
            repeated = known ? repeated + 1 : 0;
            if (repeated > MOST_REPEATED) {
                repeated = 0;
                return null;
            }
            return known || tryOnce(point, 0) ? worth(point, player) : null;
        }

        @Override
        public boolean isComplete() {
            return tried.size() == spec.space().points();
        }

        @Override
        public @Nullable Double sample(Point point, int player) {
            int repetition = tried.getOrDefault(point, List.of()).size();
            return tryOnce(point, repetition)
                    ? spec.worth(tried.getOrDefault(point, List.of()).get(repetition), player)
                    : null;
        }
    }

    private boolean tryOnce(Point point, int repetition) {
        List<Double> metrics = left > 0 ? run.of(changes(point), repetition) : null;
        if (metrics == null) {
            left = 0;
            return false;
        }
        left--;
        tried.computeIfAbsent(point, any -> new ArrayList<>()).add(metrics);
        return true;
    }

    private double worth(Point point, int player) {
        return spec.worth(means(point), player);
    }

    private List<Double> means(Point point) {
        return IntStream.range(0, spec.objectives().size())
                .mapToObj(objective -> mean(point, objective))
                .toList();
    }

    private double mean(Point point, int player) {
        return tried.getOrDefault(point, List.of()).stream()
                .mapToDouble(metrics -> metrics.get(player))
                .average()
                .orElse(Double.NaN);
    }

    private Map<String, String> changes(Point point) {
        Map<String, String> changes = new LinkedHashMap<>();
        for (int i = 0; i < spec.settings().size(); i++) {
            int choice = point.choices().get(i);
            if (choice > 0) {
                changes.putAll(spec.settings().get(i).changes(choice));
            }
        }
        return changes;
    }

    private Found found(@Nullable Point agreed, Tries tries) {
        Point best = agreed == null ? simplest(best(), tries) : agreed;
        return new Found(tried.keySet().stream().map(this::trial).toList(), trial(best));
    }

    /** Of equal ones the first, which is the simplest if it is the scenario as it is. */
    private Point best() {
        Point best = tried.keySet().iterator().next();
        for (Point point : tried.keySet()) {
            best = worth(point, 0) > worth(best, 0) ? point : best;
        }
        return best;
    }

    /** The point without the changes that do not make it better. */
    private Point simplest(Point best, Tries tries) {
        Point simplest = best;
        for (int setting = 0; setting < spec.settings().size(); setting++) {
            Point without = simplest.with(setting, 0);
            if (!without.equals(simplest)) {
                Double value = tries.value(without, 0);
                simplest = value != null && value >= worth(simplest, 0) ? without : simplest;
            }
        }
        return simplest;
    }

    private Trial trial(Point point) {
        return new Trial(
                changes(point),
                means(point),
                tried.getOrDefault(point, List.of()).size());
    }
}
