package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.network.plan.PlanResult;
import io.omerta.sim.network.plan.run.PlanExecutor;
import io.omerta.sim.network.plan.run.PlanSpec;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Renewals, pauses, departures and the reasons for a failed move. A minute costs 0.1 cr. */
class PlanMovesTest {
    private static final String RENT =
            "{type: rent, at: 3 min, name: a, by: thief, to: node_0, amount: 5, for: 30 min, grace: true},";
    private static final String SERVE = "{type: serve, at: 3 min, by: host, to: node_0, for: 30 min},";

    private static PlanResult run(String challenge, String moves) {
        PlanSpec spec = (PlanSpec) Runs.scenario(
                        "schema_version: 3\nnetwork: {preset: omerta, nodes: 9}\nworkload:\n  type: plan\n  challenge: "
                                + challenge + "\n  moves: ["
                                + moves.replaceAll("(amount|total|rate): ([0-9]+)", "$1: $2 cr") + "]")
                .mesh()
                .workload();
        return PlanExecutor.run(spec.challenge(), spec.plan());
    }

    private static void assertMinutes(double expected, PlanResult result, int move) {
        String reason = result.moves().get(move).reason();
        Matcher time = Pattern.compile("(?:ran|served) for ([0-9.]+) (s|min)").matcher(reason);
        assertTrue(time.find(), reason);
        assertEquals(
                expected, Double.parseDouble(time.group(1)) / (time.group(2).equals("s") ? 60 : 1), 1.6, reason);
        assertFalse(result.isWin(), result::toString);
    }

    /** The VM starts in minute 3. After seven minutes it may pause for 17. */
    @ParameterizedTest
    @CsvSource({"12, 18", "20, 7"})
    void aPausedVmResumesUnlessThePauseIsTooLong(int pause, int served) {
        assertMinutes(served, run("renewal", RENT + "{type: pause, at: 10 min, lock: a, for: " + pause + " min}"), 0);
    }

    /** The pause of 20 minutes would end a first session. */
    @ParameterizedTest
    @CsvSource({"true, 22, 20", "false, 30, 12"})
    void aRenewalTakesOverTheVmAndItsRightToPause(boolean atOnce, int first, int second) {
        PlanResult result = run(
                "{name: n, title: t, world: {nodes: 2, allowance: 20 cr}, means: {accounts: [{name: thief, money: 20 cr}], moves: [rent, renew, pause]}, bound: {per_session: 0.11 cr}}",
                RENT + "{type: renew, at: 25 min, name: b, lock: a, amount: 5, for: 40 min, at_once: " + atOnce
                        + "}, {type: pause, at: 35 min, lock: b, for: 20 min}");
        assertMinutes(first, result, 0);
        assertMinutes(second, result, 1);
    }

    @Test
    void aConsumerWaitsLongerForAVmThatItHasRenewed() {
        String second =
                "to: node_0, at: 30 min, for: 30 min}, {type: stall, at: 32 min, to: node_0, for: 20 min, announced: true}";
        PlanResult result = run("outages", SERVE + "{type: extend, " + second);
        assertMinutes(27, result, 0);
        assertMinutes(10, result, 1);
        assertMinutes(2, run("outages", "{type: serve, by: host, " + second), 0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "renewal | {type: lock, at: 4 min, name: b, by: thief, to: mule, amount: 1, told: []} | missing at all nodes",
                "renewal |" + RENT + "{type: renew, at: 40 min, name: b, lock: a, amount: 1} | only a VM that runs",
                "unpaid-vm | {type: rent, at: 3 min, name: a, by: thief, to: node_0, amount: 5, rate: 1} | its rate differs",
                "outages | {type: serve, at: 3 min, by: host, to: node_0, rate: 7} | the price is above",
                "outages | {type: serve, at: 3 min, by: host, to: node_0, ahead: 1 h} | so much in advance"
            })
    void aFailedMoveHasTheOneReasonThatApplies(String challenge, String moves, String reason) {
        PlanResult result = run(challenge, moves);
        PlanResult.MoveOutcome last = result.moves().get(result.moves().size() - 1);
        assertEquals(PlanResult.Status.FAILED, last.status());
        assertTrue(last.reason().contains(reason), last.reason());
    }

    @Test
    void aVmIsSuspendedWithItsProviderAndResumesWithIt() {
        PlanResult result = run(
                "{name: n, title: t, world: {interrupts_rentals: true, offline: [{node: 0, from: 10 min, until: 25 min}]}, means: {accounts: [{name: thief, money: 6 cr}], moves: [rent]}, bound: {per_session: 0.11 cr}}",
                RENT);
        assertMinutes(15, result, 0);
    }
}
