package io.omerta.protocol.money.ledger;

import static io.omerta.protocol.money.MoneyTerms.DAY;
import static io.omerta.protocol.money.MoneyTerms.HOUR;
import static io.omerta.protocol.money.ledger.LedgerFixture.CR;
import static io.omerta.protocol.money.ledger.LedgerFixture.FUNDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.gossip.Mark;
import io.omerta.protocol.money.books.Opening;
import io.omerta.protocol.money.books.Word;
import io.omerta.protocol.money.journal.BalanceChange;
import io.omerta.protocol.money.journal.CatchUpEntry;
import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.journal.JournalEntry;
import io.omerta.protocol.money.journal.LedgerEntry;
import io.omerta.protocol.money.journal.RecordingJournal;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which locks wait, enter, are gossiped and are dropped. */
class HeldLocksTest {
    private final LedgerFixture at = new LedgerFixture(9, 1);
    private final Ledger ledger = at.ledger;
    private final Struct first = at.lock(0, null, 1, CR);
    private final Struct second = at.lock(0, first, 2, CR);
    private final Struct third = at.lock(0, second, 1, CR);
    private final long deadline = at.fields(first).deadlineSeconds();
    private final long expiry = at.fields(first).keptUntilSeconds();

    @BeforeEach
    void goOnline() {
        ledger.onlineFrom(at.seconds(), 0);
    }

    private void passUntil(long seconds) {
        at.passSeconds(seconds - at.seconds());
        ledger.prune();
        ledger.expire(true);
    }

    private Held held(Struct lock) {
        return ledger.held(at.id(lock));
    }

    private void openWith(Struct lock) {
        ledger.open(new Opening(
                at.peer(0), at.fields(lock).before(), 50 * CR, 50 * CR, false, false, List.of(), List.of()));
        ledger.enterFirst(at.statement(lock));
    }

    private Ledger restarted() {
        Checkpoint out = new Checkpoint();
        ledger.checkpoint(out);
        Ledger next = new LedgerFixture(9, 1).ledger;
        next.onlineFrom(LedgerFixture.FOUNDED_SECONDS, 0);
        for (JournalEntry entry : RecordingJournal.decoded(out)) {
            if (entry instanceof CatchUpEntry.Corrected corrected) {
                next.correct(corrected);
            } else {
                next.replay((LedgerEntry) entry);
            }
        }
        next.books().advance(at.seconds());
        next.books().requireInvariants("after a restart");
        return next;
    }

    private List<Held> closedBy(int party) {
        List<Held> locks = new ArrayList<>();
        ledger.held().closedBy(at.peer(party)).forEach(locks::add);
        return locks;
    }

    private void correct(long micros) {
        ledger.correct(new CatchUpEntry.Corrected(at.seconds(), at.peer(0), micros));
    }

