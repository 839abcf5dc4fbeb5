package io.omerta.protocol.money.books;

import static io.omerta.protocol.money.MoneyTerms.HOUR;
import static io.omerta.protocol.money.books.BooksFixture.CREDIT;
import static io.omerta.protocol.money.books.BooksFixture.FIVE;
import static io.omerta.protocol.money.books.BooksFixture.OWNER;
import static io.omerta.protocol.money.books.BooksFixture.PROVIDER;
import static io.omerta.protocol.money.books.BooksFixture.id;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PendingTest {
    private final BooksFixture fixture = new BooksFixture();
    private final Books books = fixture.books;
    private final MoneyLock lock =
            fixture.hear(new MoneyLock(id(1), OWNER, null, PROVIDER, 64 * CREDIT, CREDIT, 0, 2 * HOUR, FIVE, 0, FIVE));

    @Test
    void feesArePendingUntilTheLockIsConfirmed() {
        assertEquals(600, books.pendingMicros().get(FIVE.get(0)));
        books.advance(HOUR);
        assertEquals(Map.of(), books.pendingMicros());
    }

    @Test
    void aClosingLeavesTheRestOfThePayAndTheRemainderPending() {
        books.hear(new Claim(id(1), CREDIT, false), 0);
        books.hear(new Claim(id(1), 4 * CREDIT, true), HOUR);
        books.advance(2 * HOUR - 1);
        assertEquals(Map.of(OWNER, 60 * CREDIT, PROVIDER, 3 * CREDIT), books.pendingMicros());
        books.advance(2 * HOUR);
        assertEquals(Map.of(), books.pendingMicros());
    }

    @Test
    void theRemainderOfAnUnclosedLockIsPendingInTheHourAfterItsDeadline() {
        books.hear(new Claim(id(1), CREDIT, false), 0);
        books.advance(lock.deadlineSeconds() - 1);
        assertEquals(Map.of(), books.pendingMicros());
        books.advance(lock.deadlineSeconds());
        assertEquals(Map.of(OWNER, 63 * CREDIT), books.pendingMicros());
        long before = books.own().freeMicros(OWNER);
        books.advance(lock.deadlineSeconds() + HOUR);
        assertEquals(before + 63 * CREDIT, books.own().freeMicros(OWNER));
        assertEquals(Map.of(), books.pendingMicros());
    }

    @Test
    void theClaimsOnADoubtedLockArePendingOnceTheJuryHasConfirmedIt() {
        books.doubt(id(1));
        books.hear(new Claim(id(1), CREDIT, false), 0);
        assertEquals(Map.of(), books.pendingMicros());
        books.adopt(id(1), new Word(0, 64 * CREDIT));
        assertEquals(Map.of(PROVIDER, CREDIT), books.pendingMicros());
    }

    @Test
    void aLateClaimBecomesUnassignedWhenItsLockExpires() {
        books.hear(new Claim(id(1), CREDIT, false), 4 * HOUR);
        books.advance(5 * HOUR);
        assertEquals(Map.of(), books.pendingMicros());
        books.advance(lock.keptUntilSeconds());
        assertEquals(10_000, books.unassignedMicros());
        books.advance(lock.keptUntilSeconds() + 1);
        assertEquals(CREDIT + 10_000, books.unassignedMicros());
    }
}
