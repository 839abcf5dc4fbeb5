package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.money.journal.CatchUpEntry;
import io.omerta.protocol.money.node.MoneyMesh.Node;
import java.util.List;
import org.junit.jupiter.api.Test;

/** In a returning node's ledger, a payee already has the money of a lock that its payer's balance does not cover yet. */
class UncoveredIncomeTest {
    private static final long CREDIT = 1_000_000;

    private final MoneyMesh mesh = MoneyMesh.ofLiveNodes(1, 5, 1, 1).listed();
    private final HonestPayments payments = new HonestPayments(mesh);
    private final Node node = mesh.nodes.get(4);

    @Test
    void thePayeeIsLoweredSoThatThePayerCanBeCorrected() {
        returnAfterThePayeeHasSpent(0);
        mesh.runMinutes(24 * 60);

        assertEquals(List.of(), payments.errors());
    }

    /** Emptying it would leave too little room for the payer. A negative balance would let a lying jury exceed the supply. */
    @Test
    void aPayeeThatHasSpentItKeepsTheRest() {
        returnAfterThePayeeHasSpent(4_500_000);
        mesh.runMinutes(24 * 60);

        assertEquals(payments.trueMicros(2), node.money.books().own().freeMicros(mesh.peer(2)));
    }

    private void returnAfterThePayeeHasSpent(long micros) {
        mesh.runMinutes(5);
        payments.pay(0, 1, 30 * CREDIT, 1);
        mesh.runMinutes(200);
        node.isAsleep = true;
        payments.pay(1, 2, 10 * CREDIT, 1);
        mesh.runMinutes(130);
        if (micros > 0) {
            payments.pay(2, 3, micros, 1);
        }
        mesh.runMinutes(130);
        node.isAsleep = false;
        mesh.runSeconds(1);
        long now = mesh.nowMillis / 1000;
        node.money.catchUp().replay(new CatchUpEntry.Corrected(now, mesh.peer(1), -25 * CREDIT));
        node.money.catchUp().replay(new CatchUpEntry.Corrected(now, mesh.peer(2), 10 * CREDIT));
    }
}
