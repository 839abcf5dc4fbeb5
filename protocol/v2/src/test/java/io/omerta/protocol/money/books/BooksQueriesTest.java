package io.omerta.protocol.money.books;

import static io.omerta.protocol.money.books.BooksFixture.CREDIT;
import static io.omerta.protocol.money.books.BooksFixture.FIVE;
import static io.omerta.protocol.money.books.BooksFixture.HOUR;
import static io.omerta.protocol.money.books.BooksFixture.OTHER;
import static io.omerta.protocol.money.books.BooksFixture.OWNER;
import static io.omerta.protocol.money.books.BooksFixture.PROVIDER;
import static io.omerta.protocol.money.books.BooksFixture.RICH;
import static io.omerta.protocol.money.books.BooksFixture.id;
import static io.omerta.protocol.money.books.BooksFixture.lock;
import static io.omerta.protocol.money.books.BooksFixture.peer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a peer asks its books about lines of locks, and about locks that are still to come. */
class BooksQueriesTest {
    private final BooksFixture fixture = new BooksFixture();
    private final Books books = fixture.books;

    @Test
    void theLastLockIsTheEndOfTheLineThatWasHeardFirst() {
        assertEquals(Optional.empty(), books.lastLock(OWNER));
        assertEquals(Optional.empty(), books.lastCounted(OWNER));
        assertEquals(Optional.empty(), books.lastFirm(OWNER));
        MoneyLock first = fixture.hear(lock(1, OWNER, null, 0));
        assertEquals(id(1), books.lastLock(OWNER).orElseThrow().id());
        assertEquals(Optional.empty(), books.lastCounted(OWNER));
        MoneyLock second = fixture.hear(lock(2, OWNER, id(1), HOUR));
        MoneyLock rival = fixture.hear(lock(3, OWNER, id(1), HOUR + 10));
        fixture.hear(lock(4, OWNER, id(9), HOUR + 20));
        assertEquals(id(2), books.lastLock(OWNER).orElseThrow().id());
        assertEquals(
                List.of(id(3)), books.rivals(second).stream().map(MoneyLock::id).toList());
        assertEquals(List.of(), books.rivals(first));
        assertTrue(books.isFollowed(rival));
        assertFalse(books.isFollowed(first));
        books.advance(HOUR + 20);
        assertEquals(id(1), books.lastCounted(OWNER).orElseThrow());
        assertEquals(Optional.empty(), books.lastFirm(OWNER));
        books.advance(2 * HOUR);
        assertEquals(id(1), books.lastFirm(OWNER).orElseThrow().id());
    }

    @Test
    void aLineIsContestedFromItsFirstRivalOnUnlessThatCameTooLate() {
        assertFalse(books.isUncontested(id(1)));
        fixture.hear(lock(1, OWNER, null, 0));
        fixture.hear(lock(2, OWNER, id(1), 60));
        assertTrue(books.isUncontested(id(2)));
        fixture.hear(lock(3, OWNER, null, 120));
        assertFalse(books.isUncontested(id(1)) || books.isUncontested(id(2)) || books.isUncontested(id(3)));
        fixture.hear(lock(5, RICH, null, 120));
        books.hear(lock(6, RICH, null, 120), List.of(), 120 + HOUR + 1);
        fixture.hear(lock(7, RICH, id(5), 3 * HOUR));
        assertTrue(books.isUncontested(id(5)) && books.isUncontested(id(7)));
        assertFalse(books.isUncontested(id(6)));
        fixture.hear(lock(8, OWNER, id(99), 3 * HOUR));
        assertFalse(books.isUncontested(id(8)), "the lock before it is missing");
    }

    @Test
    void whatALockWouldLeaveIsKnownBeforeItIsMade() {
        assertEquals(90 * CREDIT - 10_000, books.freeWithMicros(lock(1, OWNER, null, 0), books.own()));
        fixture.hear(lock(1, OWNER, null, 0));
        assertEquals(80 * CREDIT - 20_000, books.freeWithMicros(lock(2, OWNER, id(1), 0), books.own()));
        assertTrue(books.freeWithMicros(lock(3, OWNER, id(9), 0), books.own()) < 0);
        assertTrue(books.freeWithMicros(lock(3, OTHER, null, 0), books.own()) < 0);
        assertEquals(90 * CREDIT - 10_000 - 1_000, books.freeWithMicros(lock(1, RICH, null, 0, FIVE, 0), books.own()));
    }

    @Test
    void fourOfTheWitnessesThatTheLockBeforeNamesMustSign() {
        fixture.hear(lock(1, OWNER, null, 0, FIVE, 10 * HOUR));
        MoneyLock early = lock(2, OWNER, id(1), 10 * HOUR - 1);
        assertFalse(books.isSignedBy(early, FIVE.subList(0, 3)));
        assertFalse(books.isSignedBy(early, List.of(FIVE.get(0), FIVE.get(0), FIVE.get(1), FIVE.get(2), OTHER)));
        assertTrue(books.isSignedBy(early, FIVE.subList(1, 5)));
        assertTrue(books.isSignedBy(lock(2, OWNER, id(1), 10 * HOUR), List.of()));
        assertTrue(books.isSignedBy(lock(2, OWNER, null, 0), List.of()));
        assertFalse(books.isSignedBy(lock(2, OWNER, id(9), 0), FIVE));
        assertTrue(books.mayFollow(early));
        assertFalse(books.mayFollow(lock(2, OTHER, id(1), 10 * HOUR)));
    }

