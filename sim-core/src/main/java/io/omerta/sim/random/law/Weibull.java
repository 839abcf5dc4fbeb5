package io.omerta.sim.random.law;

import io.omerta.sim.random.RandomStream;
import org.apache.commons.math3.special.Gamma;

/** Weibull law, given by its mean and shape: 1 is the exponential law, less has a heavier tail. */
public final class Weibull implements Law {
    private final double mean;
    private final double shape;
    private final double scale;

    /**
     * @param mean positive
     * @param shape positive
     */
    public Weibull(double mean, double shape) {
        this.mean = Arguments.positive("Weibull mean", mean);
        this.shape = Arguments.positive("Weibull shape", shape);
        this.scale = mean / gamma(1 + 1 / shape);
    }

    private static double gamma(double x) {
        return StrictMath.exp(Gamma.logGamma(x));
    }

    /**
     * Draws what is left of the period that covers a random instant of a renewal process: a uniform part of a length-biased period,
     * which is a power of a gamma variate.
     */
    public double sampleResidual(RandomStream stream) {
        return stream.nextDouble() * scale * StrictMath.pow(sampleGamma(1 + 1 / shape, stream), 1 / shape);
    }

    /** Marsaglia and Tsang's method for a shape of at least 1, with arithmetic that is the same on every platform. */
    private static double sampleGamma(double shape, RandomStream stream) {
        double d = shape - 1.0 / 3;
        while (true) {
            double x = stream.nextGaussian();
            double v = StrictMath.pow(1 + x / Math.sqrt(9 * d), 3);
            if (v > 0 && StrictMath.log(stream.nextOpenDouble()) < x * x / 2 + d * (1 - v + StrictMath.log(v))) {
                return d * v;
            }
        }
    }

    @Override
    public double mean() {
        return mean;
    }

    @Override
    public double variance() {
        return scale * scale * gamma(1 + 2 / shape) - mean * mean;
    }

    @Override
    public double quantile(double p) {
        return scale * StrictMath.pow(-StrictMath.log1p(-Arguments.probability(p)), 1 / shape);
    }

    @Override
    public double upperQuantile(double q) {
        return scale * StrictMath.pow(-StrictMath.log(Arguments.probability(q)), 1 / shape);
    }

    @Override
    public double cumulative(double x) {
        return x <= 0 ? 0 : -StrictMath.expm1(-StrictMath.pow(x / scale, shape));
    }
}
