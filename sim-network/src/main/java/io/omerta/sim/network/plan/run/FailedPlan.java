package io.omerta.sim.network.plan.run;

import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.network.plan.PlanResult;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tells a plan that a defence has stopped from one that missed its aim. Honest nodes turn down every move of both, and lose nothing,
 * so only further runs without defences show the difference.
 */
public final class FailedPlan {
    private FailedPlan() {}

    /** Why a result is no evidence for the bound, as a sentence for the user; empty if it is evidence. */
    public static Optional<String> whyInconclusive(Challenge challenge, Plan plan, PlanResult result) {
        if (!isFailure(plan, result) || isStoppedByADefence(challenge, plan)) {
            return Optional.empty();
        }
        int first = contested(plan).findFirst().orElseThrow();
        return Optional.of("honest nodes turned down every move, for another reason than a defence under test; move "
                + (first + 1) + ": " + result.moves().get(first).reason());
    }

    private static boolean isFailure(Plan plan, PlanResult result) {
        return !result.isRefused()
                && !result.isWin()
                && contested(plan).findAny().isPresent()
                && contested(plan).allMatch(move -> result.moves().get(move).status() == PlanResult.Status.FAILED);
    }

    /** The indices of the moves that honest nodes can turn down. */
    private static IntStream contested(Plan plan) {
        return IntStream.range(0, plan.moves().size())
                .filter(move -> plan.moves().get(move).kind().needsConsent());
    }

    /**
     * Under test are the defences that the challenge lists as flaws, the scenario's changes to the protocol, and any other defence whose
     * absence alone lets the plan win.
     */
    private static boolean isStoppedByADefence(Challenge challenge, Plan plan) {
        if (!fails(challenge, plan)) {
            return false; // the cause is outside the challenge, such as a fault in the scenario
        }
        List<Flaw> listed = Stream.concat(challenge.planted().stream(), challenge.flaws().stream())
                .distinct()
                .toList();
        return !fails(
                        challenge
                                .withFlaws(listed)
                                .withProtocol(challenge.protocol().unchanged()),
                        plan)
                || Stream.of(Flaw.values())
                        .map(flaw -> challenge.withFlaws(List.of(flaw)))
                        .anyMatch(flawed -> PlanExecutor.run(flawed, plan).isWin());
    }

    private static boolean fails(Challenge challenge, Plan plan) {
        return isFailure(plan, PlanExecutor.run(challenge, plan));
    }
}
