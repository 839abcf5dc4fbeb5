package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestoredAccountTest {
    private final MoneyMesh mesh = new MoneyMesh(7, 8);

    private Struct appointing(@Nullable Hash before) {
        long now = mesh.nowMillis / 1000;
        List<PeerId> five = IntStream.rangeClosed(1, 5).mapToObj(mesh::peer).toList();
        StatementWriter owner = mesh.nodes.get(0).writer();
        Struct lock = owner.lock(
                before,
                mesh.peer(7),
                1,
                1,
                now,
                now + 3_600,
                five,
                now + 2L * MoneyTerms.DAY,
                List.of(),
                MoneyMesh.OFFER);
        return owner.signed(lock, List.of());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWitnessWaitsForAllAnswersAndAfterAGapForADay(boolean hasGap) {
        mesh.runMinutes(5);
        Struct first = appointing(null);
        mesh.nodes.get(0).hear(first);
        mesh.runMinutes(70);
        MoneyLock next = mesh.reader.verifiedLock(appointing(mesh.id(first))).lock();
        MoneyNode lost = mesh.nodes.get(1).money;
        List<byte[]> journal = lost.checkpoint();
        journal.addAll(RestoredAccount.journal(mesh.nowMillis, mesh.nowMillis, hasGap, List.of(mesh.peer(0))));
        MoneyNode witness = restarted(lost, journal);
        assertFalse(witness.signatures().witness().sign(next).isPresent());

        RestoredAccount.of(witness).answered(mesh.peer(0));
        RestoredAccount.of(witness).conclude();
        witness = restarted(witness, witness.checkpoint());

        assertEquals(!hasGap, witness.signatures().witness().sign(next).isPresent());
        witness.advance(mesh.nowMillis + 1_000L * (MoneyTerms.DAY + 1));
        assertTrue(witness.signatures().witness().sign(next).isPresent());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClosingThatArrivesBeforeItsLockPreventsASecondOneAcrossARestart(boolean isRecalled) {
        Struct lock = appointing(null);
        mesh.runMinutes(5);
        MoneyMesh.Node lost = mesh.nodes.get(7);
        MoneyNode provider = restarted(
                lost.money, RestoredAccount.journal(mesh.nowMillis, mesh.nowMillis, false, List.of(mesh.peer(0))));
        if (isRecalled) {
            RestoredAccount.of(provider)
                    .recall(StatementReader.encode(lost.writer().closing(mesh.id(lock), 0, null)));
        }
        RestoredAccount.of(provider).answered(mesh.peer(0));
        RestoredAccount.of(provider).conclude();

        provider = restarted(provider, provider.checkpoint());
        provider.hear(lock);

        assertEquals(
                !isRecalled, provider.signatures().claims().close(mesh.id(lock)).isPresent());
    }

    private MoneyNode restarted(MoneyNode node, List<byte[]> journal) {
        NodeIdentity identity = mesh.nodes.stream()
                .map(one -> one.identity)
                .filter(one -> one.peerId().equals(node.self()))
                .findFirst()
                .orElseThrow();
        MoneyNode next = new MoneyNode(identity, node.setup(), MoneyObserver.none());
        next.start(journal, mesh.nowMillis);
        return next;
    }
}
