package io.omerta.sim.study;

import io.omerta.sim.record.Chart;
import java.util.stream.Stream;

/**
 * A unit of time that suits an axis.
 *
 * @param unit symbol
 * @param seconds length of one unit
 */
public record TimeScale(String unit, double seconds) {
    /** The largest unit of which the span holds at least two. */
    public static TimeScale forSeconds(double span) {
        return Stream.of("d", "h", "min", "s")
                .map(TimeScale::of)
                .filter(scale -> span >= 2 * scale.seconds)
                .findFirst()
                .orElse(of("ms"));
    }

    private static TimeScale of(String unit) {
        return new TimeScale(unit, Chart.Axis.linear("", unit).secondsPerUnit());
    }
}
