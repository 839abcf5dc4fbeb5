package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.money.ledger.Outcome;
import io.omerta.protocol.money.node.MoneyMesh.Node;
import io.omerta.protocol.money.statement.StatementStorage;
import io.omerta.protocol.wire.Struct;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Nodes that share a table of statements do less work and behave the same. */
class SharedStatementsTest {
    private static MoneyMesh afterPayments(StatementStorage storage) {
        MoneyMesh mesh = new MoneyMesh(3, 12);
        mesh.storage = storage;
        mesh.withGrace(14).runMinutes(5);
        HonestPayments payments = new HonestPayments(mesh);
        IntStream.rangeClosed(1, 4).forEach(provider -> payments.pay(0, provider, 1_000_000, 14));
        mesh.runMinutes(70);
        assertEquals(List.of(), payments.errors());
        return mesh;
    }

    @Test
    void eachSignatureIsVerifiedOnceAndJournalsAreTheSame() {
        MoneyMesh apart = afterPayments(StatementStorage.HEAP);
        MoneyMesh shared = afterPayments(StatementStorage.shared());
        assertEquals(apart.verifications, shared.nodes.size() * shared.verifications);
        assertEquals(apart.bytes, shared.bytes);
        for (Node node : shared.nodes) {
            assertArrayEquals(apart.nodes.get(node.place).journal.toArray(), node.journal.toArray());
        }
    }

    @Test
    void aForgeryNeitherSpoilsNorInheritsTheVerdictOnTheOriginal() {
        MoneyMesh mesh = MoneyMesh.ofOverlay(1, Overlays.line(4, 2));
        Struct genuine = mesh.nodes.get(0).lock(null, 1, 1_000_000);
        Struct forged = mesh.nodes.get(1).writer().signed((Struct) genuine.get(0), List.of());
        assertEquals(Outcome.REFUSED, mesh.nodes.get(2).hear(forged));
        assertEquals(Outcome.NEW, mesh.nodes.get(2).hear(genuine));
        assertEquals(Outcome.REFUSED, mesh.nodes.get(3).hear(forged));
    }
}
