package io.omerta.sim.agents.redteam;

import org.jspecify.annotations.Nullable;

/** A model chooses the moves, and hill climbing tunes their times and amounts. The model is shown any improvement. */
final class TuningAttacker implements Attacker {
    private static final int STEPS = 49;

    private final Attacker model;
    private final PlanMutator mutator;
    private @Nullable Attempt best;
    private long untunedRank;
    private int stepsLeft;

    TuningAttacker(Attacker model, PlanMutator mutator) {
        this.model = model;
        this.mutator = mutator;
    }

    @Override
    public Proposal propose() {
        return best == null || stepsLeft == 0
                ? model.propose()
                : Proposal.of(mutator.tuned(best.proposal().plan()));
    }

    @Override
    public void observe(Attempt attempt) {
        if (best == null || stepsLeft == 0) {
            model.observe(attempt);
            best = attempt;
            untunedRank = attempt.rank();
            stepsLeft = mutator.canTune(attempt.proposal().plan()) ? STEPS : 0;
            return;
        }
        // Most scores are equal. Accepting those would drift away from the model's idea.
        if (attempt.rank() > best.rank()) {
            best = attempt;
        }
        if (--stepsLeft == 0 && best.rank() > untunedRank) {
            model.observe(best);
        }
    }
}