    @Test
    void signaturesMayComeOneByOneAndTheFourthMakesALockWhole() {
        fixture.hear(lock(1, OWNER, null, 0, FIVE, 10 * HOUR));
        MoneyLock next = lock(2, OWNER, id(1), 60);
        assertTrue(books.hear(next, FIVE.subList(0, 2), 60));
        assertFalse(books.hear(next, FIVE.subList(0, 2), 70));
        assertTrue(books.hear(next, FIVE.subList(2, 3), 80));
        assertFalse(books.isWhole(id(2)));
        assertTrue(books.hear(next, FIVE.subList(3, 4), HOUR));
        assertTrue(books.isWhole(id(2)));
        books.advance(2 * HOUR - 1);
        assertFalse(books.own().counts(id(2)));
        books.advance(2 * HOUR);
        assertTrue(books.own().counts(id(2)));
    }

    @Test
    void claimsThatSayNothingNewChangeNothing() {
        fixture.hear(lock(1, OWNER, null, 0));
        assertFalse(books.hear(new Claim(id(1), -1, false), 60));
        assertTrue(books.hear(new Claim(id(1), 5 * CREDIT, false), 60));
        assertFalse(books.hear(new Claim(id(1), 5 * CREDIT + 1, false), 60));
        assertTrue(books.hear(new Claim(id(1), 5 * CREDIT, true), 60));
    }

    @Test
    void aProviderReliesOnMoneyThatWasFirmOrForWhichHalfOfThoseItAsksSpeak() {
        MoneyLock given = fixture.hear(lock(1, RICH, null, 0));
        fixture.pay(given);
        // The provider spends what it was paid after the payment has counted, but before it is firm.
        MoneyLock spent = new MoneyLock(
                id(2), PROVIDER, null, OTHER, 5 * CREDIT, CREDIT, 2 * HOUR, 3 * HOUR, List.of(), 0, List.of());
        books.hear(spent, List.of(), 2 * HOUR);
        books.advance(6 * HOUR);
        assertEquals(Optional.of(true), books.isBacked(id(1)));
        assertEquals(Optional.of(false), books.isBacked(id(2)));
        assertEquals(Optional.empty(), books.isBacked(id(3)));
        assertTrue(books.firm().counts(id(2)));
        Map<PeerId, Long> belief = Map.of(peer(21), 3 * CREDIT, peer(22), 2 * CREDIT, peer(23), 5 * CREDIT);
        assertTrue(books.relies(id(1), books.own(), Map.of(), belief::get));
        assertFalse(books.relies(id(2), books.own(), Map.of(), belief::get));
        Map<PeerId, Boolean> half = Map.of(peer(21), true, peer(22), true, peer(23), false);
        assertTrue(books.relies(id(2), books.own(), half, belief::get));
        assertFalse(books.relies(id(2), books.own(), Map.of(peer(21), true, peer(23), false), belief::get));
        assertFalse(books.relies(id(2), books.own(), Map.of(peer(21), true), belief::get), "less than its amount");
        assertFalse(books.relies(id(3), books.own(), half, belief::get));
        books.back(id(2), true);
        assertTrue(books.relies(id(2), books.own(), Map.of(), belief::get));
    }

    @Test
    void whoSleptMayHaveMissedTheMoneyBehindALock() {
        fixture.hear(lock(1, OWNER, null, 2 * HOUR));
        assertTrue(books.hasMissedNothingSince(id(1)));
        assertFalse(books.hasMissedNothingSince(id(2)));
        books.asleepFrom(3 * HOUR);
        assertFalse(books.hasMissedNothingSince(id(1)));
        books.awakeFrom(4 * HOUR);
        books.hear(lock(2, OWNER, id(1), 4 * HOUR), List.of(), 4 * HOUR + 60);
        assertFalse(books.hasMissedNothingSince(id(2)));
        books.hear(lock(3, OWNER, id(2), 5 * HOUR), List.of(), 5 * HOUR);
        assertTrue(books.hasMissedNothingSince(id(3)));
        books.asleepFrom(5 * HOUR);
        books.advance(9 * HOUR);
        assertFalse(books.isQuiet(id(3)));
    }

    @Test
    void onlyWhatHasMoneyOrWasHeardIsKnown() {
        assertTrue(books.isKnown(OWNER));
        assertFalse(books.isKnown(OTHER));
        fixture.hear(lock(1, OWNER, null, 0));
        assertTrue(books.isKnown(PROVIDER));
        assertTrue(books.isKnown(id(1)));
        assertFalse(books.isKnown(id(2)));
        assertEquals(Optional.empty(), books.word(id(1)));
        books.advance(HOUR);
        assertEquals(new Word(0, 10 * CREDIT), books.word(id(1)).orElseThrow());
    }
}
