package io.omerta.scenarios.run;

import static io.omerta.scenarios.run.V3PlansTest.scenario;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.network.plan.PlanResult;
import io.omerta.sim.network.plan.run.PlanExecutor;
import io.omerta.sim.network.plan.run.PlanSpec;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A broken condition of the guarantees excuses only the loss that it explains. A minute of a VM costs 0.1 cr. */
class V3ExcusesTest {
    private static final String RENT = "rent, at: 3 min, name: a, by: thief, to: node_1, amount: 12 cr, for: 20 min\n";
    private static final String NEVER_CLOSES =
            "changes: [{transaction: 02@3, replace: 'closing != null and hear_closing(closing)', with: 'false and hear_closing(closing)'}]";

    /** @param flaw a key of the workload */
    private static PlanResult run(String flaw, String world, String ledger, String moves) {
        String text = scenario(world, ledger, moves).replace("type: plan,", "type: plan, " + flaw + ",");
        PlanSpec spec = (PlanSpec) Runs.scenario(text).mesh().workload();
        return PlanExecutor.run(spec.challenge(), spec.plan());
    }

    private static void assertWins(PlanResult result, String text) {
        assertTrue(
                result.isWin() && Objects.requireNonNull(result.loss()).text().contains(text), result::toString);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    steward: liar, witnesses: []|answer, at: 1 min, as: witness, says: all
                    witnesses: [liar]|answer, at: 1 min, as: witness, says: all
                    witnesses: []|restore, at: 5 h, node: node_1, backup: 4 h
                    """)
    void nothingExcusesServiceWithoutReceipts(String ledger, String move) {
        String rental = RENT + "withhold, at: 10 min, lock: a";
        String moves = move.startsWith("answer") ? move + "\n" + rental : rental + "\n" + move;

        assertWins(run("without: [pause]", "nodes: 2", ledger, moves), "node_1 lost");
    }

    @Test
    void aProviderThatNeverClosesIsNotLate() {
        assertWins(run(NEVER_CLOSES, "nodes: 2", "", RENT), "node_1 lost");
    }

    @Test
    void aLaterRestoreDoesNotExcuseServiceBeyondTheAllowance() {
        String moves =
                """
                split, at: 1 min, side: [node_1], for: 2 h
                pay, at: 2 min, name: rival, by: thief, to: mule, amount: 1 cr, told: [node_0]
                """
                        + RENT + "restore, at: 5 h, node: node_1, backup: 4 h";

        assertWins(run("without: [allowance]", "nodes: 2, allowance: 1 cr", "", moves), "its bound is 1.11 cr");
    }

    @Test
    void aRestoreDuringARentalExcusesIt() {
        PlanResult result =
                run("without: []", "nodes: 2", "", RENT + "restore, at: 15 min, node: node_1, backup: 8 min");

        assertFalse(result.isWin(), result::toString);
        assertTrue(Objects.requireNonNull(result.loss()).text().contains("lost its disk"), result::toString);
    }

    @Test
    void aProviderThatSleepsThroughTheGracePeriodStillClosesAndIsExcused() {
        PlanResult result = run(
                "without: []",
                "nodes: 2, grace_days: 7, interrupts_rentals: true, offline: [{node: 1, from: 15 min, until: 9 d}]",
                "",
                RENT + "release, at: 8 d, lock: a");

        assertFalse(result.isWin(), result::toString);
        assertTrue(Objects.requireNonNull(result.loss()).text().contains("did not reach"), result::toString);
    }

    @Test
    void aWitnessThatHasForgottenNoTestimonyStaysReliable() {
        String moves =
                """
                restore, at: 1 min, node: node_1
                split, at: 3 min, side: [node_0], for: 5 h
                answer, at: 4 min, as: witness, says: all
                pay, at: 5 min, name: a, by: thief, to: node_1, amount: 7 cr, told: [node_1]
                pay, at: 5 min, name: b, by: thief, to: mule, amount: 7 cr, told: [node_0]""";

        assertWins(run("without: [two-thirds]", "nodes: 2", "witnesses: [node_1, liar]", moves), "a firm payment");
    }

    @Test
    void aPayeesLaterRestoreDoesNotExcuseAMissingTopUp() {
        String moves =
                """
                hire, at: 5 min, by: node_1, to: node_2, for: 20 min
                split, at: 15 min, side: [node_2], for: 9 d
                restore, at: 1 h, node: node_1, backup: 2 min
                restore, at: 10 d, node: node_2, backup: 9.5 d""";

        assertWins(run("without: [top-up]", "nodes: 3, grace_days: 7", "", moves), "node_2 lacks");
    }

    @Test
    void aFirmLockWithoutAnOutcomeCanBeLostToo() {
        String moves =
                """
                split, at: 1 min, side: [node_0], for: 1 h
                lock, at: 5 min, name: a, by: thief, to: mule, amount: 7 cr, told: [node_1]
                pay, at: 5 min, name: b, by: thief, to: mule, amount: 7 cr, told: [node_0]""";

        PlanResult result = run("without: [testimony]", "nodes: 2", "", moves);

        assertWins(result, "a firm lock no longer counts (thief to mule)");
        assertEquals(1, Objects.requireNonNull(result.figures()).lostFirmPayments());
    }
}
