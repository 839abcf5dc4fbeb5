package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.gossip.Mark;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whoever knows the mark of a statement can announce it first, and never send it. News must not take half an hour because of that. */
class EmptyAnnouncementsTest {
    private static final int PEERS = 40;

    /** Nine of ten neighbours are free names, with whom a comparison brings nothing. */
    private static final int FREE_NAMES = 54;

    private static PeerId freeName(int number) {
        return PeerId.of(Hash.ofWords(0, 0, 1, number).toByteArray());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void aLockReachesEverybodyWithinMinutes(long seed) {
        MoneyMesh mesh = new MoneyMesh(seed, PEERS);
        for (MoneyMesh.Node node : mesh.nodes) {
            for (int name = 0; name < FREE_NAMES; name++) {
                node.money.join(freeName(name), mesh.nowMillis);
            }
        }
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

    private static void announceAgainAndAgain(MoneyMesh mesh, Mark mark) {
        byte[] news = StatementMessage.CODEC.encode(
                new StatementMessage(mesh.nowMillis, List.of(mark), List.of(), List.of(), List.of(), List.of()));
        mesh.nodes.forEach(node -> node.receive(freeName(0), news));
        mesh.after(100, () -> announceAgainAndAgain(mesh, mark));
    }
}
