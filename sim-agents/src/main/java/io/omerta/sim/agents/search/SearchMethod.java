package io.omerta.sim.agents.search;

import io.omerta.sim.agents.search.SearchSpace.Point;
import io.omerta.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** Ways to choose which points to try. Each goes on until the budget of the experiment is spent, or nothing is left. */
@API(status = API.Status.STABLE)
public enum SearchMethod {
    /**
     * Upper confidence bounds (Auer, Cesa-Bianchi and Fischer, "Finite-time Analysis of the Multiarmed Bandit Problem",
     * 2002): tries every point with ever new luck, the promising ones more often. For few points and much noise.
     */
    BANDIT {
        @Override
        public @Nullable Point search(
                SearchSpace space, List<Integer> players, Experiment experiment, RandomStream stream) {
            UpperConfidence arms = new UpperConfidence((int) Math.min(MOST_ARMS, space.points()));
            List<Point> points = space.points() <= MOST_ARMS ? space.all() : sample(space, stream);
            while (true) {
                int arm = arms.choose();
                Double value = experiment.sample(points.get(arm), 0);
                if (value == null) {
                    return null;
                }
                arms.learn(arm, value);
            }
        }

        private List<Point> sample(SearchSpace space, RandomStream stream) {
            List<Point> points = new ArrayList<>();
            for (int i = 0; i < MOST_ARMS; i++) {
                points.add(space.random(stream));
            }
            return points;
        }
    },
    /**
     * Cross-entropy (Rubinstein, "The Cross-Entropy Method for Combinatorial and Continuous Optimization", 1999): draws
     * points, and moves the probability of each value towards its share among the best.
     */
    CROSS_ENTROPY {
        @Override
        public @Nullable Point search(
                SearchSpace space, List<Integer> players, Experiment experiment, RandomStream stream) {
            List<double[]> shares = even(space);
            while (!experiment.isComplete()) {
                List<Scored> drawn = new ArrayList<>();
                for (int i = 0; i < GENERATION; i++) {
                    Point point = new Point(
                            shares.stream().map(share -> draw(share, stream)).toList());
                    if (!score(point, experiment, drawn)) {
                        return null;
                    }
                }
                learn(shares, best(drawn, GENERATION / 4));
                if (shares.stream().allMatch(SearchMethod::isDecided)) {
                    shares = even(space); // there is budget left, and this need not be the highest summit
                }
            }
            return null;
        }

        private List<double[]> even(SearchSpace space) {
            List<double[]> shares = new ArrayList<>();
            for (int size : space.sizes()) {
                double[] even = new double[size];
                Arrays.fill(even, 1.0 / size);
                shares.add(even);
            }
            return shares;
        }

        private void learn(List<double[]> shares, List<Scored> best) {
            for (int setting = 0; setting < shares.size(); setting++) {
                double[] share = shares.get(setting);
                double[] among = new double[share.length];
                for (Scored each : best) {
                    among[each.point().choices().get(setting)] += 1.0 / best.size();
                }
                for (int choice = 0; choice < share.length; choice++) {
                    share[choice] = (1 - LEARNING) * share[choice] + LEARNING * among[choice];
                }
            }
        }
    },
    /**
     * Evolution: the better half of a population has offspring that mix the values of two parents, now and then with a
     * change. For many settings that depend on each other, such as schedules of faults.
     */
    EVOLUTION {
        @Override
        public @Nullable Point search(
                SearchSpace space, List<Integer> players, Experiment experiment, RandomStream stream) {
            while (!experiment.isComplete()) {
                if (!evolve(space, experiment, stream)) {
                    return null;
                }
            }
            return null;
        }

        /** One population, until it finds nothing better for a while; false if the budget is spent. */
        private boolean evolve(SearchSpace space, Experiment experiment, RandomStream stream) {
            List<Scored> population = new ArrayList<>();
            while (population.size() < GENERATION) {
                if (!score(space.random(stream), experiment, population)) {
                    return false;
                }
            }
            int idle = 0;
            while (idle < MOST_IDLE) {
                List<Scored> parents = best(population, GENERATION / 2);
                population = new ArrayList<>(parents);
                while (population.size() < GENERATION) {
                    if (!score(child(parents, space, stream), experiment, population)) {
                        return false;
                    }
                }
                boolean better =
                        best(population, 1).get(0).value() > parents.get(0).value();
                idle = better ? 0 : idle + 1;
            }
            return true;
        }

        private Point child(List<Scored> parents, SearchSpace space, RandomStream stream) {
            List<Integer> mother =
                    parents.get(stream.nextInt(parents.size())).point().choices();
            List<Integer> father =
                    parents.get(stream.nextInt(parents.size())).point().choices();
            List<Integer> child = new ArrayList<>();
            for (int setting = 0; setting < mother.size(); setting++) {
                int inherited = stream.nextBoolean() ? mother.get(setting) : father.get(setting);
                boolean changes = stream.nextInt(mother.size()) == 0;
                child.add(changes ? changed(inherited, space.sizes().get(setting), stream) : inherited);
            }
            return new Point(child);
        }

        /** Often a neighbour, for values mostly have an order; else any. */
        private int changed(int choice, int size, RandomStream stream) {
            int step = stream.nextBoolean() ? 1 : -1;
            return stream.nextBoolean() ? Math.floorMod(choice + step, size) : stream.nextInt(size);
        }
    },
    /**
     * Best response: whoever decides over a setting takes the value that is best for him, given what the others do, in turn
     * and until nobody wants to change: then the point is an equilibrium in pure strategies.
     */
    BEST_RESPONSE {
        @Override
        public @Nullable Point search(
                SearchSpace space, List<Integer> players, Experiment experiment, RandomStream stream) {
            Point point = space.first();
            boolean changed = true;
            while (changed) {
                changed = false;
                for (int setting = 0; setting < players.size(); setting++) {
                    int player = players.get(setting);
                    Double now = experiment.value(point, player);
                    Point best = point;
                    for (int choice = 0; choice < space.sizes().get(setting); choice++) {
                        Point other = point.with(setting, choice);
                        Double value = experiment.value(other, player);
                        if (now == null || value == null) {
                            return null;
                        }
                        if (value > now) {
                            best = other;
                            now = value;
                        }
                    }
                    changed |= !best.equals(point);
                    point = best;
                }
            }
            return point;
        }
    },

