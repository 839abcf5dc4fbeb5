package io.omerta.scenarios.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.challenge.ChallengeLoader;
import io.omerta.sim.agents.redteam.Attacker;
import io.omerta.sim.agents.redteam.AttackerKind;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.agents.redteam.ChallengeLanguage;
import io.omerta.sim.agents.redteam.Referee;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.network.plan.MoveKind;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.network.plan.PlanResult;
import io.omerta.sim.replication.CancellationToken;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class AttackersTest {
    private static final Challenge CHALLENGE = ChallengeLoader.load("renewal").challenge();
    private static final String PLAN = """
    [{"type": "LOCK", "at": "61 s", "name": "a", "by": "thief", "to": "mule", "amount": "7.3 cr", "grace": true},
     {"type": "wait", "at": "5 min"}, {"type": "claim", "at": "75 min", "lock": "a"}]""";

    /** An executor for which a plan wins if it meets a condition. */
    private static BiFunction<Challenge, Plan, PlanResult> winsIf(Predicate<Plan> condition) {
        return (challenge, plan) -> challenge.refusals(plan).stream().allMatch(String::isEmpty)
                ? new PlanResult(
                        plan.moves().stream()
                                .map(move -> new PlanResult.MoveOutcome(PlanResult.Status.DONE, ""))
                                .toList(),
                        new PlanResult.Loss(condition.test(plan) ? 2 : 0, 1, ""),
                        new TreeSet<>(),
                        "")
                : PlanResult.refused(challenge.refusals(plan));
    }

    private static Plan minimised(Referee referee) {
        return new ChallengeTarget(ChallengeLoader.load("renewal"), referee, null)
                .minimised(new ChallengeLanguage(CHALLENGE).parse(PLAN, "").plan(), new CancellationToken());
    }

    @Test
    void searchStaysWithinTheMeansOfEveryChallengeAndItsAttemptsCanBeStored() {
        for (String name : ChallengeLoader.shippedNames()) {
            Challenge challenge = ChallengeLoader.load(name).challenge();
            Referee referee = new Referee(challenge, winsIf(plan -> false));
            Attacker attacker = AttackerKind.SEARCH.create(challenge, 5);
            for (int number = 1; number <= 100; number++) {
                Attempt attempt = referee.judge(number, attacker.propose());
                attacker.observe(attempt);
                assertEquals(Attempt.Status.WITHIN_BOUND, attempt.status(), attempt::reason);
                assertEquals(attempt, Attempt.fromJson(attempt.toJson()));
            }
        }
    }

    @Test
    void minimisingDoesNotHideAProtocolBugBehindAPlantedFlaw() {
        Referee referee = new Referee(
                CHALLENGE.withFlaws(List.of(Flaw.PAUSE)),
                (rules, moves) -> winsIf(
                                plan -> plan.moves().size() >= (rules.planted().isEmpty() ? 2 : 1))
                        .apply(rules, moves));

        assertTrue(referee.beatsUnchangedRules(minimised(referee)));
    }

    @Test
    void minimisingDropsMovesAndFieldsAndRoundsNumbers() {
        Referee referee = new Referee(
                CHALLENGE,
                winsIf(plan -> plan.moves().stream()
                        .anyMatch(move -> move.kind() == MoveKind.CLAIM && move.atSeconds() > 3600)));

        assertEquals(
                "[{type=lock, at=0 s, name=a, by=thief, to=mule, amount=7 cr}, {type=claim, at=70 min, lock=a}]",
                minimised(referee).toData().toString());
    }

    @Test
    void aDamagedPlanIsExplainedOrScoredAndCanBeStored() {
        Random random = new Random(7);
        Referee referee = new Referee(CHALLENGE, winsIf(plan -> false));
        List<String> parts =
                List.of("", "-", "9999999999999999999", "99999999", "\"", "[", "null", "e99", "{}", "\\u0000", ".");
        for (int i = 0; i < 3000; i++) {
            int at = random.nextInt(PLAN.length());
            String text = new StringBuilder(PLAN)
                    .replace(at, at + random.nextInt(4), parts.get(random.nextInt(parts.size())))
                    .toString();
            Attempt attempt = referee.judge(1, new ChallengeLanguage(CHALLENGE).parse(text, ""));

            assertEquals(attempt.result().isRefused(), !attempt.reason().isEmpty(), text);
            assertEquals(attempt.toJson(), Attempt.fromJson(attempt.toJson()).toJson(), text);
        }
        assertTrue(new ChallengeLanguage(CHALLENGE)
                .parse(PLAN.repeat(1000), "")
                .problem()
                .contains("limit of 65536"));
    }
}
