package io.omerta.protocol.money.risk;

import static io.omerta.protocol.money.ledger.LedgerFixture.CR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.journal.RecordingJournal;
import io.omerta.protocol.money.journal.RiskEntry;
import io.omerta.protocol.money.ledger.LedgerFixture;
import io.omerta.protocol.wire.Struct;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RiskTest {
    private final LedgerFixture at = LedgerFixture.online(1);
    private final Risk risk = new Risk(at.ledger, Trusting.anchors(at, 0), at, at.disk.journal, at);
    private final Struct lock = at.lock(0, null, 1, 10 * CR);

    @Test
    void onlyATrustedOrListedNeighbourKeepsANodeOnline() {
        risk.presence().heard(at.peer(5), at.seconds(), at.seconds());
        assertFalse(risk.known().keepOnline());
        risk.known().list(Set.of(at.peer(5)));
        assertTrue(risk.known().keepOnline());
    }

    @Test
    void anIntervalOnlineEndsFiveMinutesAfterItsLastTick() {
        at.passMinutes(2);
        long start = at.seconds();
        risk.online().begin();
        at.passMinutes(5);
        risk.online().endIfLapsed();
        assertEquals(List.of(new RiskEvent.CameOnline(start, 120)), risk.takeEvents());

        at.passMinutes(1);
        risk.online().endIfLapsed();
        assertEquals(List.of(new RiskEvent.WentOffline(start + 300, true)), risk.takeEvents());
    }

    @Test
    void aDoubleSpenderLosesItsTrustAndItsSeat() {
        at.receive(lock, at.lock(0, null, 2, CR)).forEach(risk::accepted);

        assertEquals(List.of(new RiskEvent.Convicted(at.peer(0))), risk.takeEvents());
        assertEquals(List.of(), risk.trust().jurors());
        assertEquals(List.of(), risk.trust().anchors());
        assertEquals(List.of(new RiskEntry.Excluded(at.seconds(), at.peer(0))), at.disk.all(RiskEntry.Excluded.class));
    }

    @Test
    void incomeAddsTrustAfterTwoHoursAndOnlyOnceAcrossACheckpoint() {
        at.receive(lock, at.closing(0, lock, 1, 4 * CR)).forEach(risk::accepted);
        at.passMinutes(119);
        risk.review(false);
        assertEquals(20 * CR, risk.trust().limitMicros(at.peer(0)));
        at.passMinutes(2);
        risk.review(false);
        assertEquals(24 * CR, risk.trust().limitMicros(at.peer(0)));

        Checkpoint out = new Checkpoint();
        risk.checkpoint(out);
        Risk next = new Risk(at.ledger, Trusting.anchors(at), at, at.disk.journal, at);
        RecordingJournal.decoded(out).forEach(entry -> next.replay((RiskEntry) entry));
        next.review(true);
        assertEquals(24 * CR, next.trust().limitMicros(at.peer(0)));
    }
}
