package io.omerta.sim.economics.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.kernel.QueueKind;
import io.omerta.sim.random.RandomStreams;
import java.util.List;
import org.junit.jupiter.api.Test;

class LedgerAuditTest {
    private static final long FEE = LedgerTerms.STANDARD.feeMicros();

    private final Ledger ledger = new Ledger(
            new PrimitiveKernel(QueueKind.HEAP),
            new NodesStudy.Rules(RuleSet.STANDARD, false, List.of()),
            0,
            new RandomStreams(1).stream("witnesses"),
            null);
    private final Holder payer = ledger.open(Holder::new);
    private final Holder payee = ledger.open(Holder::new);

    @Test
    void overspendingPaysNothing() {
        ledger.create(payer, 20 * FEE);
        long most = ledger.spendableMicros(payer);

        assertThrows(Plugged.Refused.class, () -> ledger.give(payer, payee, most + 1));
        ledger.give(payer, payee, most);

        assertTrue(most > 0);
        assertEquals(most, payee.holdingMicros);
        assertTrue(ledger.audit().held());
    }

    @Test
    void theAuditFindsOneMicroCreditInTheWrongAccount() {
        ledger.create(payer, 90 + FEE);
        payer.holdingMicros--;
        payee.holdingMicros++;

        assertFalse(ledger.audit().held());
    }

    @Test
    void theAuditFindsALockThatItsAccountDoesNotCover() {
        ledger.create(payer, 4 + FEE);
        MoneyLock uncovered = ledger.draft(payer, payee, 5, 0, 0);
        ledger.lock(payer, uncovered);
        ledger.close(payer, payee, uncovered, 5);

        assertFalse(ledger.audit().held());
    }
}
