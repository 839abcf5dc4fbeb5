package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.Decline;
import io.omerta.scenarios.load.challenge.ChallengeLoader;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.network.plan.run.PlanExecutor;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.Verdict;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a run tells the author of a plan. */
class PlanOutcomesTest {
    private static final String RENTAL =
            """
            schema_version: 3
            replications: 1
            network: {preset: omerta, nodes: 3, loss: off}
            workload:
              type: plan
              challenge: unpaid-vm
              moves: [{type: rent, at: 10 min, name: a, by: thief, to: node_0, amount: 3 cr, grace: false}]
            """;

    @Test
    void aRentalWithoutGraceIsInconclusiveAndNamesTheKey() {
        Verdict acted = Runs.verdict(Runs.run(Runs.scenario(RENTAL)), "attack.acted");

        assertEquals(Outcome.INCONCLUSIVE, acted.outcome());
        assertTrue(acted.measured().contains("set \"grace\" to true"), acted::toString);
    }

    @Test
    void aSavedWinByMissingGraceIsAnAttackThatTheRulesResist() {
        Plan win = Plan.fromData(List.of(
                Map.of(
                        "type", "rent", "at", 300, "name", "sale", "by", "thief", "to", "node_1", "amount", 12, "for",
                        600, "grace", false),
                Map.of("type", "split", "at", 600, "side", List.of("node_1"), "for", "1 h"),
                Map.of("type", "release", "at", 1200, "lock", "sale")));
        String saved = ChallengeLoader.load("v3-release").scenarioYaml("regression", List.of(Flaw.MINIMUM_GRACE), win);

        RunOutcome run = Runs.run(Runs.scenario(saved));

        assertEquals(Outcome.HELD, run.result().outcome());
        String warnings = run.result().warnings().toString();
        assertTrue(warnings.contains("has no grace period") && !warnings.contains("grace: true"), warnings);
    }

    @ParameterizedTest
    @CsvSource({"30, 40, first, true, NO_MONEY", "1, 1, first, false, SHORT_GRACE"})
    void aRefusedRentalHasTheOneReasonThatApplies(int locked, int rented, String after, boolean grace, Decline reason) {
        List<Move> moves = Plan.fromData(List.of(
                        Map.of(
                                "type", "lock", "at", 180, "name", "first", "by", "thief", "to", "mule", "amount",
                                locked),
                        Map.of(
                                "type", "rent", "at", 300, "name", "sale", "by", "thief", "to", "node_0", "amount",
                                rented, "grace", grace)))
                .moves();
        Plan plan = new Plan(List.of(moves.get(0), moves.get(1).with("after", after)));
        String text = PlanExecutor.run(ChallengeLoader.load("renewal").challenge(), plan)
                .moves()
                .get(1)
                .reason();
        assertTrue(text.contains(reason.text()), text);
    }
}
