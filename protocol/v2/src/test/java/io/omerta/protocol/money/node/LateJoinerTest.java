package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.ledger.Held;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member joins when the first locks of the network are no longer gossiped. */
class LateJoinerTest {
    private static final long CREDIT = 1_000_000;
    private static final int GRACE_DAYS = 3;

    private final MoneyMesh mesh = MoneyMesh.ofLiveNodes(5, 4, 1, GRACE_DAYS);
    private final HonestPayments payments = new HonestPayments(mesh);
    private final MoneyMesh.Node founder = mesh.nodes.get(0);
    private final MoneyMesh.Node newcomer = mesh.nodes.get(3);

    LateJoinerTest() {
        newcomer.isAsleep = true;
        mesh.runMinutes(5);
        payments.pay(0, 1, 20 * CREDIT, 0);
    }

    private void joinAfterHours(int hours, int minutes) {
        mesh.runMinutes(60L * hours);
        newcomer.isAsleep = false;
        mesh.runMinutes(minutes);
    }

    private static Set<Object> gossiped(MoneyMesh.Node node) {
        Set<Object> marks = new TreeSet<>();
        for (Held held : node.money.ledger().held().all()) {
            held.gossipedMark().ifPresent(marks::add);
        }
        return marks;
    }

    private void assertGossipsTheSame() {
        assertEquals(gossiped(founder), gossiped(newcomer));
        assertEquals(0, newcomer.money.waiting());
    }

    @Test
    void theNewcomerReportsNoBalanceThatAClaimOnAnAncestorIsAboutToChange() {
        HonestPayments.Payment open = payments.lock(0, 2, CREDIT, GRACE_DAYS);
        payments.pay(0, 1, CREDIT, GRACE_DAYS);
        joinAfterHours(30, 200);
        assertEquals(2, reportedOf(0, 2));

        payments.close(open);
        mesh.runMinutes(30);
        assertEquals(0, reportedOf(0, 2));
        newcomer.restartFromCheckpoint();
        mesh.runMinutes(90);
        assertEquals(0, reportedOf(0, 2));
        assertEquals(List.of(), payments.errors());

        mesh.runMinutes(30);
        assertEquals(2, reportedOf(0, 2));
    }

    private int reportedOf(int payer, int provider) {
        return newcomer.money
                .natives()
                .ownBalances(ValueList.of(List.of(mesh.peer(payer), mesh.peer(provider))))
                .size();
    }

    /** Without grace, the lock in the middle has expired, and must be asked for as a link to the earlier ones. */
    @ParameterizedTest
    @ValueSource(ints = {0, GRACE_DAYS})
    void ancestorsAreHeldThroughRestartsUntilTheyExpire(int middleGraceDays) {
        for (int i = 0; i < 9; i++) {
            payments.pay(0, 2, CREDIT, i == 4 ? middleGraceDays : GRACE_DAYS);
        }
        joinAfterHours(30, 90);
        assertGossipsTheSame();
        newcomer.start();
        newcomer.money.tick(mesh.nowMillis);
        assertGossipsTheSame();
        newcomer.restartFromCheckpoint();
        newcomer.money.tick(mesh.nowMillis);
        assertGossipsTheSame();
        assertEquals(List.of(), payments.errors());

        mesh.runMinutes(72 * 60);
        assertEquals(1, newcomer.money.heldLocks());
        assertEquals(List.of(), payments.errors());
    }

    @Test
    void aLateClosingOfAnAncestorReachesBothBalances() {
        HonestPayments.Payment open = payments.lock(0, 2, 5 * CREDIT, GRACE_DAYS);
        payments.pay(0, 1, CREDIT, GRACE_DAYS);
        joinAfterHours(30, 30 * 60);
        newcomer.restartFromCheckpoint();
        payments.close(open);
        mesh.runMinutes(120);
        assertEquals(List.of(), payments.errors());
        assertGossipsTheSame();
    }

    @Test
    void aFounderThatNeverPaysAgainDoesNotKeepItsGrant() {
        mesh.runMinutes(30 * 60);
        payments.pay(1, 2, 5 * CREDIT, GRACE_DAYS);
        joinAfterHours(2, 0);
        for (int minute = 0; minute < 120; minute++) {
            mesh.runMinutes(1);
            assertTrue(payments.totalMicros(newcomer) <= MoneyMesh.FUNDS, "minute " + minute);
        }
        assertEquals(List.of(), payments.errors());
    }

    @Test
    void theInviterAloneTellsBalancesOnceTheFounderHasDeparted() {
        mesh.runMinutes(70);
        payments.pay(1, 2, CREDIT, 0);
        mesh.runMinutes(70);
        founder.isAsleep = true;
        newcomer.inviter = 1;
        newcomer.journal.clear();
        newcomer.start();
        joinAfterHours(30, 3 * 60);
        assertEquals(List.of(), payments.errors());
    }

    @Test
    void aLockWithoutGraceThatIsClosedDuringAnAbsenceDoesNotReturnToItsOwner() {
        joinAfterHours(0, 180);
        HonestPayments.Payment open = payments.lock(0, 2, 5 * CREDIT, 0);
        newcomer.isAsleep = true;
        payments.close(open);
        joinAfterHours(40, 180);
        assertEquals(List.of(), payments.errors());
    }
}
