package io.omerta.protocol.money.books;

import static io.omerta.protocol.money.books.BooksFixture.CREDIT;
import static io.omerta.protocol.money.books.BooksFixture.HOUR;
import static io.omerta.protocol.money.books.BooksFixture.OWNER;
import static io.omerta.protocol.money.books.BooksFixture.PROVIDER;
import static io.omerta.protocol.money.books.BooksFixture.id;
import static io.omerta.protocol.money.books.BooksFixture.lock;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.money.Beginning;
import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.MoneyLock;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a provider says of a lock that it is asked to offer for. */
class BeginningTest {
    private final BooksFixture fixture = new BooksFixture();
    private final Belief belief = new Belief(fixture.terms, 0);

    private Beginning offered(long micros) {
        fixture.books.advance(0);
        MoneyLock next = new MoneyLock(id(9), OWNER, null, PROVIDER, micros, CREDIT, 0, HOUR, List.of(), 0, List.of());
        return LockChecks.beginningOfNew(next, fixture.books, fixture.books.own(), belief);
    }

    @Test
    void allThatIsCoveredIsServedTheSoonerTheMoreMayBeRisked() {
        long all = 100 * CREDIT - fixture.terms.stampMicros();
        assertEquals(Beginning.LATER, offered(all));
        belief.allow(CREDIT);
        assertEquals(Beginning.SOON, offered(all));
        belief.deal(OWNER, CREDIT, 0);
        assertEquals(Beginning.AT_ONCE, offered(all));
        assertEquals(Beginning.NEVER, offered(all + 1));
    }

    @Test
    void everyHourIsAtRiskOnceALockShouldCountAndDoesNot() {
        MoneyLock covered = fixture.hear(lock(1, OWNER, null, 0));
        MoneyLock uncovered = fixture.hear(lock(2, BooksFixture.OTHER, null, 0));
        Books books = fixture.books;
        long hour = 2 * CREDIT;
        books.advance(HOUR);
        assertEquals(hour, LockChecks.riskMicros(uncovered, books, books.own(), HOUR));
        assertEquals(2 * hour, LockChecks.riskMicros(uncovered, books, books.own(), HOUR + 1));
        assertEquals(hour, LockChecks.riskMicros(covered, books, books.own(), 2 * HOUR));
        assertEquals(3 * hour, LockChecks.riskMicros(covered, books, books.own(), 2 * HOUR + 1));
        books.advance(2 * HOUR);
        assertEquals(hour, LockChecks.riskMicros(covered, books, books.own(), 4 * HOUR));
    }

    @Test
    void aLiarIsNotServed() {
        belief.exclude(OWNER);
        assertEquals(Beginning.NEVER, offered(CREDIT));
    }

    @Test
    void whatWouldBeARivalIsNotServed() {
        fixture.hear(lock(1, OWNER, null, 0));
        assertEquals(Beginning.NEVER, offered(CREDIT));
    }
}
