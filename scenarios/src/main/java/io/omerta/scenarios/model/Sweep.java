package io.omerta.scenarios.model;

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
 * @param points one variant for each combination, the last axis varying fastest, or for each point of the design
 */
@API(status = API.Status.STABLE)
public record Sweep(List<Axis> axes, @Nullable Sensitivity sensitivity, List<String> metrics, List<Variant> points) {
    public Sweep {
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
    }

    /** The position on each axis of a point. */
    public int[] positions(int point) {
        int[] positions = new int[axes.size()];
        int rest = point;
        for (int axis = axes.size() - 1; axis >= 0; axis--) {
            int size = axes.get(axis).values().size();
            positions[axis] = rest % size;
            rest /= size;
        }
        return positions;
    }
}
