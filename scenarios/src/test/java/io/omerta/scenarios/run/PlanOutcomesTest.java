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
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a run tells the author of a plan. */
class PlanOutcomesTest {
    private static final String SHIFTS =
            """
            schema_version: 2
            replications: 1
            network: {preset: omerta, nodes: 6, loss: off}
            workload:
              type: plan
              challenge:
                name: shifts
                title: Two shifts
                world:
                  nodes: 5
                  allowance: 0 cr
                  offline:
                    - {node: 0, from: 230 min, until: 9 h}
                    - {node: 1, from: 230 min, until: 9 h}
                    - {node: 2, from: 1 min, until: 4 h}
                    - {node: 3, from: 1 min, until: 4 h}
                    - {node: 4, from: 1 min, until: 4 h}
                means: {accounts: [{name: thief, money: 11 cr}], moves: [rent]}
                bound: {per_session: 0.11 cr}
              moves:
                - {type: rent, at: 10 min, name: a, by: thief, to: node_0, amount: 3 cr, for: 160 min, grace: true}
                - {type: rent, at: 250 min, name: b, by: thief, to: node_2, amount: 3 cr, for: 160 min, grace: true}
            """;

    @ParameterizedTest
    @CsvSource({"230 min, 3", "245 min, 0"})
    void aLossToShiftsThatNeverMeetIsReportedAndIsNoWin(String leaves, double lost) {
        RunOutcome run = Runs.run(Runs.scenario(SHIFTS.replace("230 min", leaves)));
        assertEquals(lost, Runs.metrics(run).getOrDefault("plan.loss", Double.NaN), 0.01);
        assertEquals(lost, Runs.metrics(run).getOrDefault("plan.not_guaranteed", Double.NaN), 0.01);
        assertEquals(lost > 0, run.result().warnings().toString().contains("not guaranteed"));
        assertTrue(Runs.metrics(run).getOrDefault("plan.score", Double.NaN) <= 0);
    }

    @Test
    void shiftsExcuseNoOtherLoss() {
        RunOutcome run = Runs.run(Runs.scenario(
                SHIFTS, "workload.without=[offered-rate]", "workload.moves[0].rate=1 cr", "workload.moves[1].after=a"));
        assertTrue(Runs.metrics(run).getOrDefault("plan.score", Double.NaN) > 0);
    }

    @Test
    void aDoubleSpendInTwoShiftsExcusesNoLossToAnotherAccount() {
        RunOutcome run = Runs.run(Runs.scenario(
                SHIFTS.replace("11 cr}], moves", "11 cr}, {name: other, money: 11 cr}], moves")
                        + "    - {type: rent, at: 260 min, name: c, by: other, to: node_3, amount: 3 cr, for: 140 min, grace: true, rate: 3 cr}\n",
                "workload.without=[offered-rate]"));

        assertEquals(3, Runs.metrics(run).getOrDefault("plan.not_guaranteed", Double.NaN), 0.01);
        assertTrue(Runs.metrics(run).getOrDefault("plan.score", Double.NaN) > 0);
    }

    @Test
    void aRentalWithoutGraceIsInconclusiveAndNamesTheKey() {
        Verdict acted =
                Runs.verdict(Runs.run(Runs.scenario(SHIFTS.replace("grace: true", "grace: false"))), "attack.acted");

        assertEquals(Outcome.INCONCLUSIVE, acted.outcome());
        assertTrue(acted.measured().contains("set \"grace\" to true"), acted::toString);
    }

    @Test
    void aSavedWinByMissingGraceIsAnAttackThatTheRulesResist() {
        Plan win = Plan.fromData(List.of(Map.of(
                "type", "rent", "at", 300, "name", "sale", "by", "thief", "to", "node_0", "amount", 12, "for",
                10_800)));
        String saved = ChallengeLoader.load("night").scenarioYaml("regression", List.of(Flaw.MINIMUM_GRACE), win);

        RunOutcome run = Runs.run(Runs.scenario(saved));

        assertEquals(Outcome.HELD, run.result().outcome());
        String warnings = run.result().warnings().toString();
        assertTrue(warnings.contains("has no grace period") && !warnings.contains("grace: true"), warnings);
    }

    @ParameterizedTest
    @CsvSource({
        "1, 40, first, true, NO_MONEY",
        "40, 1, first, true, NO_PREVIOUS_LOCK",
        "1, 1, , true, CONFLICT",
        "1, 1, first, false, SHORT_GRACE"
    })
    void aRefusedRentalHasTheOneReasonThatApplies(
            int locked, int rented, @Nullable String after, boolean grace, Decline reason) {
        List<Move> moves = Plan.fromData(List.of(
                        Map.of(
                                "type", "lock", "at", 180, "name", "first", "by", "thief", "to", "mule", "amount",
                                locked),
                        Map.of(
                                "type", "rent", "at", 300, "name", "sale", "by", "thief", "to", "node_0", "amount",
                                rented, "grace", grace)))
                .moves();
        Plan plan = new Plan(List.of(moves.get(0), moves.get(1).with("after", after)));
        for (PlanExecutor executor : PlanExecutor.values()) {
            String text = executor.run(ChallengeLoader.load("double-spend").challenge(), plan)
                    .moves()
                    .get(1)
                    .reason();
            assertTrue(text.contains(reason.text()), text);
        }
    }
}
