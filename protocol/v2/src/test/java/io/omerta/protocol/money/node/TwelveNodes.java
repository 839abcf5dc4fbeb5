package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.node.MoneyMesh.Node;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;

/** Twelve nodes that are online when a test begins. */
abstract class TwelveNodes {
    static final int SIZE = 12;
    static final long AMOUNT = 10_000_000;

    final MoneyMesh mesh = new MoneyMesh(7, SIZE);
    final Node owner = mesh.nodes.get(0);
    final Node provider = mesh.nodes.get(5);

    @BeforeEach
    void letEverybodyWakeUp() {
        mesh.runMinutes(5);
        mesh.nodes.forEach(node -> assertTrue(node.money.isAwake(), "peer " + node.place + " is not awake"));
    }

    Struct appointing(@Nullable Hash before, long amount, long aloneSeconds) {
        long now = mesh.nowMillis / 1000;
        List<PeerId> five = IntStream.rangeClosed(1, 5).mapToObj(mesh::peer).toList();
        return owner.writer()
                .lock(
                        before,
                        mesh.peer(7),
                        amount,
                        1,
                        now,
                        now + 3_600,
                        five,
                        now + aloneSeconds,
                        List.of(),
                        MoneyMesh.OFFER);
    }

    static Books books(Node node) {
        return node.money.books();
    }
}
