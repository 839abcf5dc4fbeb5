package io.omerta.protocol.money.ledger;

import static io.omerta.protocol.money.MoneyTerms.DAY;
import static io.omerta.protocol.money.ledger.LedgerFixture.CR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.journal.SignatureEntry;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoreGuardTest {
    private final LedgerFixture at = LedgerFixture.online(0);
    private final RestoreGuard guard = at.signatures.restore();
    private final Struct first = at.lock(0, null, 3, CR);
    private final Struct second = at.lock(0, first, 3, CR);

    private void restore(boolean hasGap, int... met) {
        at.passMinutes(10);
        for (SignatureEntry entry : RestoreGuard.entries(at.seconds(), 1_000 * at.seconds(), hasGap, at.peers(met))) {
            at.disk.journal.append(entry);
            at.signatures.replay(entry);
        }
    }

    private void acrossRestarts(Consumer<RestoreGuard> check) {
        Restarts.forEach(at, 0, signatures -> check.accept(signatures.restore()));
    }

    private void allAnswer() {
        guard.silent().forEach(guard::answered);
        guard.conclude();
    }

    @Test
    void aNodeThatWasNeverRestoredIsNotRestricted() {
        guard.expect(Stream.of(at.peer(1)));
        guard.confirm();
        guard.noteGap();
        guard.noteClosing(at.id(first));
        at.signatures.inspect(at.statement(second));
        assertEquals(List.of(), at.disk.entries);
        acrossRestarts(it -> {
            assertFalse(
                    it.wasRestored() || it.isAsking() || it.hasConflict() || it.hasTwin() || it.isConfirmedByOwner());
            assertTrue(it.maySign() && it.mayWitness() && it.mayClose(at.fields(first)));
        });
    }

    @Test
    void itSignsOnceEveryKnownPeerHasAnswered() {
        restore(false, 1);
        guard.answered(at.peer(1));
        guard.answered(at.peer(5));
        guard.expect(at.peers(0, 1, 2, 2).stream());
        guard.conclude();
        acrossRestarts(it -> {
            assertEquals(at.peers(2), it.silent());
            assertEquals(1, it.answers());
            assertEquals(1_000 * at.seconds(), it.formerMillis());
            assertTrue(it.isAsking());
            assertFalse(it.maySign() || it.mayWitness());
        });
        allAnswer();
        acrossRestarts(it -> {
            assertTrue(it.maySign() && it.mayWitness() && it.mayClose(at.fields(first)));
            assertEquals(0, it.answers());
        });
    }

    @Test
    void withoutAnyAnswerItWaitsForItsOwner() {
        restore(false);
        guard.conclude();
        assertFalse(guard.maySign());
    }

    @Test
    void aSecondRestoreAsksEverybodyAgain() {
        restore(false, 1);
        guard.answered(at.peer(1));
        restore(false);
        assertEquals(at.peers(1), guard.silent());
        assertEquals(0, guard.answers());
    }

    @Test
    void theOwnersConfirmationLeavesAGap() {
        restore(false, 1);
        guard.confirm();
        at.passSeconds(DAY);
        acrossRestarts(it -> {
            assertTrue(it.maySign() && it.isConfirmedByOwner());
            assertEquals(List.of(), it.silent());
            assertFalse(it.mayWitness() || it.mayClose(at.fields(first)));
        });
        at.passSeconds(1);
        assertTrue(guard.mayWitness());
    }

    @ParameterizedTest
    @CsvSource({"60, true", "61, false"})
    void afterAGapItClosesOnlyLocksThatWereSignedSince(long earlier, boolean closes) {
        restore(true, 1);
        allAnswer();
        assertEquals(
                closes,
                guard.mayClose(at.fields(
                        at.amended(0, first, "start", new Value.Timestamp(1_000 * (at.seconds() - earlier))))));
    }

    @Test
    void aRecalledClosingBlocksOnlyItsOwnLock() {
        restore(false, 1);
        at.signatures.recall(at.closing(0, first, 0, 1));
        allAnswer();
        acrossRestarts(it -> {
            assertFalse(it.mayClose(at.fields(first)));
            assertTrue(it.mayClose(at.fields(second)));
        });
    }

    @ParameterizedTest
    @CsvSource({"4096, true", "4097, false"})
    void tooManyRecalledClosingsCountAsAGap(int count, boolean closes) {
        restore(false, 1);
        IntStream.range(0, count).forEach(i -> guard.noteClosing(Hash.ofWords(i, 0, 0, 0)));
        allAnswer();
        assertEquals(closes, guard.mayClose(at.fields(first)));
    }

    @Test
    void aLockThatItMayNotCloseIsClaimedByItsReceipt() {
        Struct lock = at.lock(0, null, 0, CR);
        at.receive(lock);
        at.signatures.claims().keep(at.writer(0).receipt(at.id(lock), CR));
        restore(true, 1);
        assertEquals(Optional.empty(), at.signatures.claims().close(at.id(lock)));
        assertEquals(1, at.ledger.held(at.id(lock)).claimCount());
    }

    @Test
    void aForgottenLockBlocksSigningUntilTheLedgerHasIt() {
        restore(false);
        Stream.of(first, second).map(at::statement).forEach(at.signatures::inspect);
        assertEquals(at.peers(3), guard.silent());
        guard.confirm();
        acrossRestarts(it -> {
            assertFalse(it.maySign() || it.hasTwin());
            assertEquals(Optional.of(at.fields(second)), it.lastLock());
            assertEquals(List.of(at.fields(first), at.fields(second)), it.ownLocks());
            assertTrue(it.mayOpen(at.peer(0)) && it.mayOpenWith(at.fields(second)));
        });
        at.signatures.recall(first);
        assertFalse(guard.maySign());
        at.signatures.recall(second);
        assertTrue(guard.maySign());
        assertFalse(guard.mayOpen(at.peer(0)) || guard.mayOpenWith(at.fields(second)));
        assertTrue(guard.mayOpen(at.peer(1)));
        at.signatures.prune();
        assertEquals(Optional.of(at.fields(second)), guard.lastLock());
        assertEquals(2, guard.ownLocks().size());
    }

    @Test
    void anExpiredLockIsLeftToTheJuryForADay() {
        at.passSeconds(20 * DAY);
        restore(false);
        at.signatures.recall(first);
        at.passSeconds(DAY);
        at.signatures.prune();
        assertTrue(guard.lacksOwnLock());
        at.passSeconds(1);
        at.signatures.prune();
        assertFalse(guard.lacksOwnLock());
        assertTrue(at.ledger.takeEvents().contains(new LedgerEvent.Recovered(at.fields(first))));
    }

    @Test
    void aPrunedLockIsNotMissing() {
        at.receive(first, second);
        at.passSeconds(3 * DAY);
        at.ledger.prune();
        at.ledger.expire(true);
        assertTrue(at.signatures.recallLock(first));
        assertNull(at.signatures.pending().current());
        restore(false);
        assertFalse(guard.noteLock(at.statement(first)));
        assertFalse(guard.lacksOwnLock());
        assertEquals(List.of(), guard.silent());
    }

    @ParameterizedTest
    @CsvSource({"59, true", "60, false"})
    void aLockThatWasSignedAfterTheRestoreShowsASecondNode(long earlier, boolean isTwin) {
        restore(false);
        at.signatures.inspect(
                at.statement(at.amended(0, first, "start", new Value.Timestamp(1_000 * (at.seconds() - earlier)))));
        assertEquals(isTwin, guard.hasTwin());
    }

    @Test
    void aConflictOfItsOwnAccountIsReported() {
        restore(false);
        at.receive(first, second);
        assertFalse(guard.hasConflict());
        at.receive(at.lock(0, null, 4, CR));
        assertTrue(guard.hasConflict());
    }
}
