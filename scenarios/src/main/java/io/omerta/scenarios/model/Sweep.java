package io.omerta.scenarios.model;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A scenario at every combination of some values, or at the points of a design that tells which settings matter.
 *
 * @param axes what varies, at least one axis; none where there is a design
 * @param sensitivity the design, or null
 * @param metrics the metrics that are shown; empty for all of them
 * @param points one variant for each combination, the last axis varying fastest, or for each point of the design; its
 *     scenario has the variants of the whole
 * @param impossible the points that are left out of those, in order
 */
@API(status = API.Status.STABLE)
public record Sweep(
        List<Axis> axes,
        @Nullable Sensitivity sensitivity,
        List<String> metrics,
        List<Variant> points,
        List<Impossible> impossible) {
    /** One that leaves no point out. */
    public Sweep(List<Axis> axes, @Nullable Sensitivity sensitivity, List<String> metrics, List<Variant> points) {
        this(axes, sensitivity, metrics, points, List.of());
    }

    public Sweep {
        impossible = List.copyOf(impossible);
        axes = List.copyOf(axes);
        metrics = List.copyOf(metrics);
        points = points instanceof PointsOnDemand ? points : List.copyOf(points);
    }

    /**
     * One setting and the values that it takes.
     *
     * @param key dotted key
     * @param values as YAML, in order; numbers in plain decimal notation
     * @param numeric whether all of them are numbers
     * @param companions other keys that change together with it, each with as many values
     * @param label what charts call the setting
     */
    public record Axis(
            String key, List<String> values, boolean numeric, Map<String, List<String>> companions, String label) {
        public Axis {
            values = List.copyOf(values);
            companions = new LinkedHashMap<>(companions);
        }

        /** Its own key, and those that change with it. */
        public List<String> keys() {
            return List.copyOf(changes(0).keySet());
        }

        /** The value of each of those at a position. */
        public Map<String, String> changes(int position) {
            Map<String, String> changes = new LinkedHashMap<>();
            changes.put(key, values.get(position));
            companions.forEach((other, own) -> changes.put(other, own.get(position)));
            return changes;
        }
    }

    /**
     * A point whose values do not go together, or not with the rest of the scenario.
     *
     * @param place its place among all combinations, or in the design
     * @param changes dotted key to value, as YAML
     * @param reason in one line
     */
    public record Impossible(int place, Map<String, String> changes, String reason) {
        public Impossible {
            changes = Collections.unmodifiableMap(new LinkedHashMap<>(changes));
        }
    }

    /** Whether each point is a run with a folder and verdicts of its own. Morris's and Sobol's methods have too many for that. */
    public boolean hasFolders() {
        return sensitivity == null || sensitivity.method() instanceof Sensitivity.LatinHypercube;
    }

    /** How many points there would be if none were impossible. */
    public int places() {
        return points.size() + impossible.size();
    }

    /** The place of a point among those. */
    public int place(int point) {
        int place = point;
        for (int i = 0; i < impossible.size() && impossible.get(i).place() <= place; i++) {
            place++;
        }
        return place;
    }

    /** The same for one variant of its scenario alone. A point then names those of its keys that the variant overrides. */
    Sweep ofVariant(String name) {
        return new Sweep(
                axes,
                sensitivity,
                metrics,
                new PointsOnDemand(points.size(), number -> {
                    Variant point = points.get(number);
                    Variant own = point.scenario().variants().stream()
                            .filter(each -> each.name().equals(name))
                            .findFirst()
                            .orElseThrow();
                    return new Variant(
                            point.name(),
                            point.changes(),
                            own.alone(),
                            own.overridden().stream()
                                    .filter(point.changes()::containsKey)
                                    .toList());
                }),
                impossible);
    }

    /** The position on each axis of a point. */
    public int[] positions(int point) {
        int[] positions = new int[axes.size()];
        int rest = place(point);
        for (int axis = axes.size() - 1; axis >= 0; axis--) {
            int size = axes.get(axis).values().size();
            positions[axis] = rest % size;
            rest /= size;
        }
        return positions;
    }
}
