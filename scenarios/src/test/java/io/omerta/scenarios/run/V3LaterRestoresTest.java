package io.omerta.scenarios.run;

import static io.omerta.scenarios.run.V3PlansTest.scenario;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.network.plan.PlanResult;
import io.omerta.sim.network.plan.run.PlanExecutor;
import io.omerta.sim.network.plan.run.PlanSpec;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A restore excuses no loss that did not depend on the lost disk. */
class V3LaterRestoresTest {
    private static final String RENT = "rent, at: 3 min, name: a, by: thief, to: node_1, amount: 12 cr, for: 20 min\n";
    private static final String RESTORE = "restore, at: 9 h, node: node_1";
    private static final String DOUBLE_SPEND =
            """
            split, at: 1 min, side: [node_0], for: 5 h
            answer, at: 2 min, as: witness, says: all
            pay, at: 3 min, name: b, by: thief, to: mule, amount: 7 cr, told: [node_0]
            """;

    /** @param flaw a key of the workload */
    private static PlanResult run(String flaw, String world, String ledger, String moves) {
        String text = scenario(world, ledger, moves).replace("type: plan,", "type: plan, " + flaw + ",");
        PlanSpec spec = (PlanSpec) Runs.scenario(text).mesh().workload();
        return PlanExecutor.run(spec.challenge(), spec.plan());
    }

    private static void assertWins(PlanResult result) {
        assertTrue(result.isWin(), result::toString);
    }

    @Test
    void aClosingThatHasSpreadDoesNotDependOnItsProvidersDisk() {
        String moves = RENT + "release, at: 15 min, lock: a\n" + RESTORE;

        assertWins(run("without: [release-when-due]", "nodes: 2", "", moves));
    }

    @Test
    void aProviderThatHadHoursToCloseIsNotExcused() {
        String neverCloses =
                "changes: [{transaction: 02@3, replace: 'closing != null and hear_closing(closing)', with: 'false and hear_closing(closing)'}]";

        assertWins(run(neverCloses, "nodes: 2", "", RENT + RESTORE));
    }

    @Test
    void aFirmPaymentThatWasLostBeforeStaysALoss() {
        String moves = DOUBLE_SPEND
                + "pay, at: 3 min, name: a, by: thief, to: node_1, amount: 7 cr, told: [node_1], ties: lose\n"
                + RESTORE;

        assertWins(run("without: [two-thirds]", "nodes: 2", "witnesses: [node_1, liar]", moves));
    }

    @Test
    void aClosingThatOnlyTheLostDiskHeldIsExcused() {
        String moves = RENT + "split, at: 10 min, side: [node_1], for: 10 h\n" + RESTORE;

        PlanResult result = run("without: []", "nodes: 2", "", moves);

        assertFalse(result.isWin(), result::toString);
        assertTrue(Objects.requireNonNull(result.loss()).text().contains("lost its disk"), result::toString);
    }
}
