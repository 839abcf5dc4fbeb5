package io.omerta.sim.economics.trust;

import java.util.Arrays;

/**
 * The documented rule: sellers that buy from sellers form components, and a component is a cluster if more of its trade than
 * a threshold stays within it. Old trade counts less, as it does for trust. Where peers trade with each other the market is
 * such a component itself; it is told by the identity that sold first, the seed of trust, since neither numbers nor volume
 * tell it from a ring that makes up both. Defeated by enough trade outside, which then costs what honest trade costs, unless
 * only that earns trust.
 */
public final class IsolationRatio implements ClusterRule {
    /** Trade outside is a difference of sums: up to this part of the trade within, it is what rounding leaves of none. */
    private static final double ROUNDING = 1e-12;

    private final boolean outsideOnly;
    private double threshold;
    private double[] weights = new double[0];
    private int[] parent = new int[0];
    private int[] members = new int[0];
    private double[] inside = new double[0];
    private double[] touched = new double[0];

    /** @param threshold part of its trade within itself from which a component is suspected */
    public IsolationRatio(double threshold) {
        this(threshold, false);
    }

    /** @param outsideOnly whether a component that is not suspected earns no trust either by what it trades within itself */
    public IsolationRatio(double threshold, boolean outsideOnly) {
        this.threshold = threshold;
        this.outsideOnly = outsideOnly;
    }

    /** Changes the threshold from now on. */
    public void threshold(double value) {
        threshold = value;
    }

    @Override
    public double[] weights(TrustRecord record) {
        int size = record.size();
        clear(size);
        PairTable pairs = record.trades();
        for (int row = 0; row < pairs.size(); row++) {
            if (joins(record, row)) {
                parent[root(pairs.first(row))] = root(pairs.second(row));
            }
        }
        for (int row = 0; row < pairs.size(); row++) {
            if (joins(record, row)) {
                inside[root(pairs.first(row))] += record.volume(row);
            }
        }
        for (int i = 0; i < size; i++) {
            touched[root(i)] += record.dealt(i);
            if (record.hasProvided(i)) {
                members[root(i)]++;
            }
        }
        int market = record.firstProvider() < 0 ? -1 : root(record.firstProvider());
        for (int i = 0; i < size; i++) {
            int group = root(i);
            double inOrOut = touched[group] - inside[group]; // trade within is touched from both ends
            inOrOut = inOrOut - inside[group] > ROUNDING * inside[group] ? inOrOut : inside[group];
            boolean apart = group != market && members[group] > 1;
            double weight = apart && outsideOnly ? 1 - inside[group] / inOrOut : 1;
            weights[i] = apart && inside[group] > threshold * inOrOut ? weight / members[group] : weight;
        }
        return weights;
    }

    private static boolean joins(TrustRecord record, int row) {
        return record.hasProvided(record.trades().first(row));
    }

    private void clear(int size) {
        if (weights.length < size) {
            int capacity = Math.max(size, 2 * weights.length);
            weights = new double[capacity];
            parent = new int[capacity];
            members = new int[capacity];
            inside = new double[capacity];
            touched = new double[capacity];
        }
        for (int i = 0; i < size; i++) {
            parent[i] = i;
        }
        Arrays.fill(members, 0, size, 0);
        Arrays.fill(inside, 0, size, 0);
        Arrays.fill(touched, 0, size, 0);
    }

    private int root(int identity) {
        int at = identity;
        while (parent[at] != at) {
            parent[at] = parent[parent[at]];
            at = parent[at];
        }
        return at;
    }
}
