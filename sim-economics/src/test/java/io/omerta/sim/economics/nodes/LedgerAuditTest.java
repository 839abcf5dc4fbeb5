package io.omerta.sim.economics.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.kernel.QueueKind;
import io.omerta.sim.random.RandomStreams;
import java.util.List;
import org.junit.jupiter.api.Test;

class LedgerAuditTest {
    private final V2Ledger ledger = new V2Ledger(
            new PrimitiveKernel(QueueKind.HEAP), new NodesStudy.Rules(false, 10, 14, false, 0, false, List.of()));
    private final Holder payer = ledger.open(Holder::new);
    private final Holder payee = ledger.open(Holder::new);

    @Test
    void overspendingPaysNothing() {
        ledger.create(payer, 100);

        assertThrows(Plugged.Refused.class, () -> ledger.give(payer, payee, 91));
        ledger.give(payer, payee, 90);

        assertEquals(90, payee.holdingMicros);
        assertTrue(ledger.audit().held());
    }

    @Test
    void theAuditFindsOneMicroCreditInTheWrongAccount() {
        ledger.create(payer, 100);
        ledger.books().correct(payer.id, -1);
        ledger.books().correct(payee.id, 1);

        assertFalse(ledger.audit().held());
    }

    @Test
    void theAuditOfV3FindsALockThatItsAccountDoesNotCover() {
        NodesStudy.Rules rules = new NodesStudy.Rules(true, 0, 14, false, 0, false, List.of());
        V3Ledger v3 =
                new V3Ledger(new PrimitiveKernel(QueueKind.HEAP), rules, 0, new RandomStreams(1).stream("witnesses"));
        Holder from = v3.open(Holder::new);
        Holder to = v3.open(Holder::new);
        v3.create(from, 20_000);
        v3.give(from, to, 9_000);
        assertTrue(v3.audit().held());

        MoneyLock uncovered = v3.draft(from, to, 9_001, 0, 0, List.of());
        v3.lock(from, uncovered, List.of());
        v3.close(from, to, uncovered, 9_001);

        assertFalse(v3.audit().held());
    }

    @Test
    void theAuditFindsAPaymentThatTheProtocolNeverConfirms() {
        MoneyLock uncovered = ledger.draft(payer, payee, 5, 0, 0, List.of());
        ledger.lock(payer, uncovered, List.of());
        ledger.close(payer, payee, uncovered, 5);

        assertFalse(ledger.audit().held());
    }
}
