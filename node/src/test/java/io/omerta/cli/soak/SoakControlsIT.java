package io.omerta.cli.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.soak.SoakPlan.Order;
import io.omerta.node.api.LedgerRequests;
import io.omerta.node.wallet.Amount;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The check of a soak on a real node and its disk, with faults that the test makes. */
@Timeout(300)
class SoakControlsIT {
    @Test
    void aPaymentThatIsMadeTwiceOrMissingFromTheDiskIsFound(@TempDir Path folder) throws Exception {
        Findings findings = new Findings();
        Order twice = new Order(0, 0, 1, 1_001);
        Order late = new Order(0, 0, 1, 1_002);
        try (SoakNodes nodes = new SoakNodes(folder, 2, 1, 1)) {
            nodes.start(node -> {});
            Payers payers = new Payers(nodes, new Patience(Duration.ofMinutes(2), Duration.ofMillis(50)), findings);
            assertTrue(payers.pay(twice));
            assertTrue(payers.pay(twice));
            Books early = Books.read(nodes.folder(0));
            judge(nodes, payers, findings).check(0, early, false);
            assertEquals(List.of(), findings.violations());

            // A retry that does not name the id.
            String payee = nodes.ids().get(1).toHex();
            assertTrue(nodes.ask(0, new LedgerRequests.Pay(payee, Amount.text(twice.micros()), null))
                    .isPresent());
            assertTrue(payers.pay(late));
            judge(nodes, payers, findings).check(0, Books.read(nodes.folder(0)), false);
            // A disk that has lost its last writes.
            judge(nodes, payers, findings).checkOwnPayments(0, early);
        }
        assertEquals(
                List.of(
                        "payment soak-1 of node-0 to node-1 is doubled: it has 2 statements in the history of node-0",
                        "payment soak-2 of node-0 to node-1 is lost: it was acknowledged, but is not on its payer's disk"),
                findings.violations());
    }

    private static SoakJudge judge(SoakNodes nodes, Payers payers, Findings findings) {
        return new SoakJudge(nodes.ids(), payers.asked(), payers.acknowledged(), Set.of(), Map.of(), findings);
    }
}
