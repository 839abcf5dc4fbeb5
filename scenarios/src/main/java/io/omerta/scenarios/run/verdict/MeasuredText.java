package io.omerta.scenarios.run.verdict;

import io.omerta.reports.text.NumberText;
import io.omerta.scenarios.run.Occurrences;
import io.omerta.sim.record.Estimate;
import io.omerta.sim.record.Metric;
import io.omerta.sim.stats.EqualObservations;
import java.util.Arrays;
import java.util.List;

/** What was measured, and what a scenario wants of it, in the words of a verdict. */
final class MeasuredText {
    private MeasuredText() {}

    /** The mean with its interval; the spread if there is none. */
    static String mean(Metric metric, List<ExpectedRange> bounds) {
        Estimate mean = metric.estimate();
        if (Double.isNaN(mean.value())) {
            return spread(metric);
        }
        return "mean " + mean(mean, bounds) + unit(metric)
                + (mean.hasInterval() && !EqualObservations.areIn(mean) ? " at " + percent(mean.level()) : "")
                + " over " + replications(mean.count());
    }

    /** Rounding must not put a mean on the other side of its limit. */
    private static String mean(Estimate mean, List<ExpectedRange> bounds) {
        if (mean.hasInterval() && mean.low() < mean.high()) {
            return NumberText.estimate(mean);
        }
        String text = NumberText.estimate(mean);
        for (ExpectedRange bound : bounds) {
            double limit = Double.isInfinite(bound.low()) ? bound.high() : bound.low();
            String exact = NumberText.beside(mean.value(), limit, 4);
            text = exact.length() > text.length() ? exact + (mean.hasInterval() ? " ± 0" : "") : text;
        }
        return text;
    }

    /** What follows a claim that rests on an interval, if that has no width; else "". */
    static String ifAllEqual(Estimate mean) {
        return EqualObservations.areIn(mean)
                ? "; the same in all, taken as exact: another value has a probability "
                        + new Occurrences(0, mean.count()).bound(mean.level()) + ", with " + percent(mean.level())
                        + " confidence"
                : "";
    }

    /** What follows a value that some replications alone have; else "". */
    static String observedIn(int observed, int all) {
        return observed == 0 || observed == all ? "" : "; observed in " + observed + " of " + all + " replications";
    }

    /** What follows a value that leaves out more than a share of its cases; else "". */
    static String unfinished(Metric metric, double harmless) {
        return metric.estimate().count() > 0 && metric.meanUnfinished() > harmless
                ? "; " + NumberText.percentUp(metric.meanUnfinished()) + " of the cases are unfinished"
                : "";
    }

    /** Smallest and largest value of the replications. */
    static String spread(Metric metric) {
        double[] values = observed(metric);
        if (values.length == 0) {
            return "not observed in " + replications(metric.perReplication().size());
        }
        double low = Arrays.stream(values).min().orElseThrow();
        double high = Arrays.stream(values).max().orElseThrow();
        return (low == high ? quantity(low, metric) : number(low) + " to " + quantity(high, metric)) + " in "
                + replications(values.length);
    }

    /** Values of the replications that have one. */
    static double[] observed(Metric metric) {
        return metric.perReplication().stream()
                .mapToDouble(Double::doubleValue)
                .filter(value -> !Double.isNaN(value))
                .toArray();
    }

    static String replications(long count) {
        return NumberText.count(count) + (count == 1 ? " replication" : " replications");
    }

    /** What the scenario says, as it says it. */
    static String written(double value, Metric metric) {
        return NumberText.written(value) + unit(metric);
    }

    static String quantity(double value, Metric metric) {
        return number(value) + unit(metric);
    }

    static String unit(Metric metric) {
        return metric.unit().isEmpty() ? "" : " " + metric.unit();
    }

    static String percent(double fraction) {
        return number(100 * fraction) + " %";
    }

    static String number(double value) {
        return NumberText.significant(value, 5);
    }
}
