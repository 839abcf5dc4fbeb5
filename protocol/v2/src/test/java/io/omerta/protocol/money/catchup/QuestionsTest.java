package io.omerta.protocol.money.catchup;

import static io.omerta.protocol.money.MoneyTerms.DAY;
import static io.omerta.protocol.money.ledger.LedgerFixture.CR;
import static io.omerta.protocol.money.ledger.LedgerFixture.FUNDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.books.Testimony;
import io.omerta.protocol.money.journal.CatchUpEntry;
import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.journal.JournalEntry;
import io.omerta.protocol.money.journal.RecordingJournal;
import io.omerta.protocol.money.ledger.LedgerFixture;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a node asks its jury, whom, and about what. */
class QuestionsTest {
    private final ScriptedJury jury = new ScriptedJury(14);
    private final LedgerFixture at = jury.at;
    private final CatchUp catchUp = jury.catchUp;

    private List<PeerId> accountsAskedWithin(int minutes) {
        jury.questions.clear();
        jury.runMinutes(minutes);
        return jury.questions.stream()
                .flatMap(question -> question.accounts().stream())
                .toList();
    }

    private List<Hash> missLocks(int count) {
        List<Struct> locks = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            locks.add(at.lock(0, i == 0 ? null : locks.get(i - 1), 2, 1));
        }
        jury.offlineHours(2);
        locks.forEach(at::receive);
        return locks.stream().map(at::id).toList();
    }

    @Test
    void missedLocksTakeTurnsInQuestionsOfSixtyThree() {
        List<Hash> missed = missLocks(100);
        jury.runMinutes(3);
        assertEquals(
                List.of(0, 63, 26),
                jury.questions.stream()
                        .map(question -> missed.indexOf(question.locks().get(0)))
                        .toList());
        assertEquals(64, jury.questions.get(0).locks().size());
    }

    @Test
    void afterItsFirstMinutesANodeThatLearnsNothingAsksEveryTen() {
        missLocks(1);
        jury.runMinutes(14);
        assertEquals(5, jury.questions.size());
        jury.runMinutes(1);
        assertEquals(6, jury.questions.size());
    }

    @Test
    void aSilentNeighbourIsNotAsked() {
        missLocks(1);
        jury.risk.presence().joined(at.peer(9), at.seconds());
        jury.runMinutes(5);
        assertEquals(List.of(), jury.questions);
    }

    @ParameterizedTest
    @CsvSource({"24, false", "25, true"})
    void afterAGapNeighboursAndTheOwnersOfNewLocksAreCompared(int hours, boolean isAsked) {
        jury.offlineHours(hours);
        jury.risk.presence().joined(at.peer(6), at.seconds());
        catchUp.accepted(at.fields(at.lock(5, null, 2, CR)));
        at.receive(at.lock(7, null, 2, CR));
        List<PeerId> asked = accountsAskedWithin(90);
        assertEquals(isAsked, asked.contains(at.peer(5)));
        assertEquals(isAsked, asked.contains(at.peer(6)));
        assertTrue(asked.contains(at.peer(7)), "a waiting lock is reason enough");
    }

    @ParameterizedTest
    @CsvSource({"1, true", "2, false"})
    void anAgreedAccountIsComparedAgainOnlyWhenItPaysThisNode(int payee, boolean isAsked) {
        jury.offlineHours(25);
        jury.reports(0, null, FUNDS);
        jury.runMinutes(20);
        catchUp.accepted(at.fields(at.lock(0, null, payee, CR)));
        assertEquals(isAsked, accountsAskedWithin(5).contains(at.peer(0)));
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, true"})
    void thePayeeOfALockThatArrivesExpiredIsWatched(long late, boolean isAsked) {
        MoneyLock lock = at.fields(at.lock(0, null, 5, CR));
        at.passSeconds(lock.keptUntilSeconds() - at.seconds() + late);
        catchUp.accepted(lock);
        assertEquals(isAsked, accountsAskedWithin(90).contains(at.peer(5)));
    }

    @Test
    void anUnknownAccountIsDroppedAfterTwelveQuestions() {
        jury.offlineHours(25);
        catchUp.doubt(at.peer(5));
        assertEquals(12, Collections.frequency(accountsAskedWithin(300), at.peer(5)));
    }

    @Test
    void anOpeningNeedsTheNamedLockAndWatchesEarlierPayees() {
        Struct first = at.lock(0, null, 5, CR);
        at.receive(first, at.closing(0, first, 5, CR));
        jury.offlineHours(25);
        Struct last = at.lock(0, at.lock(0, first, 2, CR), 2, CR);
        jury.reports(0, last, CR);
        jury.runMinutes(10);
        Stream.of(first, at.closing(0, last, 2, CR), at.writer(2).signed((Struct) last.get(0), List.of()))
                .forEach(other -> assertFalse(jury.opensWith(other)));
        assertTrue(jury.opensWith(last));
        assertTrue(checkpoint().contains(new CatchUpEntry.Corrected(at.seconds(), at.peer(5), 0)));
    }

    private Set<JournalEntry> checkpoint() {
        Checkpoint out = new Checkpoint();
        catchUp.checkpoint(out);
        return Set.copyOf(RecordingJournal.decoded(out));
    }

    @Test
    void everyReplayedEntryIsInTheNextCheckpoint() {
        long now = at.seconds();
        Hash lock = Hash.ofWords(1, 0, 0, 0);
        PeerId peer = at.peer(0);
        List<CatchUpEntry> entries = List.of(
                new CatchUpEntry.Corrected(now, peer, 0),
                new CatchUpEntry.JuryAbsence(now, true),
                new CatchUpEntry.Stale(now, now + DAY),
                new CatchUpEntry.Agreed(now, peer),
                new CatchUpEntry.Sided(now, peer),
                new CatchUpEntry.Disputed(now, lock, peer, 5, at.peers(9)),
                new CatchUpEntry.Spendable(now, lock));
        entries.forEach(catchUp::replay);
        assertEquals(Set.copyOf(entries), checkpoint());
    }

    @Test
    void aJurorSaysNoOnlyIfItHasMissedNothing() {
        at.passMinutes(61);
        Struct lock = at.lock(0, null, 2, CR);
        at.receive(lock);
        Books books = at.ledger.books();
        books.correct(at.peer(0), -FUNDS);
        Hash id = at.id(lock);
        assertEquals(Testimony.OMITTED, Testimony.of(books, id, true, true));
        at.passMinutes(61);
        assertEquals(Optional.of(false), Testimony.of(books, id, true, true).vote());
        assertEquals(Optional.empty(), Testimony.of(books, id, true, false).vote());
        assertEquals(Optional.empty(), Testimony.of(books, id, false, true).vote());
        jury.offlineHours(1);
        assertEquals(Optional.empty(), Testimony.of(books, id, true, true).vote());
    }

    @Test
    void aJurorAbstainsOnlyIfTheQuestionAllowsIt() {
        Hash id = missLocks(1).get(0);
        assertEquals(ValueList.EMPTY, catchUp.answer(List.of(id)));
        assertEquals(
                Testimony.MISSED,
                JurorAnswer.read(catchUp.answer(List.of(id, JurorAnswer.ABSTENTIONS)))
                        .orElseThrow()
                        .on(id));
    }

    @ParameterizedTest
    @CsvSource({"59, false", "61, true"})
    void aNodeHasTakenASideOnlyIfItConfirmedOneOfTheConflictingLocks(int minutesApart, boolean hasTakenSide) {
        Struct first = at.lock(0, null, 2, CR);
        at.receive(first, at.lock(0, first, 2, CR));
        at.passMinutes(minutesApart);
        at.receive(at.lock(0, first, 3, CR)).forEach(jury.risk::accepted);
        at.passMinutes(61);
        assertEquals(hasTakenSide, catchUp.disputes().hasTakenSide(at.peer(0)));
    }
}
