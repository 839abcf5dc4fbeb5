package io.omerta.sim.network.mempool;

/** Expected delay of a transaction in a queue served in batches, those that pay most first (Huberman et al. 2021, lemma 3). */
final class BatchDelay {
    private BatchDelay() {}

    /**
     * @param load of transactions that pay more, below 1
     * @param capacity of a block
     * @return in mean intervals between blocks; 1 without load
     */
    static double of(double load, int capacity) {
        double root = root(load, capacity);
        double power = StrictMath.pow(root, capacity);
        return 1 / ((1 - root) * (1 + capacity * load - (capacity + 1) * power));
    }

    /** The root in [0, 1) of z^(K+1) - (K load + 1) z + K load = 0, by bisection: the polynomial falls through it. */
    private static double root(double load, int capacity) {
        double low = 0;
        double high = 1 - 1e-12;
        for (int i = 0; i < 100; i++) {
            double z = (low + high) / 2;
            double value = StrictMath.pow(z, capacity + 1) - (capacity * load + 1) * z + capacity * load;
            if (value > 0) {
                low = z;
            } else {
                high = z;
            }
        }
        return (low + high) / 2;
    }
}
