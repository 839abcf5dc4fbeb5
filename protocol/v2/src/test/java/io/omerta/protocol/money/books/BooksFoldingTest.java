package io.omerta.protocol.money.books;

import static io.omerta.protocol.money.books.BooksFixture.CREDIT;
import static io.omerta.protocol.money.books.BooksFixture.DAY;
import static io.omerta.protocol.money.books.BooksFixture.FIVE;
import static io.omerta.protocol.money.books.BooksFixture.HOUR;
import static io.omerta.protocol.money.books.BooksFixture.OWNER;
import static io.omerta.protocol.money.books.BooksFixture.PROVIDER;
import static io.omerta.protocol.money.books.BooksFixture.id;
import static io.omerta.protocol.money.books.BooksFixture.lock;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.Settled;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Locks that ended long ago are forgotten, and nothing else changes. */
class BooksFoldingTest {
    private static final long STAMP = 10_000;
    private static final long FEE = 200;

    private final BooksFixture fixture = new BooksFixture();
    private final Books books = fixture.books;

    @Test
    void anAccountThatBuysAgainAfterAnIdleMonthBecomesFirm() {
        fixture.pay(fixture.hear(lock(1, OWNER, null, 0)));
        fixture.hear(lock(2, OWNER, id(1), 40 * DAY));
        books.advance(40 * DAY + HOUR + 600);
        books.fold();
        assertFalse(books.isKnown(id(1)));
        books.advance(40 * DAY + 3 * HOUR);
        assertTrue(books.reliesAlone(id(2)));
    }

    @Test
    void aLockIsForgottenADayAfterAllAboutItIsSettledIfTheNextOneCounts() {
        MoneyLock first = fixture.hear(lock(1, OWNER, null, 0));
        fixture.pay(first);
        books.advance(40 * HOUR);
        books.fold();
        assertTrue(books.isKnown(id(1)), "it is the account's last");
        fixture.hear(lock(2, OWNER, id(1), 40 * HOUR));
        books.advance(41 * HOUR);
        books.fold();
        assertTrue(books.isKnown(id(1)), "the next one is not firm yet");
        // Heard in a second that was settled already, it counts a second later.
        books.advance(42 * HOUR + 1);
        books.fold();
        assertFalse(books.isKnown(id(1)));
        assertTrue(books.isKnown(id(2)));
        assertEquals(80 * CREDIT - 2 * STAMP, books.own().freeMicros(OWNER));
        assertEquals(80 * CREDIT - 2 * STAMP, books.own().freeAfterMicros(id(2)));
        assertEquals(10 * CREDIT, books.own().freeMicros(PROVIDER));
        assertEquals(id(2), books.lastCounted(OWNER).orElseThrow());
        assertFalse(books.mayFollow(lock(9, OWNER, null, 42 * HOUR)), "nothing rivals what is forgotten");
        assertFalse(books.hear(lock(9, OWNER, null, 42 * HOUR), List.of(), 43 * HOUR));
    }

    @Test
    void aLockIsKeptForADayAndAnHourAfterTheEndOfAllClaims() {
        fixture.hear(lock(1, OWNER, null, 0));
        fixture.hear(lock(2, OWNER, id(1), HOUR));
        long settled = HOUR + 2 * HOUR + HOUR + DAY;
        books.advance(settled - 1);
        books.fold();
        assertTrue(books.isKnown(id(1)));
        books.advance(settled);
        books.fold();
        assertFalse(books.isKnown(id(1)));
    }

    @Test
    void anotherLifeGoesOnWithStampsAndFees() {
        List<MoneyLock> locks = new ArrayList<>();
        for (int number = 1; number <= 6; number++) {
            MoneyLock next = lock(number, OWNER, number == 1 ? null : id(number - 1), number * DAY, FIVE, number * DAY);
            locks.add(fixture.hear(next));
            fixture.pay(next);
        }
        books.advance(7 * DAY);
        books.fold();
        assertFalse(books.isKnown(id(4)));
        long left = 40 * CREDIT - 6 * (STAMP + 5 * FEE);
        assertEquals(left, books.own().freeMicros(OWNER));
        Books again = new Books(fixture.terms);
        again.awakeFrom(0);
        books.openings().forEach(again::open);
        for (MoneyLock lock : locks) {
            if (books.isKnown(lock.id())) {
                again.hear(lock, FIVE, lock.startSeconds());
                again.hear(new Claim(lock.id(), 10 * CREDIT, true), lock.startSeconds() + HOUR / 2);
            }
        }
        again.advance(7 * DAY);
        for (Books one : List.of(books, again)) {
            for (Settled settled : List.of(one.own(), one.firm())) {
                assertEquals(left, settled.freeMicros(OWNER));
                assertEquals(60 * CREDIT, settled.freeMicros(PROVIDER));
                assertEquals(6 * FEE, settled.freeMicros(FIVE.get(4)));
            }
            one.advance(34 * DAY - 1);
            assertEquals(left + 3 * STAMP, one.own().freeMicros(OWNER));
            one.advance(34 * DAY);
            assertEquals(left + 4 * STAMP, one.firm().freeMicros(OWNER));
            one.advance(40 * DAY);
            assertEquals(left + 6 * STAMP, one.own().freeMicros(OWNER));
            assertEquals(left + 6 * STAMP, one.firm().freeMicros(OWNER));
        }
    }

