package io.omerta.protocol.money.ledger;

import static io.omerta.protocol.money.ledger.LedgerFixture.CR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.wire.Struct;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restored provider gets its consumer's last receipt, which may exceed a closing that it has forgotten. */
class RestoredClaimsTest {
    private final LedgerFixture at = new LedgerFixture(1, 14);
    private final RestoreGuard guard = at.signatures.restore();
    private final Struct lock = at.lock(0, null, 1, CR);

    @BeforeEach
    void restoreAndReceiveTheLastReceipt() {
        at.ledger.onlineFrom(at.seconds(), 0);
        at.receive(lock);
        at.passMinutes(10);
        RestoreGuard.entries(at.seconds(), 1_000 * at.seconds(), true, at.peers(2))
                .forEach(at.signatures::replay);
        at.signatures.claims().keep(at.writer(0).receipt(at.id(lock), CR));
        assertEquals(Optional.empty(), at.signatures.claims().close(at.id(lock)));
    }

    private int claimsAfterHours(int hours) {
        at.passMinutes(60L * hours);
        at.signatures.prune();
        return at.ledger.held(at.id(lock)).claimCount();
    }

    @Test
    void itPublishesTheReceiptOnceAllPeersHaveAnswered() {
        assertEquals(0, claimsAfterHours(1));
        guard.answered(at.peer(2));
        guard.conclude();
        assertEquals(1, claimsAfterHours(1));
        assertEquals(1, claimsAfterHours(1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSilentPeerDelaysItForHalfTheGracePeriod(boolean ownerConfirms) {
        if (ownerConfirms) {
            guard.confirm();
        }
        assertEquals(0, claimsAfterHours(6 * 24));
        assertEquals(1, claimsAfterHours(2 * 24));
    }

    @Test
    void aClosingThatTurnsUpStaysTheOnlyClaim() {
        at.receive(at.closing(0, lock, 1, CR / 2));
        assertEquals(1, claimsAfterHours(8 * 24));
    }

    @Test
    void aClosingThatCameBeforeItsLockIsAwaited() {
        guard.noteClosing(at.id(lock));
        guard.answered(at.peer(2));
        guard.conclude();
        assertEquals(0, claimsAfterHours(1));
    }

    @Test
    void aLateRestoreWaitsForHalfOfWhatRemains() {
        at.passMinutes(10 * 24 * 60);
        RestoreGuard.entries(at.seconds(), 1_000 * at.seconds(), true, at.peers(2))
                .forEach(at.signatures::replay);
        assertEquals(0, claimsAfterHours(47));
        assertEquals(1, claimsAfterHours(2));
    }

    @Test
    void aPlainPaymentDoesNotWait() {
        MoneyLock rental = at.fields(lock);
        assertTrue(guard.mayClaim(new MoneyLock(
                rental.id(),
                rental.account(),
                null,
                rental.provider(),
                CR,
                1,
                rental.startSeconds(),
                rental.serveUntilSeconds(),
                List.of(),
                0,
                List.of())));
    }

    @Test
    void itsOwnerLearnsWhatWaitsAndWhenToBeOnline() {
        at.receive(at.writer(0).receipt(at.id(lock), CR / 4));
        long until = at.fields(lock).serveUntilSeconds();
        assertEquals(
                List.of(new OwnClaims.HeldReceipt(3 * CR / 4, until - 7 * 86_400, until)),
                at.signatures.claims().heldReceipts());

        assertEquals(2, claimsAfterHours(8 * 24));
        assertEquals(List.of(), at.signatures.claims().heldReceipts());
    }
}
