package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.omerta.protocol.money.CarriedBalances;
import io.omerta.protocol.money.ledger.Outcome;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CarryingTest {

    private static final long CREDIT = 1_000_000;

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

    private Hash pay(int from, @Nullable Hash before, int to, long micros) {
        MoneyMesh.Node payer = mesh.nodes.get(from);
        Struct lock = payer.lock(before, to, micros);
        assertEquals(Outcome.NEW, payer.hear(lock));
        payer.hear(payer.writer().receipt(mesh.id(lock), micros));
        return mesh.id(lock);
    }

    @Test
    void aCircleOfPaymentsStaysWhenAListTakesTheMoneyThatBeganIt() {
        mesh.runMinutes(5);
        Hash first = pay(0, null, 2, 90 * CREDIT);
        mesh.runMinutes(70);
        pay(2, null, 0, 80 * CREDIT);
        mesh.runMinutes(130);
        Hash uncovered = pay(0, first, 4, 45 * CREDIT);
        mesh.runMinutes(10);
        list(0, 50 * CREDIT, 50 * CREDIT);
        mesh.runMinutes(130);
        long stamp = mesh.terms.stampMicros();
        assertKept(2, 10 * CREDIT - stamp);
        assertKept(0, 40 * CREDIT - stamp);
        assertEquals(10 * CREDIT - stamp, node.money.books().firm().freeMicros(mesh.peer(2)));
        assertFalse(node.money.books().own().counts(uncovered), "the list came before its hour was over");
    }

    @Test
    void aListNeitherMakesMoneyNorTakesMoreThanWasGranted() {
        assertThrows(IllegalArgumentException.class, () -> list(0, 50, 51));
        assertThrows(IllegalArgumentException.class, () -> list(0, -Long.MAX_VALUE, Long.MAX_VALUE));
        list(600, MoneyMesh.FUNDS + 1, 0);
        assertThrows(IllegalArgumentException.class, () -> mesh.carried.requireCoveredBy(mesh.terms));
    }
}