    @Test
    void whoWasContestedNeverPaysAgainAlsoWhenTheRivalsAreForgotten() {
        List<MoneyLock> rivals = List.of(lock(1, OWNER, null, 0), lock(2, OWNER, null, 60));
        rivals.forEach(fixture::hear);
        books.advance(30 * DAY - 1);
        books.fold();
        assertTrue(books.isKnown(id(1)));
        assertFalse(books.isEnded(OWNER));
        books.advance(30 * DAY);
        books.fold();
        assertFalse(books.isKnown(id(1)) || books.isKnown(id(2)));
        assertTrue(books.isEnded(OWNER));
        for (Books one : List.of(books, fixture.again(rivals))) {
            assertTrue(one.isEnded(OWNER));
            one.hear(lock(3, OWNER, null, 31 * DAY), List.of(), 31 * DAY);
            one.advance(32 * DAY);
            assertFalse(one.own().counts(id(3)) || one.firm().counts(id(3)));
        }
    }

    @Test
    void whatWasPaidBeforeAnAccountWasContestedStaysPaidInAnotherLife() {
        MoneyLock paid = fixture.hear(lock(1, OWNER, null, 0));
        fixture.pay(paid);
        fixture.hear(lock(2, OWNER, id(1), DAY));
        fixture.hear(lock(3, OWNER, id(1), DAY + 60));
        books.advance(31 * DAY);
        books.fold();
        for (Books one : List.of(books, fixture.again(List.of(paid)))) {
            assertTrue(one.isEnded(OWNER));
            for (Settled settled : List.of(one.own(), one.firm())) {
                assertEquals(10 * CREDIT, settled.freeMicros(PROVIDER));
                assertEquals(90 * CREDIT, settled.freeMicros(OWNER));
            }
            assertEquals(id(1), one.lastCounted(OWNER).orElseThrow());
        }
    }

    @Test
    void anAccountDoesNotEndWhileItsLastLockIsOpen() {
        fixture.hear(lock(1, OWNER, null, 30 * DAY));
        books.hear(lock(2, OWNER, id(1), 0), List.of(), 30 * DAY);
        books.hear(lock(3, OWNER, id(1), 0), List.of(), 30 * DAY);
        books.advance(30 * DAY + 2 * HOUR);
        books.fold();
        assertFalse(books.isEnded(OWNER));
        books.advance(32 * DAY);
        books.fold();
        assertTrue(books.isEnded(OWNER));
    }

    @Test
    void whatIsOnlyNotCoveredIsKept() {
        MoneyLock dear =
                new MoneyLock(id(1), OWNER, null, PROVIDER, 200 * CREDIT, CREDIT, 0, HOUR, List.of(), 0, List.of());
        books.hear(dear, List.of(), 0);
        books.advance(60 * DAY);
        books.fold();
        assertTrue(books.isKnown(id(1)));
        assertFalse(books.isEnded(OWNER));
    }

    @Test
    void whatNeverWasFirmEndsTheFirmBooksOfItsAccountAlone() {
        List<MoneyLock> locks = new ArrayList<>(List.of(lock(1, OWNER, null, 0)));
        locks.forEach(fixture::hear);
        // Contested after its first hour, before its second was over.
        books.hear(lock(9, OWNER, null, 0), List.of(), HOUR + 600);
        for (int number = 2; number <= 3; number++) {
            locks.add(fixture.hear(lock(number, OWNER, id(number - 1), number * DAY)));
        }
        books.advance(20 * DAY);
        books.fold();
        assertTrue(books.isKnown(id(1)), "as long as its stamp bounds how many there are");
        books.advance(31 * DAY);
        books.fold();
        assertFalse(books.isKnown(id(1)) || books.isKnown(id(9)));
        for (Books one : List.of(books, fixture.again(locks))) {
            assertTrue(one.own().counts(id(3)));
            assertFalse(one.firm().counts(id(3)));
            assertEquals(100 * CREDIT, one.firm().freeMicros(OWNER));
            one.hear(lock(4, OWNER, id(3), 40 * DAY), List.of(), 40 * DAY);
            one.advance(41 * DAY);
            assertTrue(one.own().counts(id(4)));
            assertFalse(one.firm().counts(id(4)));
        }
    }

    @Test
    void anAccountThatIsSettledMayBeginWithWhatOthersSay() {
        assertTrue(books.isSettled(OWNER));
        fixture.hear(lock(1, OWNER, null, 0));
        books.advance(4 * HOUR);
        assertFalse(books.isSettled(OWNER));
        books.advance(5 * HOUR);
        assertTrue(books.isSettled(OWNER));
        books.open(new Opening(OWNER, id(7), 50 * CREDIT, 50 * CREDIT, false, false, List.of(), List.of()));
        assertFalse(books.isKnown(id(1)));
        assertEquals(id(7), books.lastCounted(OWNER).orElseThrow());
        fixture.hear(lock(8, OWNER, id(7), 6 * HOUR));
        assertFalse(books.isSettled(OWNER));
        books.advance(8 * HOUR);
        assertTrue(books.firm().counts(id(8)));
        assertEquals(40 * CREDIT - STAMP, books.own().freeMicros(OWNER));
    }
}
