package io.omerta.sim.agents.search;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Chooses among arms of unknown worth by UCB1, with rewards of any scale: they are put into [0, 1] by those seen so far. */
final class UpperConfidence {
    private static final class Arm {
        private boolean chosen;
        private long pulls;
        /** Those of the pulls whose reward is a number. */
        private long observed;

        private double sum;
    }

    private final List<Arm> arms = new ArrayList<>();
    private double least = Double.POSITIVE_INFINITY;
    private double most = Double.NEGATIVE_INFINITY;
    private long total;

    UpperConfidence(int arms) {
        for (int i = 0; i < arms; i++) {
            add();
        }
    }

    /** One more arm, and its number. */
    int add() {
        arms.add(new Arm());
        return arms.size() - 1;
    }

    int choose() {
        return choose(IntStream.range(0, arms.size()).boxed().toList());
    }

    /**
     * An arm that was never chosen, else the one of the highest bound. One that still waits for its first reward comes last.
     *
     * @param among at least one
     */
    int choose(List<Integer> among) {
        int best = among.get(0);
        double highest = Double.NEGATIVE_INFINITY;
        for (int number : among) {
            double bound = bound(arms.get(number));
            if (bound > highest) {
                highest = bound;
                best = number;
            }
        }
        arms.get(best).chosen = true;
        return best;
    }

    private double bound(Arm arm) {
        if (arm.pulls == 0) {
            return arm.chosen ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
        }
        double mean = arm.observed > 0 && most > least ? (arm.sum / arm.observed - least) / (most - least) : 1;
        return mean * arm.observed / arm.pulls + StrictMath.sqrt(2 * StrictMath.log((double) total) / arm.pulls);
    }

    /** @param reward one that is not finite counts as the least, and leaves the scale as it is */
    void learn(int number, double reward) {
        Arm arm = arms.get(number);
        arm.pulls++;
        total++;
        if (Double.isFinite(reward)) {
            arm.observed++;
            arm.sum += reward;
            least = Math.min(least, reward);
            most = Math.max(most, reward);
        }
    }
}
