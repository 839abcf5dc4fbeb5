package io.omerta.protocol.money.ledger;

import static io.omerta.protocol.money.ledger.LedgerFixture.CR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.StatementRefusal;
import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.journal.LedgerEntry;
import io.omerta.protocol.money.journal.RecordingJournal;
import io.omerta.protocol.money.journal.SignatureEntry;
import io.omerta.protocol.wire.Struct;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LedgerTest {
    private final LedgerFixture at = LedgerFixture.online(1);
    private final Struct first = at.lock(0, null, 1, 10 * CR);

    @Test
    void eachEventOfACascadeCarriesTheFactsOfItsOwnStep() {
        Struct second = at.lock(0, first, 2, CR);
        Struct conflicting = at.lock(0, first, 3, CR);
        Struct closing = at.closing(0, first, 1, CR);
        assertEquals(List.of(), at.receive(second, conflicting, closing));

        List<LedgerEvent.Accepted> events = at.receive(first);

        assertEquals(
                List.of(first, closing, second, conflicting),
                events.stream().map(event -> event.added().statement().struct()).toList());
        assertEquals(
                List.of(-1, 0, -1, -1),
                events.stream().map(event -> event.added().claim()).toList());
        assertEquals(List.of(), events.get(2).proof());
        assertEquals(
                List.of(at.statement(conflicting).bytes(), at.statement(second).bytes()),
                events.get(3).proof());
        assertEquals(List.of(), at.ledger.takeEvents());
    }

    @Test
    void aLockWaitsUntilConfirmedMoneyCoversIt() {
        at.receive(first, at.closing(0, first, 1, 4 * CR));
        Struct spending = at.lock(1, null, 2, CR);
        assertEquals(Outcome.WAITS, at.ledger.receive(spending));
        at.ledger.retryWaiting();
        assertEquals(List.of(new LedgerEvent.Waiting(at.fields(spending))), at.ledger.takeEvents());

        at.passMinutes(61);
        at.ledger.retryWaiting();

        assertNotNull(at.ledger.held(at.id(spending)));
        assertEquals(0, at.ledger.waiting().size());
    }

    @Test
    void aThirdSuccessorHasNoSlot() {
        at.receive(first, at.lock(0, null, 2, CR));
        assertEquals(Outcome.REFUSED, at.ledger.receive(at.lock(0, null, 3, CR)));
        assertEquals(List.of(new LedgerEvent.Refused(StatementRefusal.NO_PLACE)), at.ledger.takeEvents());
    }

    @Test
    void aCheckpointKeepsTheHourThatIsRunning() {
        at.receive(first, at.closing(0, first, 1, 4 * CR));
        at.passMinutes(30);
        Checkpoint out = new Checkpoint();
        at.ledger.checkpoint(out);

        LedgerFixture next = LedgerFixture.online(1);
        RecordingJournal.decoded(out).forEach(entry -> next.ledger.replay((LedgerEntry) entry));
        next.passMinutes(59);
        assertEquals(0, next.freeMicros(1));
        next.passMinutes(2);
        assertEquals(4 * CR, next.freeMicros(1));
    }

    @Test
    void aProviderRepeatsItsClosingAfterARestartAndAHigherReceipt() {
        at.receive(first);
        assertTrue(at.signatures.claims().keep(at.writer(0).receipt(at.id(first), CR)));
        assertEquals(
                Optional.of(at.closing(0, first, 1, CR)), at.signatures.claims().close(at.id(first)));

        OwnClaims claims = restartedWith(first).claims();
        assertTrue(claims.keep(at.writer(0).receipt(at.id(first), 2 * CR)));
        assertEquals(Optional.of(at.closing(0, first, 1, CR)), claims.close(at.id(first)));
    }

    @Test
    void aWitnessSignsOneSuccessorAcrossARestart() {
        Struct appointing = at.lock(0, null, 7, CR, 1, 2, 3, 4, 5);
        MoneyLock signed = at.fields(at.lock(0, appointing, 7, CR));
        at.receive(appointing);
        assertTrue(at.signatures.witness().sign(signed).isPresent());

        WitnessPromises witness = restartedWith(appointing).witness();
        assertFalse(witness.sign(at.fields(at.lock(0, appointing, 8, CR))).isPresent());
        assertTrue(witness.sign(signed).isPresent());
    }

    private OwnSignatures restartedWith(Struct lock) {
        LedgerFixture next = LedgerFixture.online(1);
        next.receive(lock);
        at.disk.all(SignatureEntry.class).forEach(next.signatures::replay);
        return next.signatures;
    }
}
