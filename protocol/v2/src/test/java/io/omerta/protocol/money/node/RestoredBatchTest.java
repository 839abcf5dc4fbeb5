package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.ledger.RestoreGuard;
import io.omerta.protocol.money.node.MoneyMesh.Node;
import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node's last locks are from one second, as those of a batch job can be. It is restored after they have expired. */
class RestoredBatchTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEarlierLockOfThatSecondDoesNotBlockTheAccount(boolean hasBackup) {
        MoneyMesh mesh = MoneyMesh.ofLiveNodes(1, 3, 3, 1).listed();
        Node node = mesh.nodes.get(0);
        mesh.runMinutes(5);
        List<byte[]> locks = new ArrayList<>();
        Hash last = null;
        for (int i = 0; i < 4; i++) {
            Struct lock = node.lock(last, 1, 1_000, 25);
            node.hear(lock);
            last = mesh.id(lock);
            locks.add(StatementReader.encode(lock));
        }
        mesh.runMinutes(60 * 60);
        node.journal = hasBackup ? node.money.checkpoint() : new ArrayList<>();
        node.start();
        node.journal.addAll(RestoredAccount.journal(mesh.nowMillis, mesh.nowMillis, false, List.of(mesh.peer(1))));
        node.start();
        RestoredAccount account = RestoredAccount.of(node.money);
        locks.forEach(account::recall);
        account.answered(mesh.peer(1));
        account.conclude();
        assertEquals(hasBackup, account.maySign());
        mesh.runMinutes(4 * 60);
        assertTrue(account.maySign());
        node.restartFromCheckpoint();

        node.money
                .signatures()
                .inspect(node.money.ledger().parse(ByteString.of(locks.get(1))).orElseThrow());

