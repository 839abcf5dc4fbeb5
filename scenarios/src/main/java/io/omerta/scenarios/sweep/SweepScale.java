package io.omerta.scenarios.sweep;

import io.omerta.scenarios.model.Sweep;
import io.omerta.sim.record.Chart;
import io.omerta.sim.schema.Quantities;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The values of an axis of a sweep as places on an axis of a chart.
 *
 * @param label name of the setting
 * @param unit symbol of the unit, or ""
 * @param values in the order of the sweep
 */
record SweepScale(String label, String unit, List<Double> values) {
    /** Values that lie further apart than this would crowd at one end of an even axis. */
    private static final double WIDEST_LINEAR = 50;

    /** Null if the values are neither numbers nor quantities of one kind. */
    static @Nullable SweepScale of(Sweep.Axis axis) {
        if (axis.numeric()) {
            return new SweepScale(
                    axis.label(),
                    "",
                    axis.values().stream().map(Double::valueOf).toList());
        }
        Quantities quantities = Quantities.of(axis.values());
        return quantities == null ? null : new SweepScale(axis.label(), quantities.unit(), quantities.values());
    }

    /** Positions in the sweep, from the smallest value to the largest. */
    List<Integer> ascending() {
        return IntStream.range(0, values.size())
                .boxed()
                .sorted(Comparator.comparing(values::get))
                .toList();
    }

    Chart.Axis axis() {
        double least = values.stream().mapToDouble(Double::doubleValue).min().orElse(0);
        double most = values.stream().mapToDouble(Double::doubleValue).max().orElse(0);
        return least > 0 && most / least > WIDEST_LINEAR
                ? Chart.Axis.logarithmic(label, unit)
                : Chart.Axis.linear(label, unit);
    }
}
