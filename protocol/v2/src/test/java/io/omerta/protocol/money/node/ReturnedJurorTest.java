package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.money.node.MoneyMesh.Node;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member returns after the grace period and opens an account. Then an earlier lock of that account is closed. */
class ReturnedJurorTest {
    /** The delay decides whether the returned member or the payer is the first to compare balances. */
    @ParameterizedTest
    @ValueSource(ints = {200, 210, 220})
    void aJurorThatCannotConfirmAPaymentDoesNotUndoIt(int closedAfterMinutes) {
        MoneyMesh mesh = MoneyMesh.ofLiveNodes(6, 3, 2, 1).listed();
        HonestPayments payments = new HonestPayments(mesh);
        Node payer = mesh.nodes.get(0);
        Node away = mesh.nodes.get(1);
        mesh.runMinutes(5);
        mesh.nodes.forEach(node -> node.isAsleep = true);
        mesh.runMinutes(48 * 60);
        mesh.nodes.forEach(node -> node.isAsleep = node == away);
        payments.pay(0, 2, 1_000_000, 1);
        payments.pay(0, 2, 1_000_000, 1);
        mesh.runMinutes(60 * 60);
        HonestPayments.Payment open = payments.lock(0, 2, 7_000_000, 1);
        payments.pay(0, 2, 1_000_000, 1);
        // The payer watches the payee's account, as it does after any lock that expired unclosed.
        payer.money.catchUp().watchParties(open.lock());
        mesh.runMinutes(70);
        away.isAsleep = false;
        mesh.runMinutes(closedAfterMinutes);

        payments.close(open);
        mesh.runMinutes(8 * 60);

        assertEquals(List.of(), payments.errors());
    }
}
