package io.omerta.protocol.money.risk;

import static io.omerta.protocol.money.ledger.LedgerFixture.CR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.journal.JournalEntry;
import io.omerta.protocol.money.journal.RecordingJournal;
import io.omerta.protocol.money.journal.RiskEntry;
import io.omerta.protocol.money.ledger.LedgerFixture;
import io.omerta.protocol.wire.Struct;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Trust, risks and times online are the same after a restart. */
class RiskReplayTest {
    private final LedgerFixture at = LedgerFixture.online(0);
    private final Risk risk = fresh();

    private Risk fresh() {
        return new Risk(at.ledger, Trusting.anchors(at), at, at.disk.journal, at);
    }

    private Risk replayed(List<JournalEntry> entries) {
        Risk next = fresh();
        entries.forEach(entry -> next.replay((RiskEntry) entry));
        return next;
    }

    private void acrossRestarts(Consumer<Risk> check) {
        Checkpoint out = new Checkpoint();
        risk.checkpoint(out);
        List.of(risk, replayed(at.disk.entries), replayed(RecordingJournal.decoded(out)))
                .forEach(check);
    }

    @Test
    void anAnchorStaysUntilItsOwnerWithdrawsTheTrust() {
        at.peers(0, 1, 2).forEach(peer -> risk.trust().name(peer, CR));
        risk.trust().name(at.peer(2), 0);
        risk.trust().set(at.peer(2), CR);
        acrossRestarts(it -> {
            assertEquals(at.peers(1), it.trust().anchors());
            assertTrue(it.known().isVouchedFor(at.peer(1)));
            assertFalse(it.known().isVouchedFor(at.peer(2)));
        });
    }

    @Test
    void spendingAndAdvancesAreKept() {
        Struct lock = at.lock(0, null, 1, 10 * CR);
        at.receive(lock, at.closing(0, lock, 1, 4 * CR)).forEach(risk::accepted);
        at.passMinutes(61);
        risk.review(false);
        risk.consumer().payAhead(at.id(lock), 5 * CR);
        acrossRestarts(it -> {
            assertEquals(4 * CR, it.trades().spentMicros());
            assertEquals(4 * CR, it.trust().limitMicros(at.peer(1)));
            assertEquals(5 * CR, it.consumer().settle(at.id(lock), 9 * CR));
            assertEquals(Set.of(at.id(lock)), it.trades().locks());
        });
    }

    @Test
    void aConvictedMemberNoLongerCountsAsListed() {
        risk.trust().set(at.peer(1), CR);
        Struct lock = at.lock(0, null, 1, CR);
        at.receive(lock, at.closing(0, lock, 1, 1), at.closing(0, lock, 1, 2)).forEach(risk::accepted);
        acrossRestarts(it -> {
            it.known().list(Set.copyOf(at.peers(1, 2)));
            assertFalse(it.known().isListed(at.peer(1)) || it.known().areEnough(at.peers(1)));
            assertTrue(it.known().isListed(at.peer(2)) && it.known().areEnough(at.peers(3)));
        });
    }

    @Test
    void theKnownPeersAreTheJurorsAndTheOtherListedMembers() {
        risk.trust().set(at.peer(1), CR);
        risk.known().list(Set.copyOf(at.peers(0, 2)));
        assertEquals(at.peers(1, 2), risk.known().jurorsAndMembers());
    }

    @Test
    void aCheckpointHasTheIntervalsOfTheJournal() {
        risk.online().begin();
        at.passMinutes(2);
        risk.online().extend();
        at.passMinutes(6);
        risk.online().endIfLapsed();
        at.ledger.offlineFrom(at.seconds() - 60);
        Checkpoint out = new Checkpoint();
        risk.online().checkpoint(out);
        assertEquals(3, at.disk.entries.size());
        assertEquals(at.disk.entries, RecordingJournal.decoded(out));
    }
}
