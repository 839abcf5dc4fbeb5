package io.omerta.protocol.money.catchup;

import static io.omerta.protocol.money.MoneyTerms.DAY;
import static io.omerta.protocol.money.ledger.LedgerFixture.CR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.books.Jury;
import io.omerta.protocol.money.journal.CatchUpEntry;
import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.journal.RecordingJournal;
import io.omerta.protocol.money.ledger.LedgerFixture;
import io.omerta.protocol.money.risk.Risk;
import io.omerta.protocol.money.risk.Trusting;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A stale node whose only juror, peer 9, is away. Peer 5 is a listed neighbour. */
class StandInsTest {
    private final LedgerFixture at = new LedgerFixture(1, 14);
    private final Risk risk = new Risk(at.ledger, Trusting.anchors(at, 9), at, at.disk.journal, at);
    private final Freshness freshness = new Freshness(at.ledger, at.signatures.restore(), risk, at.disk.journal, at);
    private final StandIns standIns = fresh();
    private final Jury jury = risk.trust().jury();

    private StandIns fresh() {
        return new StandIns(at.ledger.books(), risk, freshness, at.disk.journal, at);
    }

    private void returnAfter(long seconds) {
        at.ledger.onlineFrom(at.seconds(), seconds);
        risk.online().begin();
        freshness.cameOnline(seconds);
        risk.known().list(Set.of(at.peer(5)));
        standIns.answeredBy(Set.of(), jury);
    }

    private void pass(long seconds) {
        at.passSeconds(seconds);
        at.peers(5, 6).forEach(peer -> risk.presence().heard(peer, at.seconds(), at.seconds()));
    }

    @ParameterizedTest
    @CsvSource({
        "691201, 86400, 7200, 1",
        "691200, 86400, 7200, 0",
        "691201, 86399, 7200, 0",
        "691201, 86400, 7199, 0",
        "691201, 3974399, 7200, 1",
        "691201, 3974400, 7200, 0"
    })
    void membersStandInAfterADayWithTwoHoursOnlineForFortySixDays(long absent, long waited, long online, int asked) {
        returnAfter(absent);
        at.ledger.offlineFrom(at.seconds() + online);
        pass(waited);
        assertEquals(asked, standIns.toAsk(jury).size());
    }

    @Test
    void theyDecideUntilTheJuryAnswersAgainEvenAfterARestart() {
        returnAfter(9 * DAY);
        pass(DAY);
        Checkpoint out = new Checkpoint();
        standIns.checkpoint(out);
        List<CatchUpEntry.JuryAbsence> entries = at.disk.all(CatchUpEntry.JuryAbsence.class);
        assertEquals(entries, RecordingJournal.decoded(out));
        StandIns next = fresh();
        entries.forEach(next::replay);
        assertEquals(
                Map.of(at.peer(5), 5 * CR),
                next.answeredBy(Set.copyOf(at.peers(5, 6)), jury).beliefMicros());
        assertSame(jury, next.answeredBy(Set.copyOf(at.peers(5, 9)), jury));
        assertEquals(List.of(), next.toAsk(jury));
    }

    @Test
    void aNodeIsStaleForAWeek() {
        returnAfter(9 * DAY);
        pass(7 * DAY - 1);
        freshness.review();
        assertTrue(freshness.isStale(at.peer(0)));
        pass(1);
        assertFalse(freshness.isStale(at.peer(0)));
    }

    @Test
    void agreementOnEveryAccountEndsThatSooner() {
        returnAfter(9 * DAY);
        freshness.agree(at.peer(0));
        assertTrue(freshness.isStale(at.peer(7)));
        freshness.review();
        assertFalse(freshness.isStale(at.peer(7)));
    }

    @Test
    void soDoesHalfAnHourInWhichAllArePresentAndNobodyKnowsMore() {
        returnAfter(9 * DAY);
        pass(0);
        freshness.tick();
        risk.presence().heard(at.peer(9), at.seconds(), at.seconds());
        IntStream.range(0, 30).forEach(minute -> freshness.tick());
        assertTrue(freshness.isStale(at.peer(0)));
        freshness.tick();
        assertFalse(freshness.isStale(at.peer(0)));
    }
}
