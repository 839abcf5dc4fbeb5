package io.omerta.sim.network.kademlia;

/**
 * Expected hops of a greedy lookup on the random graph of Cai and Devroye (2013): ids are random, and each bucket holds k
 * distinct nodes of its distance, uniformly. The recursion follows the tree of ids: of the nodes that share a prefix with the
 * target, each has the next bit in common with it with probability one half.
 */
final class HopTheory {
    /** Beyond so many terms the recursion takes longer than it is worth. */
    private static final double MOST_TERMS = 5e7;

    private final double[] logFactorials;

    /** By nodes m that share a prefix with the target, itself included: hops from a node whose bucket they are. */
    private final double[] fromBucket;

    /** By m and c: hops from the nearest of c nodes among them, none of which is the target. */
    private final double[][] fromNearest;

    private HopTheory(int nodes, int bucket) {
        logFactorials = new double[nodes + 1];
        for (int i = 2; i <= nodes; i++) {
            logFactorials[i] = logFactorials[i - 1] + StrictMath.log(i);
        }
        fromBucket = new double[nodes + 1];
        fromNearest = new double[nodes + 1][];
        fromBucket[1] = 1;
        for (int m = 2; m <= nodes; m++) {
            int most = Math.min(bucket, m - 1);
            fromNearest[m] = new double[most + 1];
            for (int c = 1; c <= most; c++) {
                fromNearest[m][c] = nearest(m, c);
            }
            fromBucket[m] = m <= bucket ? 1 : 1 + (1 - (double) bucket / m) * fromNearest[m][bucket];
        }
    }

    /** Mean hops between two random nodes; NaN if it would take too long to compute. */
    static double hops(int nodes, int bucket) {
        double terms = (double) bucket * bucket * nodes * Math.sqrt(nodes) * 6;
        return nodes < 2 || terms > MOST_TERMS ? Double.NaN : new HopTheory(nodes, bucket).fromNearest[nodes][1];
    }

    private double nearest(int m, int c) {
        double sum = 0;
        double stay = 0;
        int others = m - 1;
        int spread = (int) (4 * Math.sqrt(others)) + 1;
        for (int near = Math.max(0, others / 2 - spread); near <= Math.min(others, others / 2 + spread); near++) {
            double p = StrictMath.exp(logChoose(others, near) - others * StrictMath.log(2));
            for (int chosen = Math.max(0, c - (others - near)); chosen <= Math.min(c, near); chosen++) {
                double q = p
                        * StrictMath.exp(
                                logChoose(near, chosen) + logChoose(others - near, c - chosen) - logChoose(others, c));
                if (chosen == 0) {
                    sum += q * fromBucket[near + 1];
                } else if (near < others) {
                    sum += q * fromNearest[near + 1][chosen];
                } else {
                    stay += q; // all share the next bit as well: the same question again
                }
            }
        }
        return sum / (1 - stay);
    }

    private double logChoose(int n, int k) {
        return logFactorials[n] - logFactorials[k] - logFactorials[n - k];
    }
}