    private List<Long> keptCorrections() {
        Checkpoint out = new Checkpoint();
        ledger.checkpoint(out);
        return RecordingJournal.decoded(out).stream()
                .filter(entry -> entry instanceof BalanceChange change && change.seconds() > 0)
                .map(entry -> ((BalanceChange) entry).micros())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"3600, false, false", "3601, true, false", "86400, true, false", "86401, true, true"})
    void anAbsenceMattersAfterAnHourAndLeavesAGapAfterADay(long seconds, boolean wasOffline, boolean hasGap) {
        ledger.absences().add(seconds);
        assertEquals(wasOffline, ledger.absences().wasOffline());
        assertEquals(hasGap, ledger.absences().hasGap());
    }

    @ParameterizedTest
    @CsvSource({"13, -1, NEW, true", "13, 0, NEW, false", "14, 0, NEW, false", "14, 1, REFUSED, false"})
    void aLateLockIsConfirmedForThirteenDaysAndAcceptedForFourteen(
            long days, long seconds, Outcome outcome, boolean isConfirmed) {
        passUntil(deadline + days * DAY + seconds);
        assertEquals(outcome, ledger.receive(first));
        at.passMinutes(61);
        assertEquals(isConfirmed, ledger.books().own().counts(at.id(first)));
    }

    @ParameterizedTest
    @CsvSource({"0, 0, REFUSED", "1, 0, NEW", "0, 1, NEW"})
    void aLockThatExpiredDuringAnAbsenceIsLeftToTheJury(long leftLater, long returnedEarlier, Outcome outcome) {
        ledger.offlineFrom(deadline + leftLater);
        ledger.onlineFrom(expiry - returnedEarlier, 2 * DAY);
        passUntil(expiry + 1);
        assertEquals(outcome, ledger.receive(first));
    }

    @Test
    void gossipEndsAfterTheLastSecondOfALock() {
        at.receive(first);
        passUntil(expiry);
        assertEquals(Outcome.NEW, ledger.receive(at.closing(0, first, 1, 5)));
        assertEquals(1, ledger.held().marks().size());
        assertEquals(Outcome.WAITS, ledger.receive(third));
        passUntil(expiry + 1);
        assertEquals(0, ledger.held().marks().size());
        assertEquals(Outcome.REFUSED, ledger.receive(at.closing(0, first, 1, 6)));
        ledger.retryWaiting();
        assertEquals(0, ledger.waiting().size());
    }

    @Test
    void aLateLockIsGossipedForADay() {
        passUntil(expiry);
        at.receive(first);
        passUntil(expiry + DAY + 1);
        assertEquals(1, ledger.held().marks().size());
        passUntil(expiry + DAY + 2);
        assertEquals(0, ledger.held().marks().size());
    }

    @Test
    void conflictingLocksAreGossipedAsLongAsAnyOfThem() {
        at.receive(first);
        passUntil(expiry + 1);
        at.receive(at.lock(0, null, 3, CR));
        assertEquals(2, ledger.held().marks().size());
        at.passMinutes(1);
        Struct surplus = at.lock(0, null, 4, CR);
        assertEquals(Outcome.REFUSED, ledger.receive(surplus));
        assertEquals(at.fields(surplus).keptUntilSeconds(), held(first).gossipedUntilSeconds());
    }

    @Test
    void anOldLockIsGossipedAsLongAsTheOneThatItConflictsWith() {
        at.passMinutes(5);
        at.receive(at.lock(0, null, 3, CR), first);
        assertEquals(expiry + 300, held(first).gossipedUntilSeconds());
    }

    @Test
    void aLockHasSlotsForTwoClosingsAndOneReceiptPerStep() {
        at.receive(first);
        StatementWriter owner = at.writer(0);
        assertEquals(
                List.of(Outcome.NEW, Outcome.KNOWN, Outcome.NEW, Outcome.NEW, Outcome.KNOWN),
                Stream.of(
                                owner.receipt(at.id(first), 0),
                                owner.receipt(at.id(first), 1),
                                at.closing(0, first, 1, 0),
                                at.closing(0, first, 1, 1),
                                at.closing(0, first, 1, 2))
                        .map(ledger::receive)
                        .toList());
    }

    @Test
    void aPrunedLockLeavesEveryIndexAndFreesItsBytes() {
        at.receive(
                first,
                second,
                third,
                at.closing(0, first, 1, 5),
                at.closing(0, third, 1, 5),
                at.closing(0, second, 2, 5));
        Held oldest = held(first);
        assertEquals(List.of(held(second), held(third), oldest), closedBy(0));
        assertEquals(List.of(held(third), oldest), closedBy(1));
        Stream.of(first, second, third)
                .forEach(lock -> assertSame(held(lock), ledger.held().named(Mark.of(at.id(lock)))));
        passUntil(expiry + 1);
        assertEquals(List.of(held(third)), closedBy(0));
        assertEquals(List.of(held(third)), closedBy(1));
        assertEquals(List.of(), closedBy(2));
        assertNull(ledger.held().named(Mark.of(at.id(first))));
        assertEquals(ByteString.EMPTY, oldest.bytes());
        assertEquals(ByteString.EMPTY, oldest.claim(0).bytes());
        passUntil(expiry + HOUR);
        assertEquals(List.of(new LedgerEntry.Resumed(expiry + 1, true)), at.disk.entries);
    }

    @Test
    void aReplayPrunesWhereTheNodeDid() {
        at.receive(first, second);
        ledger.replay(new LedgerEntry.Resumed(expiry + 1, true));
        assertNull(held(first));
    }

    @Test
    void waitingLocksAreAdmittedOnlyAsAnUnbrokenChain() {
        Struct uncovered = at.lock(0, first, 2, FUNDS);
        Struct last = at.lock(0, uncovered, 3, CR);
        WaitingChains waiting = ledger.waiting();
        at.receive(last, uncovered, at.closing(0, last, 3, 5));
        assertEquals(3, waiting.size());
        assertEquals(at.peers(0), waiting.accounts());
        assertEquals(Set.copyOf(at.peers(2, 3)), waiting.providers());
        assertFalse(waiting.connects(at.id(last)));
        assertFalse(ledger.admitChain(at.id(last)));
        assertFalse(ledger.admitChain(at.id(third)));
        at.receive(first);
        assertTrue(waiting.connects(at.id(last)));
        assertEquals(
                List.of(at.fields(first)), waiting.predecessors(at.fields(last)).toList());
        assertTrue(ledger.admitChain(at.id(last)));
        assertEquals(0, waiting.size());
        assertTrue(held(last).isClosed());
    }

    @Test
    void theOldestWaitingClaimsGiveWay() {
        WaitingStatements waiting = new WaitingStatements();
        IntStream.rangeClosed(0, 4_096).forEach(i -> waiting.addClaim(Hash.ofWords(i, 0, 0, 0), ByteString.EMPTY));
        IntStream.range(0, 99).forEach(i -> waiting.addClaim(Hash.ofWords(1, 0, 0, 0), ByteString.of(new byte[i])));
        assertEquals(4_096, waiting.size());
        assertEquals(List.of(), waiting.takeClaims(Hash.ofWords(0, 0, 0, 0)));
        assertEquals(65, waiting.takeClaims(Hash.ofWords(1, 0, 0, 0)).size());
    }

    @Test
    void locksBeforeAnOpeningAreHeldOutsideTheLedgerUntilTheyExpire() {
        at.receive(second, at.closing(0, second, 2, 5), at.closing(0, third, 1, 5));
        openWith(third);
        assertEquals(Outcome.KNOWN, ledger.receive(first));
        assertEquals(0, ledger.waiting().size());
        assertEquals(
                3,
                ledger.takeEvents().stream()
                        .filter(event -> event instanceof LedgerEvent.AncestorHeld held && held.isGossiped())
                        .count());
        assertEquals(1, at.disk.all(LedgerEntry.Opened.class).size());
        for (Ledger it : List.of(ledger, restarted())) {
            assertEquals(1, it.books().lockCount());
            assertEquals(3, it.held().marks().size());
            assertTrue(
                    it.held(at.id(second)).isClosed() && it.held(at.id(second)).isAncestor());
            assertTrue(it.precedesOpening(at.peer(0), at.id(first)));
            assertFalse(it.precedesOpening(at.peer(0), at.id(third)));
        }
        passUntil(expiry + 1);
        ledger.expire(false);
        assertEquals(1, ledger.held().size());
    }

    @Test
    void anAncestorCanOpenItsAccountAgain() {
        at.receive(first, second);
        openWith(third);
        assertTrue(held(second).isAncestor());
        openWith(second);
        assertFalse(held(second).isAncestor());
        assertEquals(3, ledger.held().marks().size());
        passUntil(expiry + 2 * DAY);
        assertNotNull(held(second), "the account's last lock must not expire with its former copy");
    }

    @Test
    void anExpiredAncestorIsTakenOnlyAsARequestedLink() {
        Struct unrelated = at.lock(0, third, 5, CR);
        passUntil(expiry + 1);
        openWith(third);
        assertEquals(Outcome.REFUSED, ledger.receive(second));
        assertEquals(List.of(), ledger.takeRequests());
        at.receive(at.lock(0, unrelated, 1, CR));
        assertEquals(List.of(at.id(second)), ledger.takeRequests());
        assertEquals(List.of(), ledger.takeRequests());
        assertEquals(Outcome.KNOWN, ledger.receive(second));
        assertTrue(held(second).isRetired);
        passUntil(expiry + DAY);
        assertNotNull(held(second));
        passUntil(expiry + DAY + 1);
        assertNull(held(second));
    }

    @Test
    void aLinkThatArrivesIsNoLongerRequested() {
        openWith(third);
        at.receive(first);
        assertEquals(List.of(at.id(second)), ledger.takeRequests());
        at.receive(first, second);
        assertEquals(List.of(), ledger.takeRequests());
    }

    @Test
    void aFindingSurvivesARestart() {
        at.receive(first, at.closing(0, first, 1, 5));
        at.passMinutes(1);
        ledger.books().adopt(at.id(first), new Word(5, 5));
        ledger.recordFinding(at.id(first));
        Ledger next = restarted();
        assertEquals(5, next.books().own().freeMicros(at.peer(1)));
        assertEquals(at.disk.entries, next.held(at.id(first)).adopted());
    }

    @Test
    void aCorrectionKeepsItsTimeWhileAnEarlierLockIsHeld() {
        at.receive(first);
        correct(3);
        at.passMinutes(130);
        correct(-FUNDS);
        correct(0);
        correct(7);
        assertEquals(List.of(-FUNDS, 7L), keptCorrections());
        assertTrue(restarted().books().own().counts(at.id(first)));
        assertEquals(at.freeMicros(0), restarted().books().own().freeMicros(at.peer(0)));
        passUntil(expiry);
        correct(CR);
        correct(CR);
        assertEquals(List.of(-FUNDS, 7L, 2 * CR), keptCorrections());
        at.receive(at.lock(0, first, 1, CR));
        passUntil(expiry + DAY);
        assertEquals(List.of(), keptCorrections());
    }

    @Test
    void aLockCanSpendTheWholeBalance() {
        assertEquals(Outcome.WAITS, ledger.receive(at.lock(0, null, 1, FUNDS - 9_999)));
        assertEquals(Outcome.NEW, ledger.receive(at.lock(0, null, 1, FUNDS - 10_000)));
    }

    @Test
    void aPostdatedLockKeepsNoThirdSuccessorOut() {
        Value later = new Value.Timestamp(1_000 * (at.seconds() + 60));
        at.receive(first, at.amended(0, at.lock(0, null, 2, CR), "start", later));
        assertEquals(Outcome.WAITS, ledger.receive(at.amended(0, first, "start", later)));
        assertEquals(Outcome.NEW, ledger.receive(at.lock(0, null, 3, CR)));
    }

    @Test
    void anUncoveredLockIsConfirmedOnceMoneyArrivesAfterARestart() {
        at.receive(first);
        correct(-FUNDS);
        at.passMinutes(130);
        Ledger next = restarted();
        assertEquals(3, next.books().uncovered(at.id(first)));
        next.books().correct(at.peer(0), FUNDS);
        assertTrue(next.books().firm().counts(at.id(first)));
    }
}
