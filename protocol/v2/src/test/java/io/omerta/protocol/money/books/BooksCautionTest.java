package io.omerta.protocol.money.books;

import static io.omerta.protocol.money.books.BooksFixture.CREDIT;
import static io.omerta.protocol.money.books.BooksFixture.HOUR;
import static io.omerta.protocol.money.books.BooksFixture.OTHER;
import static io.omerta.protocol.money.books.BooksFixture.OWNER;
import static io.omerta.protocol.money.books.BooksFixture.RICH;
import static io.omerta.protocol.money.books.BooksFixture.id;
import static io.omerta.protocol.money.books.BooksFixture.lock;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.MoneyLock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Locks that are kept from counting although their hours are over, and what is not concluded from those that count. */
class BooksCautionTest {
    private static final MoneyLock LOCK = lock(1, OWNER, null, 0);

    private final BooksFixture fixture = new BooksFixture();
    private final Books books = fixture.books;

    @ParameterizedTest
    @ValueSource(longs = {0, 1})
    void aLockThatComesInItsLastThreeHoursOfBeingPassedOnDoesNotBecomeFirm(long lateSeconds) {
        long heard = LOCK.keptUntilSeconds() - 3 * HOUR + lateSeconds;
        books.hearBeforeClaims(LOCK, List.of(), heard);
        books.advance(heard + 2 * HOUR);
        assertTrue(books.own().counts(id(1)));
        assertEquals(lateSeconds == 0, books.firm().counts(id(1)));
    }

    @Test
    void aDoubtedLockCountsOnlyOnceItIsAdopted() {
        fixture.hear(LOCK);
        books.doubt(id(1));
        books.advance(3 * HOUR);
        assertFalse(books.own().counts(id(1)));
        assertFalse(books.firm().counts(id(1)));
        books.adopt(id(1), new Word(0, 10 * CREDIT));
        assertTrue(books.own().counts(id(1)));
    }

    @Test
    void aLockWithoutMoneyIsUncoveredInEachLayerFromItsHourOn() {
        fixture.hear(lock(2, OTHER, null, 0));
        fixture.hear(LOCK);
        assertEquals(0, books.uncovered(id(2)));
        books.advance(HOUR);
        assertEquals(1, books.uncovered(id(2)));
        books.advance(2 * HOUR);
        assertEquals(3, books.uncovered(id(2)));
        assertEquals(0, books.uncovered(id(1)));
        assertEquals(0, books.uncovered(id(9)));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void aBarredLockCountsWhenTheLifeHasBeenResumed(int layers) {
        fixture.hear(LOCK);
        books.bar(id(1), layers);
        books.advance(2 * HOUR);
        assertEquals(layers, books.uncovered(id(1)));

        books.resume(2 * HOUR + 1);

        assertEquals(2 * HOUR + 1, books.settledSeconds());
        assertTrue(books.own().counts(id(1)));
        assertTrue(books.firm().counts(id(1)));
    }

    @Test
    void moneyThatIsNotFirmEarnsBeliefOnlyByThoseWhoAreBelieved() {
        fixture.hear(LOCK);
        fixture.hear(lock(2, OTHER, null, 0));
        books.advance(2 * HOUR);
        assertTrue(books.earnsBelief(id(1), Map.of(), peer -> 0));
        assertFalse(books.earnsBelief(id(2), Map.of(), peer -> CREDIT));
        assertFalse(books.earnsBelief(id(2), Map.of(RICH, false), peer -> CREDIT));
        assertFalse(books.earnsBelief(id(2), Map.of(RICH, true), peer -> 0));
        assertTrue(books.earnsBelief(id(2), Map.of(RICH, true), peer -> CREDIT));
    }

    @Test
    void aLockFollowsRivalsIfAnyBeforeItHasOne() {
        MoneyLock third = lock(3, OWNER, id(2), 0);
        assertFalse(books.followsRivals(third));
        fixture.hear(LOCK);
        fixture.hear(lock(2, OWNER, id(1), 0));
        assertFalse(books.followsRivals(third));

        fixture.hear(lock(4, OWNER, id(1), 0));

        assertTrue(books.followsRivals(third));
        assertFalse(books.followsRivals(lock(5, OWNER, id(1), 0)));
        assertFalse(books.followsRivals(lock(6, OWNER, null, 0)));
    }
}
