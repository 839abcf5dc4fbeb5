package io.omerta.sim.stats;

import io.omerta.sim.record.Estimate;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.commons.math3.linear.ArrayRealVector;
import org.apache.commons.math3.linear.MatrixUtils;
import org.apache.commons.math3.linear.RealMatrix;
import org.apache.commons.math3.linear.RealVector;
import org.apache.commons.math3.linear.SingularValueDecomposition;
import org.apache.commons.math3.stat.ranking.NaturalRanking;
import org.apache.commons.math3.util.FastMath;
import org.apache.commons.statistics.distribution.NormalDistribution;

/** How steadily one quantity rises or falls with another, from -1 to 1: Spearman's coefficient. */
public final class RankCorrelation {
    private static final int PAIRS_MIN = 4;

    /** A residual of ranks that is shorter than this is rounding error. */
    private static final double NOTHING = 1e-6;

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
        return partial(x, y, List.of(), level);
    }

    /**
     * The same for what is left of the two once the ranks of other quantities are regressed out. Each of those costs a degree of freedom.
     *
     * @param others each as long as {@code x}, and finite
     * @return 0 if the others explain all of {@code y}, and NaN if they explain all of {@code x}
     */
    public static Estimate partial(double[] x, double[] y, List<double[]> others, double level) {
        int[] pairs =
                IntStream.range(0, y.length).filter(i -> Double.isFinite(y[i])).toArray();
        int free = pairs.length - others.size();
        double r = pairs.length < pairsMin(others.size())
                ? Double.NaN
                : coefficient(
                        ranks(x, pairs),
                        ranks(y, pairs),
                        others.stream().map(other -> ranks(other, pairs)).toList());
        if (Double.isNaN(r)) {
            return Estimate.point(Double.NaN, pairs.length);
        }
        r = Math.clamp(r, -1, 1);
        double margin = NormalDistribution.of(0, 1).inverseSurvivalProbability(ConfidenceLevel.tail(level))
                * Math.sqrt((1 + r * r / 2) / (free - 3));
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

    /** The fewest pairs that give a {@link #partial} correlation. */
    public static int pairsMin(int others) {
        return PAIRS_MIN + others;
    }

    /** Less their mean. */
    private static RealVector ranks(double[] values, int[] pairs) {
        double[] ranks = new NaturalRanking()
                .rank(IntStream.of(pairs).mapToDouble(i -> values[i]).toArray());
        return new ArrayRealVector(ranks).mapSubtract((pairs.length + 1) / 2.0);
    }

    private static double coefficient(RealVector x, RealVector y, List<RealVector> others) {
        RealVector restOfX = residual(x, others);
        RealVector restOfY = residual(y, others);
        if (restOfX.getNorm() < NOTHING || y.getNorm() < NOTHING) {
            return Double.NaN;
        }
        return restOfY.getNorm() < NOTHING ? 0 : restOfX.cosine(restOfY);
    }

    /** The singular value decomposition also copes with others that are constant or alike. */
    private static RealVector residual(RealVector of, List<RealVector> others) {
        if (others.isEmpty()) {
            return of;
        }
        RealMatrix design = MatrixUtils.createRealMatrix(
                        others.stream().map(RealVector::toArray).toArray(double[][]::new))
                .transpose();
        return of.subtract(design.operate(
                new SingularValueDecomposition(design).getSolver().solve(of)));
    }
}