        assertEquals(
                last, RestoredAccount.of(node.money).lastLock().orElseThrow().id());
        assertTrue(RestoredAccount.of(node.money).maySign());
    }

    @Test
    void norDoesItIfThePeersHaveKeptOnlyTheLastLock() {
        MoneyMesh mesh = MoneyMesh.ofLiveNodes(1, 3, 3, 1).listed();
        Node node = mesh.nodes.get(0);
        mesh.runMinutes(5);
        List<Struct> locks = new ArrayList<>();
        Hash last = null;
        for (int i = 0; i < 4; i++) {
            Struct lock = node.lock(last, 1, 1_000, 25);
            node.hear(lock);
            last = mesh.id(lock);
            locks.add(lock);
        }
        mesh.runMinutes(60 * 60);
        node.journal = new ArrayList<>();
        node.start();
        node.journal.addAll(RestoredAccount.journal(mesh.nowMillis, mesh.nowMillis, false, List.of(mesh.peer(1))));
        node.start();
        RestoredAccount account = RestoredAccount.of(node.money);
        List<byte[]> kept = mesh.nodes.get(1).money.signedBy(mesh.peer(0));
        assertEquals(1, kept.size());
        kept.forEach(account::recall);
        account.answered(mesh.peer(1));
        account.conclude();
        mesh.runMinutes(4 * 60);
        assertTrue(account.maySign());

        node.money
                .signatures()
                .inspect(node.money
                        .ledger()
                        .parse(ByteString.of(StatementReader.encode(locks.get(1))))
                        .orElseThrow());

        assertEquals(last, account.lastLock().orElseThrow().id());
        assertTrue(account.maySign());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void aBackupFromTheMiddleOfTheBatchWaitsForTheLastLock(int locksInBackup) {
        Batch batch = new Batch(locksInBackup);

        batch.restore(batch.mesh.nodes.get(1).money.signedBy(batch.mesh.peer(0)));

        assertFalse(batch.account().maySign());
        batch.assertContinuesAfterTheLastLock();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3})
    void aPeerThatNamesAnEarlierLockOfTheBatchBlocksUntilTheOwnerConfirms(int locksInBackup) {
        Batch batch = new Batch(locksInBackup);
        batch.restore(List.of(batch.locks.get(3), batch.locks.get(5)));
        batch.mesh.runMinutes(48 * 60);
        batch.node.restartFromCheckpoint();
        batch.mesh.runMinutes(90);
        assertTrue(batch.account().isLastLockInDoubt());
        assertFalse(batch.account().maySign());

        batch.account().confirm();

        assertTrue(batch.account().maySign());
        batch.assertContinuesAfterTheLastLock();
    }

    @Test
    void aJuryThatHasSeenOnlyTheStartOfTheBatchDoesNotLetTheNodeSign() {
        Batch batch = new Batch(2);
        for (Node juror : batch.mesh.nodes.subList(1, 3)) {
            juror.falseBalances = ValueList.of(Struct.of(
                    MoneyForms.BALANCE.shape(), batch.mesh.peer(0), batch.ids.get(1), new Value.Int(90_000_000)));
        }

        batch.restore(List.of(batch.locks.get(5)));
        batch.mesh.runMinutes(48 * 60);

        assertTrue(batch.account().isLastLockInDoubt());
        assertFalse(batch.account().maySign());
    }

    @Test
    void theOwnerCannotDismissALockThatOneJurorNames() {
        Batch batch = new Batch(2);
        batch.restore(List.of(batch.locks.get(5)));
        RestoreGuard guard = batch.node.money.signatures().restore();
        guard.foundLast(batch.mesh.peer(0), batch.ids.get(1), Stream.of(batch.ids.get(1)));
        assertTrue(guard.isLastLockInDoubt());
        guard.foundLast(batch.mesh.peer(0), null, Stream.of(batch.ids.get(1), batch.ids.get(5)));

        batch.account().confirm();

        assertFalse(batch.account().maySign());
    }

    @Test
    void theOwnerCannotDismissALockBeforeANewJurorWasAsked() {
        Batch batch = new Batch(2);
        batch.restore(List.of(batch.locks.get(5)));
        batch.node.money.signatures().restore().foundLast(batch.mesh.peer(0), batch.ids.get(1), Stream.empty());
        assertTrue(batch.account().isLastLockInDoubt());

        batch.node.money.trust(batch.mesh.peer(2), 50_000_000);
        batch.account().confirm();
        // The answer to a question that was already open.
        batch.node.money.signatures().restore().foundLast(batch.mesh.peer(0), batch.ids.get(1), Stream.empty());
        batch.account().confirm();

        assertFalse(batch.account().maySign());
        batch.assertContinuesAfterTheLastLock();
    }

    @Test
    void theClosingOfAnExpiredLastLockIsNoLateClaim() {
        Batch batch = new Batch(0);
        batch.restore(List.of(batch.locks.get(5)));
        batch.assertContinuesAfterTheLastLock();
        Struct receipt = batch.node.writer().receipt(batch.last, 1_000);

        batch.node.money.hearRequested(batch.mesh.nodes.get(1).writer().closing(batch.last, 1_000, receipt));
        batch.mesh.runMinutes(2);

        assertTrue(batch.node.money.ledger().held(batch.last).isClosed());
        assertEquals(Optional.empty(), LedgerDoubts.of(batch.node.money).lateClaim());
    }

    @Test
    void confirmationsBeforeTheJuryHasAnsweredDismissNoLock() {
        Batch batch = new Batch(2);
        batch.start();
        batch.account().confirm();
        batch.account().recall(batch.locks.get(5));
        batch.account().confirm();

        assertFalse(batch.account().maySign());
        batch.assertContinuesAfterTheLastLock();
    }

    @Test
    void theOwnerCannotOverrideALockThatIsLinkedToTheBackupsLast() {
        Batch batch = new Batch(2);
        batch.restore(batch.locks.subList(2, 6));
        batch.node.money.signatures().restore().foundLast(batch.mesh.peer(0), batch.ids.get(1), Stream.empty());

        batch.account().confirm();

        assertFalse(batch.account().maySign());
        batch.assertContinuesAfterTheLastLock();
    }

    @Test
    void linksThatLeadToTheLedgersLastLockRaiseNoDoubt() {
        Batch batch = new Batch(0);
        batch.restore(List.of(batch.locks.get(5)));
        batch.assertContinuesAfterTheLastLock();
        batch.backup = batch.node.money.checkpoint();

        batch.restore(batch.locks);

        assertTrue(batch.account().maySign());
    }

    /** Six expired locks of one second, and a backup with the first ones. */
    private static final class Batch {
        final MoneyMesh mesh = MoneyMesh.ofLiveNodes(1, 3, 3, 1).listed();
        final Node node = mesh.nodes.get(0);
        final List<byte[]> locks = new ArrayList<>();
        final List<Hash> ids = new ArrayList<>();
        List<byte[]> backup = List.of();
        Hash last;

        Batch(int locksInBackup) {
            mesh.runMinutes(5);
            while (locks.size() < 6) {
                Struct lock = node.lock(last, 1, 1_000, 25);
                node.hear(lock);
                last = mesh.id(lock);
                ids.add(last);
                locks.add(StatementReader.encode(lock));
                backup = locks.size() == locksInBackup ? List.copyOf(node.journal) : backup;
            }
            mesh.runMinutes(60 * 60);
        }

        RestoredAccount account() {
            return RestoredAccount.of(node.money);
        }

        void start() {
            node.journal = new ArrayList<>(backup);
            node.start();
            node.journal.addAll(RestoredAccount.journal(mesh.nowMillis, mesh.nowMillis, false, List.of(mesh.peer(1))));
            node.start();
        }

        void restore(List<byte[]> answer) {
            start();
            answer.forEach(account()::recall);
            account().answered(mesh.peer(1));
            account().conclude();
        }

        void assertContinuesAfterTheLastLock() {
            for (int minute = 0; minute < 120 && !account().maySign(); minute++) {
                mesh.runMinutes(1);
            }
            for (Runnable restart : List.<Runnable>of(() -> {}, node::start, node::restartFromCheckpoint)) {
                restart.run();
                assertTrue(account().maySign());
                assertEquals(
                        last,
                        node.money.books().lastLock(mesh.peer(0)).orElseThrow().id());
            }
        }
    }
}
