package io.omerta.protocol.risk;

import static io.omerta.protocol.risk.Club.DAY;
import static io.omerta.protocol.risk.Club.NOW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ComplaintsTest {
    private final Club club = new Club();
    private final Complaints book = club.book(0);

    @Test
    void theComplaintsOfSeveralMembersAddUpAndARepeatedOneDoesNot() {
        ComplaintList first = club.accusation(1, NOW, 9);
        assertTrue(book.take(first));
        assertFalse(book.take(first));
        assertTrue(book.take(club.accusation(1, NOW + 5, 9, 9, 9)));
        assertTrue(book.take(club.accusation(2, NOW, 9)));

        assertEquals(2_000, club.weight(book, 9, NOW + 5));
    }

    @Test
    void aMemberThatAccusesEverybodyKeepsItsLatestSixteenAndWeighsNoMore() {
        book.take(club.accusation(1, NOW, IntStream.range(10, 110).toArray()));

        assertEquals(16, book.weightsPermille(NOW, any -> false).size());
        assertEquals(0, club.weight(book, 93, NOW));
        assertEquals(2_000 / 16, club.weight(book, 94, NOW));
    }

    @Test
    void aWithdrawnComplaintCannotBeReplayedEvenAfterAllHaveExpired() {
        Complaints accuser = club.book(1);
        accuser.complain(club.id(9), NOW);
        ComplaintList old = accuser.listOf(club.id(1));
        assertTrue(accuser.withdraw(club.id(9), NOW));
        assertFalse(accuser.withdraw(club.id(9), NOW));
        book.take(accuser.listOf(club.id(1)));
        book.forgetUnlisted();

        assertFalse(book.take(old));
        assertEquals(0, club.weight(book, 9, NOW));
    }

    @Test
    void forgedAlteredForeignAndUnlistedListsAreRefused() {
        ComplaintList genuine = club.accusation(1, NOW, 9);
        ComplaintList byAnother = club.accusation(2, NOW, 8);
        ComplaintList unlisted = club.accusation(3, NOW, 9);
        club.unlisted.add(club.id(3));

        for (ComplaintList list : List.of(
                new ComplaintList(club.id(1), byAnother.number(), byAnother.complaints(), byAnother.signature()),
                new ComplaintList(club.id(1), genuine.number() + 1, genuine.complaints(), genuine.signature()),
                new ComplaintList(club.id(1), genuine.number(), byAnother.complaints(), genuine.signature()),
                club.keys(1, 7).sign(genuine.number(), genuine.complaints()),
                unlisted)) {
            assertFalse(book.take(list), list::toString);
        }
        assertTrue(book.take(genuine));
        assertFalse(club.book(3).complain(club.id(9), NOW));
        assertFalse(book.complain(club.id(0), NOW));
    }

    @Test
    void anExpelledAccuserStopsCountingAtOnce() {
        book.take(club.accusation(1, NOW, 9));
        club.unlisted.add(club.id(1));

        assertEquals(0, club.weight(book, 9, NOW));
        book.forgetUnlisted();
        assertTrue(book.lists().isEmpty());
    }

    @Test
    void aMemberThatAccusesThisNodeOrHasFailedItIsNotBelieved() {
        book.take(club.accusation(1, NOW, 9, 0));
        book.take(club.accusation(2, NOW, 9));

        assertEquals(1_000, club.weight(book, 9, NOW));
        assertEquals(0, book.weightsPermille(NOW, club.id(2)::equals).get(club.id(9)));
    }

    @Test
    void aComplaintCountsForAYearFromItsDateAndAWrongClockDestroysNothing() {
        book.take(club.accusation(1, NOW, 9));

        assertEquals(0, club.weight(book, 9, NOW + 365 * DAY));
        assertEquals(0, club.weight(book, 9, NOW - DAY - 1));
        assertEquals(1_000, club.weight(book, 9, NOW - DAY));
        assertEquals(1_000, club.weight(book, 9, NOW + 365 * DAY - 1));
    }

    @Test
    void anAccuserWhoseClockRanAheadCorrectsItsDatesAndStillOutbidsItsList() {
        Complaints accuser = club.book(1);
        accuser.complain(club.id(8), NOW + 3_000 * DAY);
        book.take(accuser.listOf(club.id(1)));
        accuser.complain(club.id(9), NOW);

        assertTrue(book.take(accuser.listOf(club.id(1))));
        assertEquals(1_000, club.weight(book, 8, NOW));
    }

    @Test
    void aRestoredAccuserOutbidsTheListThatItHasForgotten() {
        book.take(club.accusation(1, NOW, 7, 8));

        assertTrue(book.take(club.accusation(1, NOW + 60, 9)));
    }
}
