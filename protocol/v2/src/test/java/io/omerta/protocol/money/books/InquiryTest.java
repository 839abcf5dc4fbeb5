package io.omerta.protocol.money.books;

import static io.omerta.protocol.money.books.BooksFixture.CREDIT;
import static io.omerta.protocol.money.books.BooksFixture.FIVE;
import static io.omerta.protocol.money.books.BooksFixture.HOUR;
import static io.omerta.protocol.money.books.BooksFixture.OTHER;
import static io.omerta.protocol.money.books.BooksFixture.OWNER;
import static io.omerta.protocol.money.books.BooksFixture.RICH;
import static io.omerta.protocol.money.books.BooksFixture.id;
import static io.omerta.protocol.money.books.BooksFixture.lock;
import static io.omerta.protocol.money.books.BooksFixture.peer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.Claim;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What a peer that has slept through a lock of ten credits, and sees a receipt for five, makes of answers. */
class InquiryTest {
    private static final long WOKEN = 4 * HOUR;

    private final Books books = new Books(new BooksFixture().terms);
    private final Belief belief = new Belief(books.terms(), 0);
    private final Inquiry inquiry = new Inquiry(books);

    InquiryTest() {
        FIVE.forEach(member -> belief.deal(member, CREDIT, 0));
        books.awakeFrom(WOKEN);
        books.hearBeforeClaims(lock(1, OWNER, null, 0), List.of(), WOKEN);
        books.hear(new Claim(id(1), 5 * CREDIT, false), WOKEN);
    }

    private static Word word(long paid, long cap) {
        return new Word(paid * CREDIT, cap * CREDIT);
    }

    private void say(@Nullable Word word, boolean isSure, int... members) {
        for (int member : members) {
            inquiry.hear(FIVE.get(member), id(1), word, isSure);
        }
    }

    private @Nullable Word decided() {
        return inquiry.decide(Jury.of(OTHER, belief, 3, WOKEN)).get(id(1));
    }

    @Test
    void theMajorityDecidesWhetherALockStandsAndAnswersStayUntilTheyAreReplaced() {
        say(word(5, 5), true, 0, 1);
        say(null, true, 2, 3);
        assertNull(decided());
        assertEquals(1, inquiry.open().size());
        say(word(5, 5), true, 2);
        assertEquals(word(5, 5), decided());
        assertTrue(inquiry.isSure(id(1)));
    }

    @Test
    void aMinorityMovesNeitherWhatIsPaidNorWhatIsHeld() {
        say(word(5, 0), true, 0, 1);
        say(word(2, 8), true, 2, 3);
        say(null, false, 4);
        assertEquals(word(2, 8), decided());
    }

    @Test
    void whoIsUnsureAbstainsOnlyWhileItHoldsTheMoneyBack() {
        say(word(5, 10), true, 0, 1);
        say(word(0, 4), false, 2, 3);
        assertEquals(word(0, 10), decided());
        say(word(0, 5), false, 2, 3);
        assertEquals(word(5, 10), decided());
    }

    @Test
    void answersFromBeforeANapDecideNothing() {
        say(word(5, 5), true, 0, 1, 2);
        inquiry.forget();
        assertNull(decided());
    }

    @Test
    void whatStaysHeldUpIsAskedAboutUntilMostAreSureOfItAfterAllClaims() {
        say(word(0, 5), true, 0, 1, 2);
        assertEquals(word(0, 5), decided());
        assertNull(decided());
        assertFalse(inquiry.isSure(id(1)), "a claim could still come");

        books.advance(WOKEN + 1);
        say(word(0, 5), true, 0, 1);
        say(word(0, 5), false, 2, 3);
        assertNull(decided());
        assertFalse(inquiry.isSure(id(1)), "half are not sure");

        say(word(0, 5), true, 2);
        assertNull(decided());
        assertEquals(List.of(), inquiry.open());
        assertTrue(inquiry.isSure(id(1)));
    }

    @Test
    void nobodySitsOnItsOwnJury() {
        assertEquals(
                FIVE.subList(1, 5),
                List.copyOf(
                        Jury.of(FIVE.get(0), belief, 3, WOKEN).beliefMicros().keySet()));
    }

    @Test
    void aSeatWeighsAtMostTheLowerMedianOfTheJury() {
        long[] credits = {25, 25, 30, 1_000, 1_000, 1_000};
        Map<PeerId, Long> members = new TreeMap<>();
        for (int i = 0; i < credits.length; i++) {
            members.put(peer(i), credits[i] * CREDIT);
        }
        Jury jury = new Jury(members, 1, true);
        assertTrue(jury.finds(Map.of(peer(0), true, peer(1), true), yes -> yes, any -> true));
        assertFalse(jury.finds(Map.of(peer(5), true), yes -> yes, any -> true));
        members.put(peer(2), 1_000 * CREDIT);
        assertFalse(new Jury(members, 1, true).finds(Map.of(peer(0), true, peer(1), true), yes -> yes, any -> true));
    }

    @Test
    void withoutTheRuleOfWeightsOneYesDecides() {
        Jury jury = new Jury(Map.of(OWNER, 1L, RICH, CREDIT), 2, false);
        assertTrue(jury.finds(Map.of(OWNER, true, RICH, false), yes -> yes, any -> true));
        assertFalse(jury.finds(Map.of(RICH, false), yes -> yes, any -> true));
    }
}
