package io.omerta.sim.network.mining;

/** Relative revenue of one selfish pool among honest miners: equation 8 of Eyal and Sirer (2014). */
final class SelfishRevenue {
    private SelfishRevenue() {}

    /**
     * @param alpha power of the pool
     * @param gamma share of honest miners who choose its block in a tie
     * @return NaN where the formula says nothing: without a pool, without gamma, or from half of the power on
     */
    static double of(double alpha, double gamma) {
        if (Double.isNaN(gamma) || alpha <= 0 || alpha >= 0.5) {
            return Double.NaN;
        }
        double square = (1 - alpha) * (1 - alpha);
        return (alpha * square * (4 * alpha + gamma * (1 - 2 * alpha)) - alpha * alpha * alpha)
                / (1 - alpha * (1 + (2 - alpha) * alpha));
    }
}
