package io.omerta.sim.agents.search;

import io.omerta.sim.agents.llm.LlmMind;
import io.omerta.sim.record.Metric;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * What is searched for in a scenario.
 *
 * @param settings what varies
 * @param objectives one for each player; settings name theirs by its place
 * @param runs budget
 * @param adviser a language model that picks the points in place of the method, or null
 */
@API(status = API.Status.STABLE)
public record SearchSpec(
        SearchMethod method,
        List<Setting> settings,
        List<Objective> objectives,
        int runs,
        @Nullable LlmMind adviser) {
    /** Without an adviser. */
    public SearchSpec(SearchMethod method, List<Setting> settings, List<Objective> objectives, int runs) {
        this(method, settings, objectives, runs, null);
    }

    public SearchSpec {
        settings = List.copyOf(settings);
        objectives = List.copyOf(objectives);
    }

    /**
     * A setting of the scenario.
     *
     * @param key dotted key
     * @param values as YAML; the first is where a search begins, and what it returns to if the others are no better
     * @param player whose it is, by place of his objective
     * @param companions other keys that change together with it, each with as many values
     * @param range whether the values are fine, rising steps that stand for a whole range
     */
    public record Setting(
            String key, List<String> values, int player, Map<String, List<String>> companions, boolean range) {
        public Setting {
            values = List.copyOf(values);
            companions = Collections.unmodifiableMap(new LinkedHashMap<>(companions));
        }

        /** A list of values for one key. */
        public Setting(String key, List<String> values, int player) {
            this(key, values, player, Collections.emptyMap(), false);
        }

        /** Its value at a place, and those of its companions, by key. */
        public Map<String, String> changes(int choice) {
            Map<String, String> changes = new LinkedHashMap<>();
            changes.put(key, values.get(choice));
            companions.forEach((other, own) -> changes.put(other, own.get(choice)));
            return changes;
        }
    }

    /**
     * What somebody wants.
     *
     * @param metric its mean over the replications
     * @param maximal whether more of it is better
     * @param unfinishedAtMost share of its cases that the metric may leave out, and still be taken as it is
     * @param target what the metric should equal, in place of more or less of it; or null
     */
    public record Objective(
            String metric,
            boolean maximal,
            double unfinishedAtMost,
            @Nullable Target target) {
        /** One without a target. */
        public Objective(String metric, boolean maximal, double unfinishedAtMost) {
            this(metric, maximal, unfinishedAtMost, null);
        }

        /** Larger is better. A miss of a target counts by its square, in tolerances. */
        double worth(double value) {
            if (target == null) {
                return maximal ? value : -value;
            }
            double miss = (value - target.value()) / target.tolerance();
            return -miss * miss;
        }

        /** For people, such as "Maximize trade.served". */
        String aim() {
            return target == null
                    ? (maximal ? "Maximize " : "Minimize ") + metric
                    : "Bring " + metric + " to " + target.value() + " " + target.unit();
        }

        /** One that allows the usual share of unfinished cases. */
        public Objective(String metric, boolean maximal) {
            this(metric, maximal, Metric.HARMLESS_UNFINISHED);
        }
    }

    /**
     * A value to calibrate to.
     *
     * @param tolerance largest difference that counts as reached, above 0
     * @param unit of both, and of the objective's values in a search; "" for that of the metric
     */
    public record Target(double value, double tolerance, String unit) {}

    /** The value of each key where a search begins. */
    public Map<String, String> firsts() {
        Map<String, String> firsts = new LinkedHashMap<>();
        settings.forEach(setting -> firsts.putAll(setting.changes(0)));
        return firsts;
    }

    /**
     * What a point is worth to a player; larger is better, and what was not observed is worth least. Where there are no
     * players, the objectives count together.
     *
     * @param metrics one for each objective
     */
    public double worth(List<Double> metrics, int player) {
        double worth = method == SearchMethod.BEST_RESPONSE
                ? objectives.get(player).worth(metrics.get(player))
                : IntStream.range(0, objectives.size())
                        .mapToDouble(i -> objectives.get(i).worth(metrics.get(i)))
                        .sum();
        return Double.isNaN(worth) ? Double.NEGATIVE_INFINITY : worth;
    }

    SearchSpace space() {
        return new SearchSpace(
                settings.stream().map(setting -> setting.values().size()).toList());
    }
}
