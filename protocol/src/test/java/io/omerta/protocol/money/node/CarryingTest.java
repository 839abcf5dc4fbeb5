package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.omerta.protocol.money.CarriedBalances;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CarryingTest {

    private final MoneyMesh mesh = new MoneyMesh(7, 7);
    private final MoneyMesh.Node node = mesh.nodes.get(3);

    private void list(long inSeconds, long spent, long earned) {
        mesh.carried = new CarriedBalances(
                mesh.nowMillis / 1000 + inSeconds, new TreeMap<>(Map.of(mesh.peer(0), -spent, mesh.peer(1), earned)));
        node.start();
    }

    private void assertKept(int account, long micros) {
        for (int life = 0; life < 3; life++) {
            assertEquals(micros, node.money.books().own().freeMicros(mesh.peer(account)), "life " + life);
            if (life == 1) {
                node.journal = new ArrayList<>(node.money.checkpoint());
            }
            node.start();
        }
    }

    @Test
    void aListCountsOnceFromItsTimeAndALaterOneReplacesIt() {
        list(600, 50, 40);
        assertKept(1, 0);
        mesh.runMinutes(11);
        assertKept(1, 40);
        list(0, 80, 60);
        assertKept(1, 60);
        assertKept(0, MoneyMesh.FUNDS - 80);
    }

    @Test
    void whoHasSpentItsGrantInBothVersionsIsInDebtAndItsSellerStaysPaid() {
        MoneyMesh.Node owner = mesh.nodes.get(0);
        long all = MoneyMesh.FUNDS - mesh.terms.stampMicros();
        Struct lock = owner.lock(null, 2, all);
        owner.hear(lock);
        owner.hear(owner.writer().receipt(mesh.id(lock), all));
        mesh.runMinutes(70);
        list(0, 50, 40);
        assertKept(0, -50);
        assertKept(2, all);
    }

    @Test
    void aListNeitherMakesMoneyNorTakesMoreThanWasGranted() {
        assertThrows(IllegalArgumentException.class, () -> list(0, 50, 51));
        assertThrows(IllegalArgumentException.class, () -> list(0, -Long.MAX_VALUE, Long.MAX_VALUE));
        list(600, MoneyMesh.FUNDS + 1, 0);
        assertThrows(IllegalArgumentException.class, () -> mesh.carried.requireCoveredBy(mesh.terms));
    }
}
