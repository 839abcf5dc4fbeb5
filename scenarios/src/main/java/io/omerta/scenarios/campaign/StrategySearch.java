package io.omerta.scenarios.campaign;

import io.omerta.sim.agents.redteam.Attacker;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.agents.redteam.Proposal;
import io.omerta.sim.agents.search.Experiment;
import io.omerta.sim.agents.search.SearchMethod;
import io.omerta.sim.agents.search.SearchSpace.Point;
import io.omerta.sim.economics.nodes.trader.Schedule;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Attacks an economy by {@link SearchMethod#CLIMBING} from each {@link StrategySpace#OPENINGS opening}. The climbs take turns, and the
 * one that has come highest also gets every second attempt.
 */
final class StrategySearch implements Attacker {
    /** A climb that meets known plans this often again has seen all that are near; its turns go to random plans. */
    private static final int KNOWN_MAX = 10_000;

    private final long seed;
    private final List<StrategySpace> spaces;
    private final RandomStream random;
    private final Map<Schedule, Double> scores = new LinkedHashMap<>();
    private Schedule proposed = EconomyTrials.NO_ATTACK;
    private int attempts;

    StrategySearch(int days, boolean hasJobs, long seed) {
        this.seed = seed;
        this.spaces = StrategySpace.OPENINGS.stream()
                .map(opening -> new StrategySpace(days, hasJobs, opening))
                .toList();
        this.random = new RandomStreams(seed).stream("redteam");
    }

    /** Independent draws from the same plans: the baseline for the search. */
    static Attacker random(int days, boolean hasJobs, long seed) {
        StrategySpace plans = new StrategySpace(days, hasJobs, StrategySpace.OPENINGS.get(0));
        RandomStream random = new RandomStreams(seed).stream("redteam");
        return () -> proposal(plans.drawn(random));
    }

    private static Proposal proposal(Schedule schedule) {
        return Proposal.drawn(StrategyLanguage.entries(schedule));
    }

    /** A method asks for its points itself. So it starts again with the known scores, and ends at the first plan without one. */
    private final class Climb implements Experiment {
        private final StrategySpace plans;
        private double highest = Double.NEGATIVE_INFINITY;
        private long known;
        private @Nullable Schedule next;

        Climb(int opening) {
            this.plans = spaces.get(opening);
            SearchMethod.CLIMBING.search(
                    plans.space(), List.of(), this, new RandomStreams(seed).stream("redteam.climb", opening));
        }

        @Override
        public @Nullable Double value(Point point, int player) {
            Schedule schedule = plans.schedule(point);
            Double score = scores.get(schedule);
            if (score == null) {
                next = schedule;
            } else {
                highest = Math.max(highest, score);
                known++;
            }
            return score;
        }

        @Override
        public boolean isComplete() {
            return known > scores.size() + KNOWN_MAX;
        }

        @Override
        public @Nullable Double sample(Point point, int player) {
            return value(point, player);
        }
    }

    @Override
    public Proposal propose() {
        int count = spaces.size();
        Climb climb = attempts < count || attempts % 2 == 0
                ? new Climb((attempts < count ? attempts : attempts / 2) % count)
                : Collections.max(
                        IntStream.range(0, count).mapToObj(Climb::new).toList(),
                        Comparator.comparingDouble(each -> each.highest));
        proposed = climb.next == null ? spaces.get(0).drawn(random) : climb.next;
        return proposal(proposed);
    }

    @Override
    public void observe(Attempt attempt) {
        attempts++;
        scores.put(proposed, (double) attempt.rank());
    }
}
