package io.omerta.sim.stats;

import io.omerta.sim.record.Estimate;
import org.apache.commons.statistics.distribution.NormalDistribution;

/**
 * What may be concluded from observations that do not vary. Their standard error is 0, so that a t test would call any difference
 * certain; but a few counts are often equal by chance, two of a Poisson law with the mean 3 in one case of six. The sign test
 * needs no spread (Dixon and Mood, "The statistical sign test", JASA 41, 1946).
 */
public final class EqualObservations {
    /** A spread below this part of the mean is that of rounding. */
    private static final double ROUNDING = 1e-12;

    private EqualObservations() {}

    /** Whether there are several observations, and all are equal but for rounding. */
    public static boolean areIn(Tally observations) {
        return observations.count() >= 2 && observations.standardError() <= ROUNDING * Math.abs(observations.mean());
    }

    /** The same of the observations behind a mean with an interval. */
    public static boolean areIn(Estimate mean) {
        return mean.hasInterval() && mean.high() - mean.low() <= ROUNDING * Math.abs(mean.value());
    }

    /** How probable any other value may be after so many equal ones, at a confidence level: a one-sided bound. */
    static double othersAtMost(long count, double level) {
        return ProportionInterval.clopperPearson(0, count, level, ProportionInterval.Bound.UPPER)
                .high();
    }

    /** The probability that so many observations lie on one side of their median, on whichever. */
    public static double pValue(long count) {
        return Math.min(1, StrictMath.pow(0.5, count - 1.0));
    }

    /** How many of them show a difference as surely as many observations do that are so many standard errors away. */
    public static int asSureAs(double standardErrors) {
        double p = 2 * NormalDistribution.of(0, 1).survivalProbability(standardErrors);
        return 1 - Math.getExponent(p); // the least count whose p-value is at most p
    }
}
