package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.gossip.Mark;
import io.omerta.protocol.money.Anchors;
import io.omerta.protocol.money.gossip.StatementMessage;
import io.omerta.protocol.money.ledger.Outcome;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Money rests on news that takes less than half an hour. Names without money or belief must not be able to hold it back. */
class DelayedNewsTest {
    private static final int PEERS = 40;

    /** Nine of ten neighbours are free names, with whom a comparison brings nothing. */
    private static final int FREE_NAMES = 54;

    private static PeerId freeName(int number) {
        return PeerId.of(Hash.ofWords(0, 0, 1, number).toByteArray());
    }

    private static MoneyMesh amongFreeNames(long seed, int peers) {
        MoneyMesh mesh = new MoneyMesh(seed, peers);
        for (MoneyMesh.Node node : mesh.nodes) {
            for (int name = 0; name < FREE_NAMES; name++) {
                node.join(freeName(name));
            }
        }
        return mesh;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void aLockReachesEverybodyThoughANameAnnouncesItFirstAndNeverSendsIt(long seed) {
        MoneyMesh mesh = amongFreeNames(seed, PEERS);
        Struct lock = mesh.nodes.get(0).lock(null, 1, 1_000_000);
        Hash id = mesh.id(lock);
        announceAgainAndAgain(mesh, Mark.of(id));
        mesh.nodes.get(0).hear(lock);

        mesh.runMinutes(5);

        assertEquals(
                PEERS,
                mesh.nodes.stream()
                        .filter(node -> node.money.books().isKnown(id))
                        .count());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void whoWakesHearsWhatItMissedThoughThousandsOfLocksWithoutMoneyWait(long seed) {
        MoneyMesh mesh = amongFreeNames(seed, 7);
        MoneyMesh.Node sleeper = mesh.nodes.get(6);
        sleeper.isAsleep = true;
        Struct lock = mesh.nodes.get(0).lock(null, 1, 1_000_000);
        mesh.nodes.get(0).hear(lock);
        mesh.runMinutes(10);
        for (int amount = 1; amount <= 4_096; amount++) {
            assertEquals(Outcome.WAITS, sleeper.hear(mesh.nodes.get(2).lock(null, 1, amount)));
        }

        sleeper.isAsleep = false;
        mesh.runMinutes(2);

        assertTrue(sleeper.money.books().isKnown(mesh.id(lock)));
    }

    @Test
    void aGreatPartnerWeighsNoMoreThanAnInviter() {
        MoneyMesh mesh = new MoneyMesh(1, 7);
        MoneyNode node = mesh.nodes.get(0).money;
        node.belief().deal(mesh.peer(1), 1_000_000_000, node.nowSeconds());
        node.belief().deal(freeName(0), 1, node.nowSeconds());
        assertEquals(Anchors.INTRODUCED_MICROS, node.weightMicros(mesh.peer(1)));
        assertEquals(1, node.weightMicros(freeName(0)));
    }

    private static void announceAgainAndAgain(MoneyMesh mesh, Mark mark) {
        byte[] news = StatementMessage.CODEC.encode(
                new StatementMessage(mesh.nowMillis, List.of(mark), List.of(), List.of(), List.of(), List.of()));
        mesh.nodes.forEach(node -> node.receive(freeName(0), news));
        mesh.after(100, () -> announceAgainAndAgain(mesh, mark));
    }
}
