package io.omerta.scenarios.run.verdict;

import io.omerta.reports.text.NumberText;
import io.omerta.scenarios.model.Expectation.Absolute;
import io.omerta.scenarios.model.Expectation.Relative;
import io.omerta.scenarios.model.Expectation.StandardErrors;
import io.omerta.scenarios.model.Expectation.Tolerance;
import io.omerta.sim.record.Estimate;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.MetricKind;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.stats.EqualObservations;
import io.omerta.sim.stats.MeanInterval;
import io.omerta.sim.stats.Tally;
import java.util.Arrays;

/**
 * By how much the mean of a metric differs from what it should equal. Two one-sided tests decide: equality holds once both bounds
 * of the difference are within the tolerance, and is violated once both are beyond it on one side (Schuirmann, "A comparison of
 * the two one-sided tests procedure and the power approach for assessing the equivalence of average bioavailability", 1987). More
 * noise can only make a verdict inconclusive.
 *
 * @param difference mean of the differences between one-sided bounds; without bounds for fewer than two
 * @param margin largest difference that counts as none
 * @param visible smallest difference that would have been seen as one, where the tolerance is in standard errors; else NaN
 * @param needed replications that would show a difference, where those so far are all equal and too few for that; else 0
 */
record TargetDifference(Estimate difference, double margin, double visible, int needed, Outcome outcome) {
    /** With fewer replications than make Student's t less than so many times the normal quantile, none of them can confirm. */
    private static final double LARGEST_CORRECTION = 2;

    private TargetDifference(Estimate difference, double margin, double visible, Outcome outcome) {
        this(difference, margin, visible, 0, outcome);
    }

    /** Of a metric and a number. */
    static TargetDifference of(Metric metric, double target, Tolerance tolerance, double level) {
        double[] observed = MeasuredText.observed(metric);
        Estimate mean = MeanInterval.oneSidedBounds(observed, level, metric.kind());
        return of(
                observed,
                new Estimate(
                        mean.value() - target,
                        mean.low() - target,
                        mean.high() - target,
                        level,
                        mean.method(),
                        mean.count()),
                target,
                tolerance);
    }

    /** Of two metrics, replication by replication: both had the same luck. */
    static TargetDifference of(Metric metric, Metric target, Tolerance tolerance, double level) {
        double[] differences = new double[metric.perReplication().size()];
        for (int i = 0; i < differences.length; i++) {
            differences[i] =
                    metric.perReplication().get(i) - target.perReplication().get(i);
        }
        double[] observed =
                Arrays.stream(differences).filter(each -> !Double.isNaN(each)).toArray();
        return of(
                observed,
                MeanInterval.oneSidedBounds(observed, level, MetricKind.AMOUNT),
                target.estimate().value(),
                tolerance);
    }

    private static TargetDifference of(double[] observed, Estimate difference, double target, Tolerance tolerance) {
        if (tolerance instanceof StandardErrors errors) {
            return ofStandardErrors(observed, difference, errors.count());
        }
        double margin = tolerance instanceof Absolute absolute
                ? absolute.difference()
                : Math.abs(target) * ((Relative) tolerance).fraction();
        return new TargetDifference(
                difference, margin, Double.NaN, outcome(difference, ExpectedRange.reach(target, margin)));
    }

    private static Outcome outcome(Estimate difference, double margin) {
        if (!Double.isFinite(difference.value())) {
            return Double.isNaN(difference.value()) ? Outcome.INCONCLUSIVE : Outcome.VIOLATED;
        }
        // One replication is compared as it is: a model without chance needs no more.
        double low = difference.hasInterval() ? difference.low() : difference.value();
        double high = difference.hasInterval() ? difference.high() : difference.value();
        if (low >= -margin && high <= margin) {
            return Outcome.HELD;
        }
        return low > margin || high < -margin ? Outcome.VIOLATED : Outcome.INCONCLUSIVE;
    }

    /** A tolerance that grows with the noise: it can tell that there is a difference, and hardly that there is none. */
    private static TargetDifference ofStandardErrors(double[] observed, Estimate difference, double count) {
        if (observed.length < 2) {
            return new TargetDifference(difference, Double.NaN, Double.NaN, Outcome.INCONCLUSIVE);
        }
        if (!Double.isFinite(difference.value())) {
            return new TargetDifference(difference, Double.NaN, Double.NaN, outcome(difference, 0));
        }
        Tally tally = Tally.of(observed);
        double error = tally.standardError();
        double quantile = MeanInterval.standardErrors(count, observed.length);
        double visible = quantile * error;
        double distance = Math.abs(difference.value());
        int needed = EqualObservations.asSureAs(count);
        if (distance > visible && EqualObservations.areIn(tally) && observed.length < needed) {
            return new TargetDifference(difference, count * error, visible, needed, Outcome.INCONCLUSIVE);
        }
        Outcome outcome = distance > visible
                ? Outcome.VIOLATED
                : distance <= count * error && quantile <= LARGEST_CORRECTION * count
                        ? Outcome.HELD
                        : Outcome.INCONCLUSIVE;
        return new TargetDifference(difference, count * error, visible, outcome);
    }

    /** What follows the mean in a verdict. */
    String words(String unit, Outcome verdict) {
        if (!difference.hasInterval()) {
            return verdict == Outcome.INCONCLUSIVE ? "; too few for a confidence interval" : "";
        }
        if (needed > 0) {
            return "; all are equal, which may be chance with fewer than " + needed;
        }
        if (!Double.isNaN(visible)) {
            return visible == 0
                    ? MeasuredText.ifAllEqual(difference)
                    : "; a difference below " + number(visible) + unit + " would not have been detected";
        }
        return difference.low() == difference.high()
                ? MeasuredText.ifAllEqual(difference)
                : "; the difference is from " + number(difference.low()) + " to " + number(difference.high()) + unit
                        + ", where " + number(margin) + unit + " is allowed";
    }

    private static String number(double value) {
        return NumberText.significant(value, 3);
    }
}
