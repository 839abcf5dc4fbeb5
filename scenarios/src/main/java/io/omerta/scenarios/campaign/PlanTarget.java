package io.omerta.scenarios.campaign;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.agents.redteam.AttackerKind;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.agents.redteam.LlmAttacker;
import io.omerta.sim.agents.redteam.PlanLanguage;
import io.omerta.sim.agents.redteam.Proposal;
import io.omerta.sim.kernel.SimulationFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/** A target that judges written plans: a challenge, a network scenario or an economy. */
public interface PlanTarget extends Target {
    /** Everything that decides the result of a plan. It selects the campaign's folder. */
    String identity();

    /** What fails even without an attack, if anything. No plan scores then. */
    default Optional<String> failureWithoutAttack() {
        return Optional.empty();
    }

    PlanLanguage language();

    /**
     * One of the built-in attackers.
     *
     * @param models creates the one that asks the campaign's model
     * @throws InvalidInputException if the kind does not suit the target
     */
    Proposer proposer(AttackerKind kind, long seed, Function<PlanLanguage, LlmAttacker> models);

    /** A user's plan as the campaign stores it. */
    default Proposal completed(Proposal proposal) {
        return proposal;
    }

    /** Whether wins have no loss, and so no order. */
    default boolean hasUnorderedWins() {
        return false;
    }

    /** Why an attempt without a win is no evidence for the target; empty if it is. */
    default Optional<String> whyInconclusive(Attempt attempt) {
        return Optional.empty();
    }

    /** Runs a plan, unless it is malformed or beyond the attacker's means. Writes no file. */
    Attempt judge(long number, Proposal proposal);

    /** Saves a plan with which {@link #judge} has failed, if it can, and gives the error to throw. */
    default RuntimeException explained(SimulationFailure failure, Proposal proposal, Path folder) throws IOException {
        return failure;
    }
}
