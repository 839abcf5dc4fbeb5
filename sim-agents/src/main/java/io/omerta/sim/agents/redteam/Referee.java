package io.omerta.sim.agents.redteam;

import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.network.plan.PlanResult;
import io.omerta.sim.network.plan.run.PlanExecutor;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;

/** Judges plans by what an executor makes of them. */
public record Referee(Challenge challenge, BiFunction<Challenge, Plan, PlanResult> executor) {

    public static Referee of(Challenge challenge) {
        return new Referee(challenge, PlanExecutor::run);
    }

    public Attempt judge(long number, Proposal proposal) {
        if (!proposal.problem().isEmpty()) {
            return Attempt.malformed(number, proposal);
        }
        PlanResult result = executor.apply(challenge, proposal.plan());
        Attempt.Status lost = result.isRefused() ? Attempt.Status.REFUSED : Attempt.Status.WITHIN_BOUND;
        return new Attempt(number, proposal, result.isWin() ? Attempt.Status.WIN : lost, result);
    }

    /** The first win of an attacker without a model. */
    public Optional<Attempt> search(AttackerKind kind, long seed, long attempts, BooleanSupplier isOver) {
        Attacker attacker = kind.create(challenge, seed);
        for (long number = 1; number <= attempts && !isOver.getAsBoolean(); number++) {
            Attempt attempt = judge(number, attacker.propose());
            if (attempt.status() == Attempt.Status.WIN) {
                return Optional.of(attempt);
            }
            attacker.observe(attempt);
        }
        return Optional.empty();
    }

    /** The control for a plan that wins. */
    public boolean beatsUnchangedRules(Plan winner) {
        return challenge.planted().isEmpty()
                || executor.apply(challenge.withFlaws(List.of()), winner).isWin();
    }
}
