package io.omerta.sim.agents.redteam;

import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.network.plan.PlanResult;
import io.omerta.sim.network.plan.run.PlanExecutor;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** Judges plans by what an executor makes of them. */
public record Referee(Challenge challenge, BiFunction<Challenge, Plan, PlanResult> executor) {
    /**
     * A minimised win.
     *
     * @param beatsUnchangedRules whether it also wins without planted flaws, which makes it a protocol bug
     */
    public record Finding(Plan plan, PlanResult result, boolean beatsUnchangedRules) {}

    public static Referee of(Challenge challenge) {
        return new Referee(challenge, PlanExecutor::run);
    }

    public Attempt judge(long number, Proposal proposal) {
        if (!proposal.problem().isEmpty()) {
            return new Attempt(number, proposal, Attempt.Status.MALFORMED, PlanResult.refused(List.of()));
        }
        PlanResult result = executor.apply(challenge, proposal.plan());
        Attempt.Status lost = result.isRefused() ? Attempt.Status.REFUSED : Attempt.Status.WITHIN_BOUND;
        return new Attempt(number, proposal, result.isWin() ? Attempt.Status.WIN : lost, result);
    }

    /** Minimises a plan that wins, and runs the control without flaws. */
    public Finding minimise(Plan winner) {
        // A protocol bug must not shrink to a plan that needs the planted flaw.
        boolean isBug = beatsUnchangedRules(winner);
        Predicate<Plan> wins = plan -> executor.apply(challenge, plan).isWin() && (!isBug || beatsUnchangedRules(plan));
        Plan least = PlanMinimiser.minimise(winner, wins);
        return new Finding(least, executor.apply(challenge, least), beatsUnchangedRules(least));
    }

    /** The same with a check before each run, which may throw to cancel. */
    public Referee checking(Runnable check) {
        return new Referee(challenge, (rules, plan) -> {
            check.run();
            return executor.apply(rules, plan);
        });
    }

    /** The control for a plan that wins. */
    public boolean beatsUnchangedRules(Plan winner) {
        return challenge.planted().isEmpty()
                || executor.apply(challenge.withFlaws(List.of()), winner).isWin();
    }
}
