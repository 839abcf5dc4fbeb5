package io.omerta.sim.agents.redteam;

import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.network.plan.PlanResult;
import io.omerta.sim.network.plan.run.PlanExecutor;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Judges plans. Only a win on full nodes is a win.
 *
 * @param fast screens generated plans; null if the challenge needs full nodes for that too
 */
public record Referee(
        Challenge challenge,
        @Nullable BiFunction<Challenge, Plan, PlanResult> fast,
        BiFunction<Challenge, Plan, PlanResult> full) {
    /**
     * A minimised win.
     *
     * @param result on full nodes
     * @param beatsUnchangedRules whether it also wins without planted flaws, which makes it a protocol bug
     */
    public record Finding(Plan plan, PlanResult result, boolean beatsUnchangedRules) {}

    public static Referee of(Challenge challenge) {
        PlanExecutor fastest = PlanExecutor.fastestFor(challenge);
        return new Referee(challenge, fastest == PlanExecutor.FULL_NODES ? null : fastest::run, Referee::onFullNodes);
    }

    /** On protocol v3 a rental offers the grace period unless it says otherwise, whoever has made the plan. */
    private static PlanResult onFullNodes(Challenge challenge, Plan plan) {
        return PlanExecutor.FULL_NODES.run(
                challenge, challenge.protocolVersion() == 2 ? plan : challenge.withRequiredGrace(plan));
    }

    public Attempt judge(long number, Proposal proposal) {
        if (!proposal.problem().isEmpty()) {
            return new Attempt(number, proposal, Attempt.Status.MALFORMED, PlanResult.refused(List.of()));
        }
        // Written plans are few, and may aim at a race or a state machine that the fast executor lacks.
        boolean isScreened = fast != null && !proposal.isWritten();
        PlanResult result = isScreened ? screen(proposal.plan()) : full.apply(challenge, proposal.plan());
        if (!result.isWin()) {
            return new Attempt(
                    number,
                    proposal,
                    result.isRefused() ? Attempt.Status.REFUSED : Attempt.Status.WITHIN_BOUND,
                    result);
        }
        PlanResult confirmed = isScreened ? full.apply(challenge, proposal.plan()) : result;
        return new Attempt(
                number, proposal, confirmed.isWin() ? Attempt.Status.WIN : Attempt.Status.UNCONFIRMED, confirmed);
    }

    /** Minimises a plan that wins on full nodes, and runs the control without flaws. */
    public Finding minimise(Plan winner) {
        // A protocol bug must not shrink to a plan that needs the planted flaw.
        boolean isBug = beatsUnchangedRules(winner);
        Predicate<Plan> wins = plan -> full.apply(challenge, plan).isWin() && (!isBug || beatsUnchangedRules(plan));
        Plan least = screen(winner).isWin()
                ? PlanMinimiser.minimise(winner, plan -> screen(plan).isWin())
                : null;
        if (least == null || !wins.test(least)) {
            least = PlanMinimiser.minimise(winner, wins);
        }
        return new Finding(least, full.apply(challenge, least), beatsUnchangedRules(least));
    }

    /** The same with a check before each run on full nodes, which may throw to cancel. */
    public Referee checking(Runnable check) {
        return new Referee(challenge, fast, (rules, plan) -> {
            check.run();
            return full.apply(rules, plan);
        });
    }

    /** The control for a plan that wins on full nodes. */
    public boolean beatsUnchangedRules(Plan winner) {
        return challenge.planted().isEmpty()
                || full.apply(challenge.withFlaws(List.of()), winner).isWin();
    }

    private PlanResult screen(Plan plan) {
        return Objects.requireNonNullElse(fast, full).apply(challenge, plan);
    }
}