    /**
     * Climbing, the (1+1) evolution strategy: begins with the scenario as it is, gives some settings other values, and goes on from
     * there unless that is worse. For a good beginning and a budget too small for a population.
     */
    CLIMBING {
        @Override
        public @Nullable Point search(
                SearchSpace space, List<Integer> players, Experiment experiment, RandomStream stream) {
            Point best = space.first();
            Double most = experiment.value(best, 0);
            while (most != null && !experiment.isComplete()) {
                Point next = best;
                for (int setting = 0; setting < space.sizes().size(); setting++) {
                    if (stream.nextInt(Math.max(CHANGED + 1, space.sizes().size())) < CHANGED) {
                        next = next.with(setting, stream.nextInt(space.sizes().get(setting)));
                    }
                }
                Double value = experiment.value(next, 0);
                if (value == null) {
                    return null;
                }
                if (value >= most) {
                    best = next;
                    most = value;
                }
            }
            return null;
        }
    },

    /**
     * Pattern search: takes a step up or down in each setting where that is better, repeats a move that has helped, and halves
     * the steps when none does. For ranges, whose values have an order. What is left of the budget goes into random beginnings.
     */
    PATTERN {
        @Override
        public @Nullable Point search(
                SearchSpace space, List<Integer> players, Experiment experiment, RandomStream stream) {
            Point from = space.first();
            while (!experiment.isComplete() && new PatternSearch(space, experiment, from).ascend()) {
                from = space.random(stream);
            }
            return null;
        }
    };

    /** Settings that one step of climbing changes, on average. */
    private static final int CHANGED = 2;

    private static final int MOST_ARMS = 64;
    private static final int GENERATION = 16;

    /** Generations without progress before a population is given up: points that were tried before cost nothing. */
    private static final int MOST_IDLE = 20;

    private static final double LEARNING = 0.5;
    private static final double DECIDED = 0.99;

    /** A point with its value. */
    private record Scored(Point point, double value) {}

    /**
     * Searches.
     *
     * @param players who decides over each setting, see {@link Experiment#value}
     * @return where the players agreed; null if the best point that was tried is what counts
     */
    public abstract @Nullable Point search(
            SearchSpace space, List<Integer> players, Experiment experiment, RandomStream stream);

    private static boolean score(Point point, Experiment experiment, List<Scored> into) {
        @Nullable Double value = experiment.value(point, 0);
        if (value != null) {
            into.add(new Scored(point, value));
        }
        return value != null;
    }

    /** The best of a list; of equal ones those that came first. */
    private static List<Scored> best(List<Scored> all, int count) {
        return all.stream()
                .sorted(Comparator.comparingDouble(Scored::value).reversed())
                .limit(count)
                .toList();
    }

    private static boolean isDecided(double[] share) {
        double most = 0;
        for (double each : share) {
            most = Math.max(most, each);
        }
        return most > DECIDED;
    }

    private static int draw(double[] share, RandomStream stream) {
        double left = stream.nextDouble();
        for (int choice = 0; choice < share.length - 1; choice++) {
            left -= share[choice];
            if (left < 0) {
                return choice;
            }
        }
        return share.length - 1;
    }
}
