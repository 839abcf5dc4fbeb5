package io.omerta.sim.economics.trust;

import java.util.Arrays;

/**
 * Finds the trust of everyone: what one says of another counts as much as one is trusted oneself, so that trust is a fixed
 * point. Found by iteration from what each has earned by trade and age.
 */
public final class TrustSolver {
    private final TrustParameters parameters;
    private final AgeRule ageRule;
    private final Testimony testimony;
    private final Liability liability;
    private double[] credit = new double[0];
    private double[] word = new double[0];
    private double[] next = new double[0];
    private double[] trust = new double[0];

    /** Solves by the published rules, but for what age does. */
    public TrustSolver(TrustParameters parameters, AgeRule ageRule) {
        this(parameters, ageRule, Testimony.ADDS_UP, Liability.FORGIVEN);
    }

    public TrustSolver(TrustParameters parameters, AgeRule ageRule, Testimony testimony, Liability liability) {
        this.parameters = parameters;
        this.ageRule = ageRule;
        this.testimony = testimony;
        this.liability = liability;
    }

    /**
     * Solves for today.
     *
     * @param clusterWeights what the trade of each identity counts, from 0 to 1
     * @return trust by identity; the array is reused by the next call
     */
    public double[] solve(TrustRecord record, double[] clusterWeights) {
        int size = record.size();
        if (credit.length < size) {
            int capacity = Math.max(size, 2 * credit.length);
            credit = new double[capacity];
            word = new double[capacity];
            next = new double[capacity];
            trust = new double[capacity];
        }
        for (int i = 0; i < size; i++) {
            credit[i] = ageRule.added(parameters, ageRule.days(record, i), record.hasProvided(i))
                    + record.gained(i) * clusterWeights[i];
            trust[i] = balance(record, i, credit[i], record.lost(i));
        }
        double change = Double.POSITIVE_INFINITY;
        for (int iterations = 0;
                iterations < parameters.solverIterations() && change >= parameters.solverPrecision(); ) {
            iterations++;
            change = improve(record, size);
        }
        return trust;
    }

    private double improve(TrustRecord record, int size) {
        for (int i = 0; i < size; i++) {
            word[i] = Credibility.of(trust[i], parameters.credibilityReference());
        }
        Arrays.fill(next, 0, size, 0);
        PairTable assertions = record.assertions();
        for (int row = 0; row < assertions.size(); row++) {
            int subject = assertions.second(row);
            double said = record.said(row) * word[assertions.first(row)];
            next[subject] = switch (testimony) {
                case ADDS_UP -> next[subject] + said;
                case WEIGHTIEST_ACCUSATION -> Math.min(next[subject], said);
            };
        }
        double change = 0;
        for (int i = 0; i < size; i++) {
            double praise = Math.max(0, next[i]);
            double accusation = Math.max(0, -next[i]);
            double value = Math.max(
                    0, balance(record, i, credit[i] + praise, record.lost(i) + accusation + record.contradicted(i)));
            change = Math.max(change, Math.abs(value - trust[i]));
            trust[i] = value;
        }
        return change;
    }

    /** What is left of credit after losses, at the age of an identity. */
    private double balance(TrustRecord record, int identity, double credited, double losses) {
        double factor = ageRule.factor(parameters, ageRule.days(record, identity));
        return switch (liability) {
            case FORGIVEN -> factor * (credited - losses);
            case COVERED -> factor * credited - losses;
        };
    }

    /**
     * Takes from an identity what its losses exceed its credit by, to be paid from its surety instead. Called after each sale
     * that was served badly, this keeps the following true of whoever works under several names: their trust less what they
     * paid is at most what it would be under one name, whatever they sold under which. Names that joined later have their
     * credit derated for longer, and a payment does not decay as a loss of trust does.
     *
     * @param clusterWeight what the trade of the identity counts, from 0 to 1
     * @return trust to be paid for; 0 where losses are forgiven
     */
    public double settle(TrustRecord record, int identity, double clusterWeight) {
        if (liability == Liability.FORGIVEN) {
            return 0;
        }
        double credited = record.gained(identity) * clusterWeight;
        double uncovered = Math.max(0, -balance(record, identity, credited, record.lost(identity)));
        record.madeGood(identity, uncovered);
        return uncovered;
    }
}
