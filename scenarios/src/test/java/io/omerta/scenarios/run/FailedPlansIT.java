package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A plan whose moves all fail is evidence only if a defence under test made them fail. */
class FailedPlansIT {
    private static final String PLAN =
            """
            schema_version: 3
            replications: 1
            network: {preset: omerta, nodes: 3, loss: off}
            workload:
              type: plan
              challenge:
                name: short-rentals
                title: Short rentals
                world: {nodes: 2}
                means: {accounts: [{name: thief, money: 10 cr}], moves: [rent, withhold, wait]}
                bound: {per_session: 0.11 cr}
              moves:
                - {type: wait, at: 1 min}
                - {type: rent, at: 4 min, name: vm, by: thief, to: node_1, amount: 4 cr, for: 20 min}
                - {type: withhold, at: 9 min, lock: vm}
            """;

    /** A withholding that finds no session makes a run inconclusive by itself. */
    private static final String ONLY_RENTS = "workload.moves[2]={type: wait, at: 9 min}";

    private static RunResult run(String... changes) {
        return Runs.run(Runs.scenario(PLAN, changes)).result();
    }

    @Test
    void aRentalWithoutTheKeyRunsAsOneWithGrace() {
        RunResult implied = run("workload.without=[pause]");
        RunResult stated = run("workload.without=[pause]", "workload.moves[1].grace=true");

        assertEquals(Outcome.VIOLATED, implied.outcome());
        assertEquals(stated.manifest().traceSha256(), implied.manifest().traceSha256());
    }

    @ParameterizedTest
    @CsvSource({
        "workload.moves[1].grace=false, the lock's grace period is too short",
        "workload.moves[1].amount=11 cr, money",
        "'faults=[{type: partition, at: 1 s, duration: 1 h, groups: [[node_1], [node_0, node_2]]}]', the provider does not answer"
    })
    void aPlanThatMissesItsAimIsInconclusiveAndSaysWhy(String change, String reason) {
        RunResult result = run(ONLY_RENTS, "workload.without=[pause]", change);

        assertEquals(Outcome.INCONCLUSIVE, result.outcome());
        assertTrue(
                Runs.unmet(result).stream().anyMatch(text -> text.contains("move 2: ") && text.contains(reason)),
                Runs.unmet(result)::toString);
    }

    /** Without an allowance the provider waits for a firm lock, and its only witness is away. */
    @ParameterizedTest
    @ValueSource(strings = {"{type: withhold, at: 9 min, lock: vm}", "{type: pause, at: 9 min, lock: vm, for: 2 min}"})
    void aMoveInASessionWhoseVmNeverRunsIsNoSuccess(String move) {
        RunResult result = run(
                "workload.challenge.world.allowance=0 cr",
                "workload.challenge.world.offline=[{node: 0, from: 1 min, until: 2 h}]",
                "workload.challenge.means.moves=[rent, withhold, pause, wait]",
                "workload.moves[2]=" + move);

        assertEquals(Outcome.INCONCLUSIVE, result.outcome());
    }

    @ParameterizedTest
    @CsvSource({"4 cr, HELD", "11 cr, INCONCLUSIVE"})
    void aRuleThatTheScenarioAddsIsADefenceUnderTest(String amount, Outcome outcome) {
        String smallLocksOnly = "workload.changes=[{transaction: '00@2', replace: 'and lock.meters == offer.meters',"
                + " with: 'and lock.meters == offer.meters and lock.amount < 3000000'}]";

        assertEquals(
                outcome,
                run(ONLY_RENTS, smallLocksOnly, "workload.moves[1].amount=" + amount)
                        .outcome());
    }

    @Test
    void aPlanThatAListedDefenceStopsHolds() {
        assertEquals(
                Outcome.HELD,
                run(ONLY_RENTS, "workload.moves[1].grace=false", "workload.challenge.flaws=[minimum-grace]")
                        .outcome());
    }

    @Test
    void aPlanThatWouldWinWithoutOneDefenceHolds() {
        RunOutcome run = Runs.run(Runs.scenario(
                PLAN,
                "workload.moves=[{type: rent, at: 4 min, name: vm, by: thief, to: node_1, amount: 4 cr, rate: 1 cr}]"));

        assertEquals(1, Runs.metrics(run).getOrDefault("plan.failed", Double.NaN));
        assertEquals(Outcome.HELD, run.result().outcome());
    }
}
