package io.omerta.scenarios.campaign;

import io.omerta.sim.agents.redteam.Attacker;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.agents.redteam.Proposal;
import java.io.IOException;
import java.util.function.Consumer;

/** Makes the attempts in one world: by drawing rules, by searching, by asking a model, or from a file. */
@FunctionalInterface
public interface Proposer {
    void propose(Round round) throws IOException;

    /** Asks an attacker for one plan after another. */
    static Proposer of(PlanTarget target, Attacker attacker) {
        return round -> {
            if (round.holdsWithoutAttack(target)) {
                while (round.wantsMore()) {
                    attacker.observe(round.attempt(target, attacker::propose));
                }
            }
        };
    }

    /**
     * Adds one plan from outside to the stored ones. A replay only runs those again.
     *
     * @param feedback receives the attempt
     */
    static Proposer of(PlanTarget target, Proposal proposal, Consumer<Attempt> feedback) {
        return round -> {
            boolean hasStored = round.restoreAll(target);
            if (hasStored ? !round.replays() : round.holdsWithoutAttack(target)) {
                feedback.accept(round.attempt(target, () -> target.completed(proposal)));
            }
            round.judgeLatest(target);
        };
    }
}
