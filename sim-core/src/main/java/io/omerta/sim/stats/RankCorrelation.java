package io.omerta.sim.stats;

import io.omerta.sim.record.Estimate;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.correlation.SpearmansCorrelation;
import org.apache.commons.math3.util.FastMath;
import org.apache.commons.statistics.distribution.NormalDistribution;

/** How steadily one quantity rises or falls with another, from -1 to 1: Spearman's coefficient. */
public final class RankCorrelation {
    private static final int PAIRS_MIN = 4;

    private RankCorrelation() {}

    /**
     * Estimates it. The interval is by Fisher's transformation, with the variance (1 + r * r / 2) / (n - 3).
     *
     * @param x finite values
     * @param y as many; a pair is left out if this is not finite
     * @param level confidence level in (0, 1)
     * @return NaN with fewer than four pairs, or if one of the two does not vary
     */
    public static Estimate of(double[] x, double[] y, double level) {
        int[] pairs =
                IntStream.range(0, y.length).filter(i -> Double.isFinite(y[i])).toArray();
        double r = pairs.length < PAIRS_MIN
                ? Double.NaN
                : new SpearmansCorrelation()
                        .correlation(
                                IntStream.of(pairs).mapToDouble(i -> x[i]).toArray(),
                                IntStream.of(pairs).mapToDouble(i -> y[i]).toArray());
        if (Double.isNaN(r)) {
            return Estimate.point(Double.NaN, pairs.length);
        }
        r = Math.clamp(r, -1, 1);
        double margin = NormalDistribution.of(0, 1).inverseSurvivalProbability(ConfidenceLevel.tail(level))
                * Math.sqrt((1 + r * r / 2) / (pairs.length - 3));
        // A perfect order can be chance, so it is no surer than one with two neighbours swapped.
        double surest = 1 - 12 / (pairs.length * ((double) pairs.length * pairs.length - 1));
        double z = FastMath.atanh(Math.clamp(r, -surest, surest));
        return new Estimate(
                r,
                Math.min(r, StrictMath.tanh(z - margin)),
                Math.max(r, StrictMath.tanh(z + margin)),
                level,
                "Fisher z",
                pairs.length);
    }
}
