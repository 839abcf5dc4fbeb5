package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.node.MoneyMesh.Node;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever an owner does with locks that it dates back, what is firm with one peer counts with all. */
class OldLocksTest {
    private static final long AMOUNT = 10_000_000;
    private static final long HOUR = MoneyTerms.HOUR;

    /** From the start of a lock of an hour until it is no longer passed on. */
    private static final long KEPT = 28 * HOUR;

    /** From its start until nobody takes it any more. */
    private static final long TAKEN = 14 * 24 * HOUR + 3 * HOUR;

    private final MoneyMesh mesh = new MoneyMesh(7, 10);
    private final Node owner = mesh.nodes.get(0);
    private final Node provider = mesh.nodes.get(5);
    private final List<Node> others =
            mesh.nodes.stream().filter(node -> node != provider).toList();

    @BeforeEach
    void letEverybodyWakeUp() {
        mesh.runMinutes(70);
    }

    private Struct old(long ageSeconds, long amount) {
        long start = mesh.nowMillis / 1000 - ageSeconds;
        return owner.writer()
                .signed(
                        owner.writer()
                                .lock(
                                        null,
                                        mesh.peer(1),
                                        amount,
                                        1,
                                        start,
                                        start + HOUR,
                                        List.of(),
                                        0,
                                        List.of(),
                                        MoneyMesh.OFFER),
                        List.of());
    }

    /** As in a request for an offer. What it tells its neighbours of that comes a second later by their clocks. */
    private void showInALine(List<Node> nodes, Struct... locks) {
        for (Node node : nodes) {
            node.money.advance(mesh.nowMillis);
            node.money.natives().hearLine(ValueList.of(locks));
            mesh.after(1_000, node::announceSoon);
        }
    }

    private void assertFirmOnlyIfItCountsWithAll(Hash lock) {
        mesh.runMinutes(150);
        if (provider.money.books().firm().counts(lock)) {
            others.forEach(node -> assertTrue(node.money.books().own().counts(lock), "peer " + node.place));
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {KEPT, KEPT + HOUR, TAKEN, 10 * TAKEN})
    void noLockIsFirmThatFollowsAnOldOneThatOnlyItsProviderWasShown(long ageSeconds) {
        Struct old = old(ageSeconds, 0);
        showInALine(List.of(provider), old);
        mesh.runMinutes(5);
        Struct lock = owner.lock(mesh.id(old), 5, AMOUNT);
        provider.hear(lock);

        mesh.runMinutes(150);
        assertFalse(provider.money.books().firm().counts(mesh.id(lock)));
    }

    @ParameterizedTest
    @CsvSource({KEPT + ", 1", KEPT + ", 2", KEPT + HOUR + ", 1", TAKEN + ", 1", TAKEN + ", 2", 10 * TAKEN + ", 1"})
    void oldRivalsMayBeShownToAllButTheProvider(long ageSeconds, int rivals) {
        Struct[] old = new Struct[rivals];
        for (int i = 0; i < rivals; i++) {
            old[i] = old(ageSeconds, i);
        }
        provider.isAsleep = true;
        showInALine(others, old);
        mesh.runMinutes(2);
        provider.isAsleep = false;
        mesh.runMinutes(1);
        Struct lock = owner.lock(null, 5, AMOUNT);
        provider.hear(lock);

        assertFirmOnlyIfItCountsWithAll(mesh.id(lock));
    }

    @Test
    void aLockThatNobodyHasHeardInTimeDoesNotEndItsAccount() {
        Node sleeper = mesh.nodes.get(8);
        sleeper.isAsleep = true;
        Struct old = old(2 * KEPT, 1);
        showInALine(List.of(provider), old);
        Struct lock = owner.lock(mesh.id(old), 5, AMOUNT);
        provider.hear(lock);
        mesh.runMinutes(8 * 60);
        sleeper.isAsleep = false;
        mesh.runMinutes(90);

        mesh.nodes.forEach(node -> assertTrue(node.money.books().own().counts(mesh.id(lock)), "peer " + node.place));
    }

    /** Else its owner could go on from it with all but the provider, and they would forget it in time. */
    @Test
    void aLockThatTheProviderHasJustMissedCountsWithNobodyAlsoAfterARestart() {
        Struct old = old(TAKEN, 0);
        provider.isAsleep = true;
        showInALine(others, old);
        mesh.runMinutes(2);
        provider.isAsleep = false;
        Node restarted = mesh.nodes.get(3);
        restarted.journal = new ArrayList<>(restarted.money.checkpoint());
        restarted.start();
        mesh.runMinutes(150);

        assertFalse(provider.money.books().isKnown(mesh.id(old)));
        for (Node node : others) {
            assertTrue(node.money.books().isKnown(mesh.id(old)), "peer " + node.place);
            assertEquals(node == owner, node.money.books().own().counts(mesh.id(old)), "peer " + node.place);
        }
    }

    @Test
    void locksSoOldThatTheyNeedNoStampFillNobodysBooks() {
        showInALine(List.of(provider), old(10 * TAKEN, 0));
        assertEquals(0, provider.money.heldLocks());
    }

    @Test
    void aLineMayBeginWithLocksThatAreForgottenHere() {
        Struct[] line = new Struct[3];
        for (int i = 0; i < line.length; i++) {
            line[i] = owner.lock(i == 0 ? null : mesh.id(line[i - 1]), 5, AMOUNT);
            owner.hear(line[i]);
        }
        mesh.runMinutes(30 * 60);
        assertFalse(provider.money.books().isKnown(mesh.id(line[1])));

        assertTrue(provider.money.natives().hearLine(ValueList.of(line)));
        assertEquals(0, provider.money.waiting());
    }
}
