package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.money.node.MoneyMesh.Node;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All members are offline at the deadline of an unclosed lock. Each releases the remainder an hour after its own return. */
class LateRemainderTest {
    @ParameterizedTest
    @CsvSource({"0, 10", "0, 30", "0, 55", "1, 10", "1, 30", "1, 55"})
    void jurorsThatReturnLaterDoNotTakeItAway(int graceDays, int minutesLater) {
        MoneyMesh mesh = MoneyMesh.ofLiveNodes(1, 4, 1, graceDays).listed();
        HonestPayments payments = new HonestPayments(mesh);
        mesh.runMinutes(5);
        payments.pay(0, 2, 25_000_000, graceDays);
        payments.pay(0, 3, 20_000_000, graceDays);
        mesh.runMinutes(200);
        payments.abandon(payments.lock(2, 1, 10_000_000, graceDays));
        mesh.runMinutes(80);
        mesh.nodes.forEach(node -> node.isAsleep = true);
        mesh.runMinutes(60 * (20 + 24L * graceDays));

        List<Node> early = mesh.nodes.subList(0, 2);
        early.forEach(node -> node.isAsleep = false);
        mesh.runMinutes(minutesLater);
        mesh.nodes.forEach(node -> node.isAsleep = false);
        mesh.runMinutes(70 - minutesLater);

        for (int minute = 0; minute < 300; minute++) {
            mesh.runMinutes(1);
            for (Node node : early) {
                assertEquals(payments.trueMicros(2), node.money.books().own().freeMicros(mesh.peer(2)), node.name);
            }
        }
        assertEquals(List.of(), payments.errors());
    }
}
