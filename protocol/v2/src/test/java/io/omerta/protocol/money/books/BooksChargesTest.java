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

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Stamps and fees: who gets them, when they come back, and what waits for them. */
class BooksChargesTest {
    private static final long STAMP = 10_000;

    private final BooksFixture fixture = new BooksFixture();
    private final Books books = fixture.books;

    private static MoneyLock of(int number, @Nullable Hash before, long start, long micros, List<PeerId> meters) {
        return new MoneyLock(
                id(number), OWNER, before, PROVIDER, micros, CREDIT, start, start + 3 * HOUR, List.of(), 0, meters);
    }

    private void assertCountsFrom(long seconds, Hash id) {
        books.advance(seconds - 1);
        assertFalse(books.own().counts(id));
        books.advance(seconds);
        assertTrue(books.own().counts(id));
    }

    @Test
    void aLockThatLacksOnlyItsStampCountsWhenItNeedsNone() {
        fixture.pay(fixture.hear(of(1, null, 0, 100 * CREDIT, List.of())));
        assertCountsFrom(30 * DAY, id(1));
    }

    @Test
    void aStampThatComesBackCoversTheNextLock() {
        fixture.pay(fixture.hear(of(1, null, 0, 10 * CREDIT, List.of())));
        fixture.pay(fixture.hear(of(2, id(1), 5 * DAY, 90 * CREDIT - STAMP, List.of())));
        assertCountsFrom(30 * DAY, id(2));
    }

    @Test
    void metersEarnByTheHourAndNotAgainInAnotherLife() {
        MoneyLock metered = fixture.hear(of(1, null, 0, CREDIT, FIVE));
        books.advance(2 * HOUR);
        assertEquals(3 * 200, books.own().freeMicros(FIVE.get(0)));
        assertEquals(List.of(), books.openings());
        assertEquals(3 * 200, fixture.again(List.of(metered)).own().freeMicros(FIVE.get(0)));
    }

    @Test
    void theStampOfALockThatIsNotFirmYetComesBackOnceInAnotherLife() {
        MoneyLock first = fixture.hear(lock(1, OWNER, null, 0));
        MoneyLock second = fixture.hear(lock(2, OWNER, id(1), HOUR));
        MoneyLock third = fixture.hear(lock(3, OWNER, id(2), 3 * DAY));
        books.advance(3 * DAY + HOUR);
        books.fold();
        assertFalse(books.isKnown(id(1)));
        Books again = fixture.again(List.of(first, second, third));
        again.advance(40 * DAY);
        assertEquals(100 * CREDIT, again.own().freeMicros(OWNER));
        assertEquals(100 * CREDIT, again.firm().freeMicros(OWNER));
    }

    @Test
    void whatAForgottenLockHeldIsNotFreeAfterTheLocksThatFollowIt() {
        fixture.pay(fixture.hear(lock(1, OWNER, null, 0)));
        fixture.pay(fixture.hear(lock(2, OWNER, id(1), HOUR)));
        books.advance(3 * DAY);
        books.fold();
        fixture.hear(lock(3, OWNER, id(1), 3 * DAY));
        assertEquals(80 * CREDIT - 2 * STAMP, books.own().freeAfterMicros(id(3)));
    }
}
