package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.node.MoneyMesh.Node;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Members that are offline at the deadline of an unclosed lock release its remainder an hour after their own return. */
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

    /** The lock has expired, so the jurors can report only the balance. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aNodeThatReturnsLaterDoesNotAddItTwice(int graceDays) {
        MoneyMesh mesh = MoneyMesh.ofLiveNodes(1, 4, 4, graceDays).listed();
        HonestPayments payments = new HonestPayments(mesh);
        Node node = mesh.nodes.get(3);
        mesh.runMinutes(5);
        payments.abandon(payments.lock(0, 1, 2_000, graceDays));
        mesh.runMinutes(80);
        node.isAsleep = true;
        mesh.runMinutes(60 * (40 + 24L * graceDays));

        node.isAsleep = false;

        for (int minute = 0; minute < 300; minute++) {
            mesh.runMinutes(1);
            long excess = node.money.books().own().freeMicros(mesh.peer(0)) - payments.trueMicros(0);
            assertTrue(excess <= 0, "an excess of " + excess + " in minute " + minute);
            assertTrue(excess == 0 || minute < 20, "a laptop that is online for 20 minutes never gets it");
        }
        assertEquals(List.of(), payments.errors());
    }
}
