package io.omerta.protocol.money.books;

import static io.omerta.protocol.money.books.BooksFixture.CREDIT;
import static io.omerta.protocol.money.books.BooksFixture.HOUR;
import static io.omerta.protocol.money.books.BooksFixture.OTHER;
import static io.omerta.protocol.money.books.BooksFixture.OWNER;
import static io.omerta.protocol.money.books.BooksFixture.PROVIDER;
import static io.omerta.protocol.money.books.BooksFixture.id;
import static io.omerta.protocol.money.books.BooksFixture.lock;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which locks a peer has slept through, and how far what others have found changes its books. */
class BooksMissedTest {
    private static final long STAMP = 10_000;
    private static final MoneyLock LOCK = lock(1, OWNER, null, 0);

    private static Books wokenAt(long seconds) {
        Books books = new Books(new BooksFixture().terms);
        books.awakeFrom(seconds);
        assertTrue(books.hearBeforeClaims(LOCK, List.of(), seconds));
        return books;
    }

    private static boolean isMissedAt(Books books, long seconds) {
        books.advance(seconds);
        assertEquals(books.isMissed(id(1)), books.missed().contains(LOCK));
        return books.isMissed(id(1));
    }

    private static Word word(long paid, long cap) {
        return new Word(paid * CREDIT, cap * CREDIT);
    }

    @Test
    void aLockIsMissedFromTheEndOfItsHourByWhoWokeMoreThanFiveMinutesLate() {
        assertFalse(isMissedAt(wokenAt(300), HOUR));
        assertFalse(isMissedAt(wokenAt(301), HOUR - 1));
        assertTrue(isMissedAt(wokenAt(301), HOUR));
    }

    @Test
    void nobodyIsAskedAboutWhatOthersHaveForgotten() {
        Books books = wokenAt(28 * HOUR);
        assertTrue(isMissedAt(books, 28 * HOUR));
        assertFalse(isMissedAt(books, 28 * HOUR + 1));
    }

    @Test
    void aQuietLockIsMissedOnceItIsClosedOrOverAndUntilItIsSettled() {
        Books open = wokenAt(600);
        assertFalse(isMissedAt(open, 3 * HOUR));
        assertTrue(isMissedAt(open, 3 * HOUR + 1));

        Books closed = wokenAt(600);
        closed.hear(new Claim(id(1), CREDIT, true), 2 * HOUR);
        assertTrue(isMissedAt(closed, 2 * HOUR));
        assertFalse(isMissedAt(closed, 3 * HOUR));
    }

    @Test
    void aNapMattersUntilAnHourAfterTheLastClaimCouldCount() {
        for (long asleep : new long[] {4 * HOUR - 1, 4 * HOUR}) {
            Books books = wokenAt(0);
            books.hear(new Claim(id(1), CREDIT, true), 3 * HOUR);
            books.asleepFrom(asleep);
            assertEquals(asleep < 4 * HOUR, isMissedAt(books, 9 * HOUR));
        }
    }

    @Test
    void claimsHaveAnHourToFollowALockThatComesLate() {
        Books books = new BooksFixture().books;
        books.hearBeforeClaims(LOCK, List.of(), 9 * HOUR);
        assertFalse(books.hearBeforeClaims(LOCK, List.of(), 9 * HOUR));
        books.hear(new Claim(id(1), 5 * CREDIT, false), 10 * HOUR);
        books.advance(12 * HOUR);
        assertEquals(Optional.of(word(0, 5)), books.word(id(1)));
    }

    @Test
    void whatIsAdoptedCountsAtOnceUpToWhatWasSignedAndIsNotTakenBack() {
        Books books = wokenAt(5 * HOUR);
        books.hear(new Claim(id(1), 4 * CREDIT, true), 5 * HOUR);
        assertTrue(books.adopt(id(1), word(0, 10)));
        assertTrue(books.own().counts(id(1)));
        assertTrue(books.adopt(id(1), word(9, 10)));
        assertEquals(4 * CREDIT, books.own().freeMicros(PROVIDER));
        assertTrue(books.adopt(id(1), word(0, 0)));
        assertEquals(96 * CREDIT - STAMP, books.own().freeMicros(OWNER));
        assertFalse(books.adopt(id(1), word(0, 10)));
        assertFalse(books.firm().counts(id(1)));
    }

    @Test
    void ownHearingMakesNoMoneyBeyondWhatWasAdopted() {
        Books books = wokenAt(HOUR);
        books.hear(new Claim(id(1), 5 * CREDIT, false), HOUR);
        books.adopt(id(1), word(0, 3));
        books.advance(9 * HOUR);
        assertEquals(Optional.of(word(3, 3)), books.word(id(1)));
    }

    @Test
    void ofRivalsOneIsAdoptedAndNothingThatIsUnknown() {
        Books books = wokenAt(5 * HOUR);
        books.hear(lock(2, OWNER, null, 0), List.of(), 5 * HOUR);
        assertTrue(books.adopt(id(2), word(0, 10)));
        assertFalse(books.adopt(id(1), word(0, 10)));
        assertFalse(books.adopt(id(3), word(0, 10)));
        assertFalse(isMissedAt(books, 5 * HOUR));
    }

    @Test
    void aCorrectionCoversWhatWaitedForIt() {
        BooksFixture fixture = new BooksFixture();
        MoneyLock poor = fixture.hear(lock(1, OTHER, null, 0));
        fixture.books.advance(2 * HOUR);
        assertFalse(fixture.books.own().counts(id(1)));
        fixture.books.correct(OTHER, 10 * CREDIT + fixture.books.chargeMicros(poor));
        assertTrue(fixture.books.own().counts(id(1)));
        assertTrue(fixture.books.firm().counts(id(1)));
    }
}
