package io.omerta.scenarios.hunt;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.sim.agents.llm.Json;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Delta debugging of a scenario or a plan (Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", 2002): takes
 * elements out of lists, leaves keys out, and makes values simpler, as long as the failure stays.
 */
public abstract class Shrinker {
    private static final String MOVES = "moves";

    Shrinker() {}

    /** The smallest so far. */
    abstract ScenarioDraft least();

    /**
     * Tries a draft, which becomes the least if it still fails.
     *
     * @param mayGrow whether its run may be longer, as when a fault is gone
     */
    abstract boolean attempt(ScenarioDraft draft, boolean mayGrow);

    /**
     * The smallest plan that still wins, until no single step keeps the win.
     *
     * @param simpler the texts to try in place of a value, the simplest first
     * @param wins is asked once for each plan, which need not be legal
     */
    public static List<JsonNode> plan(
            List<JsonNode> moves, Function<String, List<String>> simpler, Predicate<List<JsonNode>> wins) {
        var shrinker = new Shrinker() {
            final Set<ScenarioDraft> tried = new HashSet<>();
            ScenarioDraft least = draft(moves, Path.of(""));

            @Override
            ScenarioDraft least() {
                return least;
            }

            @Override
            boolean attempt(ScenarioDraft draft, boolean mayGrow) {
                boolean keeps = tried.add(draft) && wins.test(moves(draft));
                least = keeps ? draft : least;
                return keeps;
            }
        };
        ScenarioDraft before;
        do {
            before = shrinker.least;
            shrinker.pass(list -> true, key -> !key.equals(MOVES), place -> true, simpler);
        } while (!shrinker.least.equals(before));
        return moves(before);
    }

    static ScenarioDraft draft(List<JsonNode> moves, Path directory) {
        return ScenarioDraft.of(Json.object().set(MOVES, Json.tree(moves)).toString(), directory);
    }

    static List<JsonNode> moves(ScenarioDraft plan) {
        return IntStream.range(0, plan.length(MOVES))
                .<JsonNode>mapToObj(
                        i -> PlanMoves.canonical(Json.tree(Objects.requireNonNull(plan.data(MOVES + "[" + i + "]")))))
                .toList();
    }

    /** Tries each step once, at the places that pass its test. */
    final void pass(
            Predicate<String> lists,
            Predicate<String> keys,
            Predicate<String> values,
            Function<String, List<String>> simpler) {
        for (String list : least().lists()) {
            if (lists.test(list)) {
                shorten(list);
            }
        }
        for (String key : least().keys()) {
            if (keys.test(key) && least().has(key)) {
                attempt(least().without(key), false);
            }
        }
        for (String place : least().values().keySet()) {
            if (values.test(place)) {
                simplify(place, simpler);
            }
        }
    }

    /** Takes elements out of a list, many at once as long as that does. */
    private void shorten(String list) {
        int size = Math.max(1, least().length(list) / 2);
        while (least().length(list) > 0) {
            boolean less = false;
            for (int end = least().length(list); end > 0 && !less; end -= size) {
                less = attempt(least().without(list, Math.max(0, end - size), end), true);
            }
            if (!less && size == 1) {
                return;
            }
            size = less ? Math.min(size, Math.max(1, least().length(list))) : size / 2;
        }
    }

    private void simplify(String place, Function<String, List<String>> simpler) {
        String value = least().value(place);
        for (String candidate : value == null ? List.<String>of() : simpler.apply(value)) {
            if (attempt(least().with(place, candidate), false)) {
                simplify(place, simpler);
                return;
            }
        }
    }
}
