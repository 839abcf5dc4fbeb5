package io.omerta.sim.stats;

import java.util.Arrays;

/**
 * How much of the variance between the points of a design is that of chance. Common seeds take out only the luck that all points
 * share. The rest, the interaction of point and seed in a two-way analysis of variance, stays in the points' means, and Morris's and
 * Sobol's methods count it to every factor that changes the course of a run.
 *
 * @param share of the variance of the means, from 0 to 1; 0 if they are all equal
 * @param replications at each point
 */
public record ChanceShare(double share, int replications) {
    /**
     * Estimates it.
     *
     * @param values finite, by point and replication: at least two of each, and the same seeds at every point
     */
    public static ChanceShare of(double[][] values) {
        int replications = values[0].length;
        if (values.length < 2 || replications < 2) {
            throw new IllegalArgumentException("estimating noise needs several replications at several points");
        }
        Tally means = new Tally();
        Tally[] deviations = new Tally[replications];
        Arrays.setAll(deviations, any -> new Tally());
        for (double[] point : values) {
            double mean = Tally.of(point).mean();
            means.add(mean);
            for (int i = 0; i < replications; i++) {
                deviations[i].add(point[i] - mean);
            }
        }
        double ofOne = Arrays.stream(deviations).mapToDouble(Tally::variance).sum() / (replications - 1);
        return new ChanceShare(
                EqualObservations.areIn(means) ? 0 : Math.min(1, ofOne / replications / means.variance()),
                replications);
    }

    /** The replications that would leave so large a share; infinite where nothing but chance was seen. */
    public double replicationsFor(double wanted) {
        return Math.ceil(replications * share / (1 - share) * (1 - wanted) / wanted);
    }
}
