package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.StatementRefusal;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.ledger.Outcome;
import io.omerta.protocol.money.node.MoneyMesh.Node;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Absences and restarts delay confirmations, and undo none. */
class SleepAndReplayTest extends TwelveNodes {
    @Test
    void whoWasAsleepHearsWhatItMissedAndItsHourBeginsThen() {
        Node sleeper = mesh.nodes.get(8);
        sleeper.asks = false;
        sleeper.isAsleep = true;
        mesh.runMinutes(10);
        Struct lock = owner.lock(null, 5, AMOUNT);
        Hash id = mesh.id(lock);
        owner.hear(lock);
        mesh.runMinutes(120);
        sleeper.isAsleep = false;
        mesh.runMinutes(10);
        assertTrue(books(sleeper).isKnown(id));
        mesh.runMinutes(40);
        assertFalse(books(sleeper).isQuiet(id));
        mesh.runMinutes(20);
        assertTrue(books(sleeper).isQuiet(id));
    }

    @Test
    void theHourOfALockDoesNotPassInSleep() {
        Node sleeper = mesh.nodes.get(8);
        sleeper.asks = false;
        Struct lock = owner.lock(null, 5, AMOUNT);
        Hash id = mesh.id(lock);
        owner.hear(lock);
        mesh.runMinutes(20);
        assertTrue(books(sleeper).isKnown(id));
        sleeper.isAsleep = true;
        mesh.runMinutes(180);
        sleeper.isAsleep = false;
        mesh.runMinutes(45);
        assertTrue(sleeper.money.isAwake());
        assertFalse(books(sleeper).isQuiet(id));
        mesh.runMinutes(20);
        assertTrue(books(sleeper).isQuiet(id));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whoWasAsleepCatchesUpWithHundredsOfLocksInMinutes(boolean arePaid) {
        Node sleeper = mesh.nodes.get(8);
        sleeper.isAsleep = true;
        Hash last = null;
        for (int i = 0; i < 600; i++) {
            Struct lock = owner.lock(last, 5, 1);
            last = mesh.id(lock);
            assertEquals(Outcome.NEW, owner.hear(lock));
            if (arePaid) {
                assertEquals(Outcome.NEW, owner.hear(owner.writer().receipt(last, 1)));
            }
        }
        mesh.runMinutes(10);
        assertEquals(0, sleeper.money.heldLocks());
        sleeper.isAsleep = false;
        mesh.runMinutes(3);
        mesh.nodes.forEach(node -> assertEquals(600, node.money.heldLocks(), "peer " + node.place));
        assertEquals(List.of(), sleeper.refusals);
    }

    @Test
    void aRestartFromTheJournalOrFromItsCheckpointChangesNothing() {
        Struct lock = owner.lock(null, 5, AMOUNT);
        Hash id = mesh.id(lock);
        owner.hear(lock);
        mesh.runMinutes(2);
        provider.hear(owner.writer().receipt(id, AMOUNT / 2));
        mesh.runMinutes(200);
        Node[] both = {mesh.nodes.get(6), mesh.nodes.get(5)};
        both[1].journal = new ArrayList<>(both[1].money.checkpoint());
        assertTrue(both[1].journal.size() < both[0].journal.size());
        for (Node node : both) {
            Books before = books(node);
            long free = before.own().freeMicros(mesh.peer(5));
            long believed = node.money.belief().believedMicros(mesh.peer(0), mesh.nowMillis / 1000);
            node.start();
            assertEquals(AMOUNT / 2, free);
            assertEquals(free, books(node).own().freeMicros(mesh.peer(5)));
            assertEquals(free, books(node).firm().freeMicros(mesh.peer(5)));
            assertEquals(
                    before.own().freeMicros(mesh.peer(0)), books(node).own().freeMicros(mesh.peer(0)));
            assertEquals(before.isBacked(id), books(node).isBacked(id));
            assertEquals(believed, node.money.belief().believedMicros(mesh.peer(0), mesh.nowMillis / 1000));
        }
    }

    @Test
    void whatBeganToCountJustBeforeANapStillCountsAfterARestart() {
        provider.asks = false;
        Struct lock = owner.lock(null, 5, AMOUNT);
        provider.hear(lock);
        provider.hear(owner.writer().receipt(mesh.id(lock), AMOUNT));
        mesh.runMinutes(59);
        provider.isAsleep = true;
        mesh.runMinutes(2);
        provider.money.advance(mesh.nowMillis);
        assertEquals(AMOUNT, books(provider).own().freeMicros(mesh.peer(5)));
        mesh.runMinutes(300);
        provider.isAsleep = false;
        mesh.runMinutes(200);
        provider.start();
        assertEquals(AMOUNT, books(provider).own().freeMicros(mesh.peer(5)), "from the journal");
        provider.journal = new ArrayList<>(provider.money.checkpoint());
        provider.start();
        assertEquals(AMOUNT, books(provider).own().freeMicros(mesh.peer(5)), "from its checkpoint");
    }

    @Test
    void damagedEntriesAreCountedAndPassedOver() {
        owner.hear(owner.lock(null, 5, AMOUNT));
        mesh.runMinutes(65);
        Node node = mesh.nodes.get(2);
        node.journal.add(3, new byte[] {1, 2, 3});
        node.start();
        assertEquals(List.of(StatementRefusal.MALFORMED), node.refusals);
        assertEquals(1, node.money.heldLocks());
    }
}
