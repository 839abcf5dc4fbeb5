package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.StatementRefusal;
import io.omerta.protocol.money.ledger.Outcome;
import io.omerta.protocol.money.node.MoneyMesh.Node;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Statements reach everybody, each is verified once, and what is wrong changes nothing. */
class MoneyNodeTest extends TwelveNodes {
    @Test
    void everybodyCountsAPaymentAnHourAfterItWasHeard() {
        Struct lock = owner.lock(null, 5, AMOUNT);
        Hash id = mesh.id(lock);
        assertEquals(Outcome.NEW, owner.hear(lock));
        mesh.runMinutes(1);
        Struct receipt = owner.writer().receipt(id, 4_000_000);
        assertEquals(Outcome.NEW, provider.hear(receipt));
        assertEquals(Outcome.NEW, provider.hear(provider.writer().closing(id, 4_000_000, receipt)));
        mesh.runMinutes(50);
        mesh.nodes.forEach(node -> assertFalse(books(node).own().counts(id), "too early at " + node.place));
        mesh.runMinutes(13);
        for (Node node : mesh.nodes) {
            assertTrue(books(node).own().counts(id), "at " + node.place);
            assertEquals(4_000_000, books(node).own().freeMicros(mesh.peer(5)), "at " + node.place);
            assertEquals(95_990_000, books(node).own().freeMicros(mesh.peer(0)), "at " + node.place);
            assertEquals(List.of(), node.refusals);
        }
    }

    @Test
    void eachSignatureIsVerifiedOnceByEachPeer() {
        long before = mesh.verifications;
        owner.hear(owner.lock(null, 5, AMOUNT));
        mesh.runMinutes(30);
        assertEquals(SIZE, mesh.verifications - before);
    }

    @Test
    void locksWithoutMoneyAreCarriedByNobody() {
        Node poor = mesh.nodes.get(3);
        for (int i = 0; i < 50; i++) {
            Struct lock = mesh.nodes.get(3).lock(null, 5, 1 + i);
            assertEquals(Outcome.WAITS, poor.hear(lock));
        }
        mesh.runMinutes(5);
        assertEquals(0, poor.money.heldLocks());
        mesh.nodes.stream()
                .filter(node -> node != poor)
                .forEach(node -> assertEquals(0, node.money.waiting(), "peer " + node.place));
    }

    @Test
    void aLockWaitsForTheMoneyBehindItAndIsHeardThen() {
        Struct first = owner.lock(null, 5, AMOUNT);
        owner.hear(first);
        mesh.runMinutes(1);
        Hash id = mesh.id(first);
        Struct receipt = owner.writer().receipt(id, AMOUNT);
        provider.hear(provider.writer().closing(id, AMOUNT, receipt));
        Struct next = provider.lock(null, 7, AMOUNT / 2);
        assertEquals(Outcome.WAITS, provider.hear(next));
        mesh.runMinutes(64);
        for (Node node : mesh.nodes) {
            assertTrue(books(node).isKnown(mesh.id(next)), "peer " + node.place);
            assertFalse(books(node).isQuiet(mesh.id(next)), "its hour has just begun at peer " + node.place);
        }
    }

    @Test
    void whatIsWrongIsRefusedAndCountedAndChangesNothing() {
        Struct lock = owner.lock(null, 5, AMOUNT);
        Hash id = mesh.id(lock);
        owner.hear(lock);
        mesh.runMinutes(1);
        Node other = mesh.nodes.get(4);
        // Signed by a stranger; above what a lock may be; of a time that no clock reaches; over longer than a session.
        other.hear(other.writer().receipt(id, 5));
        other.hear(other.writer().signed((Struct) owner.lock(id, 5, 1).get(0), List.of()));
        long now = mesh.nowMillis / 1000;
        for (long[] times : new long[][] {{now, now + 90_000}, {now + 10, now}, {1L << 45, (1L << 45) + 60}}) {
            other.hear(other.writer()
                    .signed(
                            other.writer()
                                    .lock(
                                            null,
                                            mesh.peer(5),
                                            1,
                                            1,
                                            times[0],
                                            times[1],
                                            List.of(),
                                            0,
                                            List.of(),
                                            MoneyMesh.OFFER),
                            List.of()));
        }
        other.hear(other.lock(null, 5, Long.MAX_VALUE));
        assertEquals(
                List.of(
                        StatementRefusal.FALSE,
                        StatementRefusal.FALSE,
                        StatementRefusal.OUT_OF_RANGE,
                        StatementRefusal.OUT_OF_RANGE,
                        StatementRefusal.OUT_OF_RANGE,
                        StatementRefusal.OUT_OF_RANGE),
                other.refusals);
        assertEquals(1, other.money.heldLocks());
        assertEquals(0, other.money.waiting());
        // A receipt above the lock is worth the lock, and no more.
        other.hear(owner.writer().receipt(id, Long.MAX_VALUE));
        mesh.runMinutes(61);
        assertEquals(AMOUNT, books(other).own().paidMicros(id));
    }

    @Test
    void aLockAfterThatOfAnotherAccountIsRefusedAndWitnessedByNobody() {
        Struct first = owner.lock(null, 5, AMOUNT);
        owner.hear(first);
        mesh.runMinutes(2);
        Struct stranger = mesh.nodes.get(3).lock(mesh.id(first), 5, 0);
        assertEquals(Outcome.REFUSED, provider.hear(stranger));
        assertEquals(1, provider.money.heldLocks());
        assertFalse(books(provider).hasRival(mesh.id(first)));
    }

    @Test
    void aThousandReceiptsTakeSixtyFivePlaces() {
        Struct lock = owner.lock(null, 5, AMOUNT);
        Hash id = mesh.id(lock);
        owner.hear(lock);
        mesh.runMinutes(1);
        for (int i = 0; i <= 1_000; i++) {
            provider.hear(owner.writer().receipt(id, AMOUNT / 1_000 * i));
        }
        mesh.runMinutes(5);
        mesh.nodes.forEach(node -> assertEquals(
                65,
                Objects.requireNonNull(node.money.ledger().held(id)).claims().size(),
                "peer " + node.place));
    }
}
