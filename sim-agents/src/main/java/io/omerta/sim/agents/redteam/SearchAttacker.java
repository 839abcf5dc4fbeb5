package io.omerta.sim.agents.redteam;

import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.PlanResult;
import io.omerta.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Coverage-guided search. Most plans cause no loss, so the score alone gives no direction. For each state that a run reaches, the
 * search keeps the best plan that reaches it, and varies the plans of rarely reached states most often.
 */
final class SearchAttacker implements Attacker {
    private static final int INITIAL_PLANS = 20;
    private static final double FRESH_SHARE = 0.1;
    private static final int TOURNAMENT = 4;
    private static final Comparator<Attempt> QUALITY = Comparator.comparingLong(Attempt::rank)
            .thenComparingInt(attempt -> -attempt.proposal().plan().moves().size());

    private static final class Niche {
        Attempt best;
        long visits;

        Niche(Attempt first) {
            best = first;
        }
    }

    private final PlanMutator mutator;
    private final RandomStream random;
    private final Map<String, Niche> byFeature = new LinkedHashMap<>();
    private final List<Niche> niches = new ArrayList<>();
    private long proposed;

    SearchAttacker(PlanMutator mutator, RandomStream random) {
        this.mutator = mutator;
        this.random = random;
    }

    @Override
    public Proposal propose() {
        if (proposed++ < INITIAL_PLANS || niches.isEmpty() || random.nextBernoulli(FRESH_SHARE)) {
            return Proposal.of(mutator.fresh());
        }
        Niche rarest = niches.get(random.nextInt(niches.size()));
        for (int i = 1; i < TOURNAMENT; i++) {
            Niche other = niches.get(random.nextInt(niches.size()));
            rarest = other.visits < rarest.visits ? other : rarest;
        }
        rarest.visits++;
        return Proposal.of(mutator.mutated(rarest.best.proposal().plan()));
    }

    @Override
    public void observe(Attempt attempt) {
        if (attempt.status() != Attempt.Status.WITHIN_BOUND) {
            return;
        }
        for (String feature : features(attempt)) {
            Niche niche = byFeature.computeIfAbsent(feature, any -> new Niche(attempt));
            if (niche.visits++ == 0) {
                niches.add(niche);
            }
            if (QUALITY.compare(attempt, niche.best) >= 0) {
                niche.best = attempt;
            }
        }
    }

    /** The executor's states, the order of magnitude of the loss, and how often each kind of move has succeeded. */
    private static Set<String> features(Attempt attempt) {
        Set<String> features = new TreeSet<>(attempt.result().features());
        features.add("loss "
                + Long.numberOfLeadingZeros(
                        Objects.requireNonNull(attempt.result().loss()).micros()));
        List<Move> moves = attempt.proposal().plan().moves();
        Map<String, Integer> counts = new TreeMap<>();
        for (int i = 0; i < moves.size(); i++) {
            if (attempt.result().moves().get(i).status() == PlanResult.Status.DONE) {
                Move move = moves.get(i);
                String kind = move.kind() + (move.values().containsKey("after") ? " successor " : " ");
                features.add(kind + Math.min(3, counts.merge(kind, 1, Integer::sum)));
            }
        }
        return features;
    }
}
