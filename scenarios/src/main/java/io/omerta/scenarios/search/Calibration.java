package io.omerta.scenarios.search;

import io.omerta.reports.text.NumberText;
import io.omerta.sim.agents.search.Search.Found;
import io.omerta.sim.agents.search.SearchSpec;
import io.omerta.sim.agents.search.SearchSpec.Objective;
import io.omerta.sim.agents.search.SearchSpec.Setting;
import io.omerta.sim.agents.search.SearchSpec.Target;
import io.omerta.sim.record.DataTable;
import io.omerta.sim.record.Estimate;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Table;
import io.omerta.sim.record.Verdict;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What a search with targets says: whether it has reached them, and which values of a single range fit a single target. */
public final class Calibration {
    private static final String TABLE = "calibration";

    private final SearchSpec spec;

    /** By the place of a value in the range: -1 where the metric's interval is below the target, 1 above it, 0 around it. */
    private final NavigableMap<Integer, Integer> sides = new TreeMap<>();

    public Calibration(SearchSpec spec) {
        this.spec = spec;
    }

    /**
     * Takes note of a try.
     *
     * @param changes values by key; a setting at its first value need not be among them
     * @param result null if it came to none
     */
    public void add(Map<String, String> changes, @Nullable RunResult result) {
        Objective objective = spec.objectives().getFirst();
        Setting setting = spec.settings().getFirst();
        Target target = objective.target();
        if (target == null || spec.objectives().size() > 1 || spec.settings().size() > 1 || !setting.range()) {
            return;
        }
        Estimate seen = estimate(objective, result);
        if (seen.hasInterval()) {
            sides.putIfAbsent(
                    setting.values().indexOf(value(setting, changes)),
                    seen.high() < target.value() ? -1 : seen.low() > target.value() ? 1 : 0);
        }
    }

    private static String value(Setting setting, Map<String, String> changes) {
        return changes.getOrDefault(setting.key(), setting.values().getFirst());
    }

    private static Estimate estimate(Objective objective, @Nullable RunResult result) {
        return result == null
                ? Estimate.point(Double.NaN, 0)
                : result.metrics().stream()
                        .filter(metric -> metric.name().equals(objective.metric())
                                && metric.meanUnfinished() <= objective.unfinishedAtMost())
                        .map(metric -> ObjectiveValues.estimate(objective, metric))
                        .findFirst()
                        .orElse(Estimate.point(Double.NaN, 0));
    }

    /**
     * One for each target, from seeds that the search has not seen. A search that misses proves nothing, so none is violated.
     *
     * @param again null if there was no second look
     */
    public List<Verdict> verdicts(@Nullable SecondLook again) {
        return spec.objectives().stream()
                .filter(objective -> objective.target() != null)
                .map(objective -> verdict(objective, again == null ? null : again.found()))
                .toList();
    }

    private static Verdict verdict(Objective objective, @Nullable RunResult again) {
        Target target = Objects.requireNonNull(objective.target());
        Estimate seen = estimate(objective, again);
        boolean reached = isNear(seen.low(), target) && isNear(seen.high(), target);
        String unit = target.unit().isEmpty() ? "" : " " + target.unit();
        String advice = isNear(seen.value(), target)
                ? "; its interval does not lie within the tolerance: run more replications"
                : "; widen the ranges, or allow more runs or replications";
        return new Verdict(
                "target-" + objective.metric(),
                "stat",
                objective.metric() + " is calibrated to " + NumberText.significant(target.value(), 6) + " ± "
                        + NumberText.significant(target.tolerance(), 3) + unit,
                reached ? Outcome.HELD : Outcome.INCONCLUSIVE,
                NumberText.estimate(seen) + unit + " on new seeds" + (reached ? "" : advice),
                "",
                again == null ? "" : again.manifest().replayCommand());
    }

    private static boolean isNear(double value, Target target) {
        return Math.abs(value - target.value()) <= target.tolerance();
    }

    /** The values that were found; no table if the search has no target. */
    public List<Table> tables(Found found) {
        if (spec.objectives().stream().allMatch(objective -> objective.target() == null)) {
            return List.of();
        }
        List<List<String>> rows = new ArrayList<>();
        List<Map<String, Object>> data = new ArrayList<>();
        for (Setting setting : spec.settings()) {
            String value = value(setting, found.best().changes());
            List<String> ends = fitting(setting);
            rows.add(List.of(setting.key(), value, String.join(" to ", ends)));
            Map<String, Object> row = new LinkedHashMap<>();
            row.put("key", setting.key());
            row.put("setting", value);
            row.put("value", setting.range() ? number(value) : Double.NaN);
            row.put("low", ends.isEmpty() ? Double.NaN : number(ends.getFirst()));
            row.put("high", ends.isEmpty() ? Double.NaN : number(ends.getLast()));
            data.add(row);
        }
        return List.of(new Table(
                        TABLE,
                        "Calibrated settings",
                        "With one range and one target, the interval ends at the nearest values tried whose confidence intervals miss the target, or where the range ends.",
                        List.of("key", "value", "interval"),
                        rows)
                .with(DataTable.of(TABLE, data)));
    }

    private static BigDecimal number(String quantity) {
        return new BigDecimal(quantity.split(" ", 2)[0]);
    }

    /** The ends of the values that the tries do not rule out; empty if there are none, or no intervals. */
    private List<String> fitting(Setting setting) {
        TreeSet<Integer> ends = new TreeSet<>();
        sides.forEach((place, side) -> {
            Map.Entry<Integer, Integer> before = sides.lowerEntry(place);
            if (side == 0) {
                ends.add(before == null ? 0 : before.getKey());
                ends.add(Objects.requireNonNullElse(
                        sides.higherKey(place), setting.values().size() - 1));
            } else if (before != null && before.getValue() == -side) {
                ends.addAll(List.of(before.getKey(), place));
            }
        });
        return ends.isEmpty()
                ? List.of()
                : List.of(setting.values().get(ends.first()), setting.values().get(ends.last()));
    }
}
