package io.omerta.protocol.money.books;

import static io.omerta.protocol.money.books.BooksFixture.CREDIT;
import static io.omerta.protocol.money.books.BooksFixture.DAY;
import static io.omerta.protocol.money.books.BooksFixture.HOUR;
import static io.omerta.protocol.money.books.BooksFixture.OWNER;
import static io.omerta.protocol.money.books.BooksFixture.PROVIDER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.Grace;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.wire.Hash;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GraceTest {
    private static final long FULL = 14 * DAY;
    private static final Hash ID = BooksFixture.id(1);

    private final MoneyTerms terms = new BooksFixture().terms.withGrace(FULL, 0);
    private final Books books = new Books(terms);
    private final Belief belief = new Belief(terms, 0);

    private static MoneyLock lock(long micros, long start, long seconds) {
        return new MoneyLock(
                ID, OWNER, null, PROVIDER, micros, CREDIT, start, start + seconds, List.of(), 0, BooksFixture.FIVE);
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 1", "86400, 0, 24", "86401, 1, 1", "1216800, 14, 2"})
    void wholeDaysAreGraceAndCostNoFeesButProlongTheDeposit(long seconds, long days, long hours) {
        MoneyLock lock = lock(1, 0, seconds);
        assertEquals(days * DAY, lock.graceSeconds());
        assertEquals(5 * hours * terms.feeMicros(), lock.feesMicros(terms));
        assertTrue(lock.holdsStamp((30 + days) * DAY - 1));
        assertFalse(lock.holdsStamp((30 + days) * DAY));
    }

    @ParameterizedTest
    @CsvSource({"99, 86400, true", "99, 86401, false", "100, 86401, true", "100, 1296000, true", "100, 1296001, false"})
    void theTermsDecideWhichGraceIsValid(long start, long seconds, boolean isValid) {
        assertEquals(isValid, lock(1, start, seconds).isWellFormed(terms.withGrace(FULL, 100)));
    }

    @ParameterizedTest
    @ValueSource(longs = {-DAY, HOUR, 31 * DAY})
    void termsRefuseOtherPeriodsThanUpToThirtyWholeDays(long seconds) {
        assertThrows(IllegalArgumentException.class, () -> terms.withGrace(seconds, 0));
    }

    @ParameterizedTest
    @CsvSource({"14, true, 400, 400", "14, false, 400, 640", "0, true, 0, 400"})
    void aClaimFromBeforeTheWeekendIsFirmAfterItOnlyWithGrace(long days, boolean isClosing, long paid, long cap) {
        books.awake(0, 3 * HOUR / 2);
        books.awakeFrom(64 * HOUR);
        books.hear(lock(640, 0, 2 * HOUR + days * DAY), List.of(), 0);
        books.hear(new Claim(ID, 400, isClosing), HOUR);
        books.advance(3 * DAY);
        assertEquals(paid, books.firm().paidMicros(ID));
        assertEquals(cap, books.firm().capMicros(ID));
        books.advance(FULL + 5 * HOUR);
        assertEquals(400, books.own().capMicros(ID));
    }

    private long nextGrace(long credits, long now) {
        books.advance(now);
        return NextGrace.seconds(books, belief, OWNER, PROVIDER, credits * CREDIT, now);
    }

    @Test
    void untrustedProvidersTieUpAtMostHalfOfTheMoneyForTheFullPeriod() {
        books.awakeFrom(0);
        assertEquals(FULL, nextGrace(50, 0));
        assertEquals(7 * DAY, nextGrace(51, 0));
        books.hear(lock(40 * CREDIT, 1, HOUR + FULL), List.of(), 1);
        assertEquals(FULL, nextGrace(9, 2));
        assertEquals(7 * DAY, nextGrace(11, 2));
        assertEquals(7 * DAY, nextGrace(11, 13 * DAY));
        assertEquals(FULL, nextGrace(49, 15 * DAY), "the lock has lapsed");
    }

    @Test
    void closedLocksAndTrustedProvidersDoNotShortenIt() {
        books.hear(lock(40 * CREDIT, 1, HOUR + FULL), List.of(), 1);
        books.hear(new Claim(ID, CREDIT, true), 2);
        assertEquals(FULL, nextGrace(49, 3));
        belief.deal(PROVIDER, 55 * CREDIT, 3);
        assertEquals(FULL, nextGrace(55, 3));
        assertEquals(7 * DAY, nextGrace(56, 3));
    }

    @ParameterizedTest
    @CsvSource({
        "14, 100, 6, false",
        "14, 100, 7, true",
        "3, 100, 2, false",
        "3, 100, 3, true",
        "14, 99, 0, true",
        "0, 100, 0, true"
    })
    void aProviderWantsSevenDaysOrAllThatTheTermsAllowedAtTheStart(
            long termsDays, long start, long days, boolean isEnough) {
        assertEquals(
                isEnough, Grace.isEnough(lock(1, start, HOUR + days * DAY), terms.withGrace(termsDays * DAY, 100)));
    }

    @ParameterizedTest
    @CsvSource({"true, 14", "false, 7"})
    void aLargeLockGetsTheFullPeriodIfItsProviderIsAnAnchorOrListed(boolean isVouchedFor, long days) {
        long all = books.own().freeMicros(OWNER);
        assertEquals(days * DAY, NextGrace.seconds(books, belief, peer -> isVouchedFor, OWNER, PROVIDER, all, 0));
    }
}
