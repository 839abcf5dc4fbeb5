package io.omerta.protocol.money.catchup;

import static io.omerta.protocol.money.MoneyTerms.DAY;
import static io.omerta.protocol.money.MoneyTerms.HOUR;
import static io.omerta.protocol.money.ledger.LedgerFixture.CR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.journal.JournalEntry;
import io.omerta.protocol.money.journal.RecordingJournal;
import io.omerta.protocol.money.ledger.LedgerFixture;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DoubtedAccountsTest {
    private final LedgerFixture at = new LedgerFixture(1, 1);
    private final DoubtedAccounts doubts = new DoubtedAccounts(at.ledger, at);
    private final PeerId known = at.peer(0);

    private static PeerId stranger(int number) {
        byte[] bytes = new byte[PeerId.BYTES];
        bytes[0] = (byte) number;
        bytes[1] = (byte) (number >> 8);
        return PeerId.of(bytes);
    }

    private void doubtStrangers(int count) {
        IntStream.range(0, count).forEach(i -> assertTrue(doubts.add(stranger(i))));
    }

    @Test
    void strangersTakeTurnsInHalfOfAQuestion() {
        doubtStrangers(3);
        doubts.add(known);
        assertEquals(List.of(stranger(0), stranger(1), known), doubts.next(4));
        assertEquals(List.of(stranger(2), stranger(0), known), doubts.next(4));
    }

    @Test
    void strangersDisplaceOnlyEachOther() {
        doubts.add(known);
        doubtStrangers(4_096);
        assertNotNull(doubts.get(known));
        assertNull(doubts.get(stranger(0)));
        assertNotNull(doubts.get(stranger(1)));
    }

    @Test
    void aQueueOfKnownAccountsAdmitsOnlyAKnownOne() {
        doubtStrangers(4_096);
        IntStream.range(0, 4_096).forEach(i -> at.ledger.books().correct(stranger(i), 1));
        assertFalse(doubts.add(stranger(5_000)));
        assertTrue(doubts.add(known));
        assertNull(doubts.get(stranger(0)));
    }

    @Test
    void routineComparisonsLeaveHalfOfTheQueueFree() {
        doubtStrangers(2_048);
        doubts.survey(known);
        doubts.addAll();
        assertEquals(List.of(), doubts.next(1));
        doubts.remove(stranger(0));
        assertEquals(List.of(known), doubts.next(1));
        doubts.remove(known);
        assertEquals(List.of(), doubts.next(1));
    }

    @Test
    void aRestEndsWithTimeNewsOrAnAbsence() {
        doubts.add(known);
        Doubt doubt = doubts.get(known);
        for (Runnable end : List.<Runnable>of(
                () -> at.passSeconds(1), () -> assertTrue(doubts.add(known)), () -> doubts.reset(2 * DAY))) {
            doubt.restsUntilSeconds = at.seconds() + 1;
            doubt.answers.put(known, new Balance(JurorAnswer.ABSTENTIONS, 1));
            assertEquals(List.of(), doubts.next(9));
            end.run();
            assertEquals(List.of(known), doubts.next(9));
            assertEquals(Map.of(), doubt.answers);
            assertFalse(doubts.add(known));
        }
    }

    @Test
    void anAccountIsSurveyedOnceAfterEachGap() {
        doubts.markCompared(known);
        doubts.survey(known);
        assertNull(doubts.get(known));
        doubts.reset(2 * DAY);
        doubts.survey(known);
        assertNotNull(doubts.get(known));
    }

    @Test
    void aLackedLockIsADifference() {
        doubts.add(known);
        assertFalse(doubts.differs(known) || doubts.lackLocks());
        doubts.get(known).lacked = at.id(at.lock(0, null, 2, CR));
        assertTrue(doubts.differs(known) && doubts.lackLocks());
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 7", "176399, 7", "176400, 0"})
    void thePartiesOfALockThatExpiredUnclosedAreWatched(long afterDeadline, int watched) {
        Struct lock = at.lock(0, null, 7, CR, 2, 3, 4, 5, 6);
        at.receive(lock);
        at.passSeconds(DAY + 3 * HOUR + afterDeadline);
        doubts.add(at.peer(8));
        for (Runnable occasion : List.<Runnable>of(doubts::addAll, () -> doubts.reset(DAY))) {
            at.peers(0, 7).forEach(doubts::remove);
            occasion.run();
            Checkpoint out = new Checkpoint();
            doubts.checkpoint(out);
            assertEquals(
                    Collections.nCopies(watched, at.seconds()),
                    RecordingJournal.decoded(out).stream()
                            .map(JournalEntry::seconds)
                            .toList());
        }
    }

    @Test
    void aWatchOutlastsGraceAndDeposit() {
        doubts.watch(known, 5);
        assertEquals(5 + 32 * DAY + 4 * HOUR, doubts.get(known).watchedUntilSeconds);
    }
}
