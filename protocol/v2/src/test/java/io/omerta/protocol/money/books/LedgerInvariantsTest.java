package io.omerta.protocol.money.books;

import static io.omerta.protocol.money.books.BooksFixture.CREDIT;
import static io.omerta.protocol.money.books.BooksFixture.DAY;
import static io.omerta.protocol.money.books.BooksFixture.FIVE;
import static io.omerta.protocol.money.books.BooksFixture.HOUR;
import static io.omerta.protocol.money.books.BooksFixture.OWNER;
import static io.omerta.protocol.money.books.BooksFixture.PROVIDER;
import static io.omerta.protocol.money.books.BooksFixture.RICH;
import static io.omerta.protocol.money.books.BooksFixture.id;
import static io.omerta.protocol.money.books.BooksFixture.lock;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.Invariant;
import io.omerta.protocol.money.InvariantViolation;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each invariant notices a damaged ledger, and none objects to what honest nodes do. */
class LedgerInvariantsTest {
    private final Records records = new Records(new BooksFixture().terms, false);
    private final Books books = new Books(records);

    /** Lock 1 is closed for 4 cr. Lock 2 follows it and has a receipt for 5 cr. Lock 3 conflicts with 2, and came too late. */
    @BeforeEach
    void trade() {
        books.awakeFrom(0);
        books.hear(lock(1, OWNER, null, 0, FIVE, 0), FIVE, 0);
        books.hear(lock(2, OWNER, id(1), 0), FIVE, 0);
        books.hear(new Claim(id(1), 4 * CREDIT, true), 60);
        books.hear(new Claim(id(2), 5 * CREDIT, false), 60);
        books.hear(lock(3, OWNER, id(1), 0), FIVE, 3 * HOUR);
        assertEquals(List.of(), books.checkInvariants());
    }

    private List<Invariant> broken() {
        return books.checkInvariants().stream()
                .map(InvariantViolation::invariant)
                .toList();
    }

    private Standing standing(int lock, boolean isFirm) {
        return isFirm ? records.named(id(lock)).firm : records.named(id(lock)).afterHour;
    }

    /** Breaks one invariant, and keeps the sum right unless that is the one. */
    private void damage(Invariant invariant, boolean isFirm) {
        Standing closed = standing(1, isFirm);
        Standing open = standing(2, isFirm);
        Standing conflicting = standing(3, isFirm);
        long change =
                switch (invariant) {
                    case PAID_ONLY_RISES -> {
                        closed.paidMicros--;
                        yield -1;
                    }
                    case CAP_ONLY_FALLS -> {
                        closed.capMicros++;
                        yield -1;
                    }
                    case CONFIRMATION_IS_FINAL -> {
                        open.counts = false;
                        yield 5 * CREDIT;
                    }
                    case AMOUNTS_ARE_ORDERED -> {
                        closed.capMicros--;
                        yield 1;
                    }
                    case PAID_IS_CLAIMED -> {
                        open.paidMicros++;
                        yield 1;
                    }
                    case CONFIRMED_IN_ORDER -> {
                        open.quiet = false;
                        yield 0;
                    }
                    case ONE_SUCCESSOR -> {
                        conflicting.quiet = true;
                        conflicting.counts = true;
                        yield -10 * CREDIT;
                    }
                    case MONEY_ADDS_UP -> 1;
                };
        (isFirm ? records.account(OWNER).firm : records.account(OWNER).afterHour).add(change);
    }

    @ParameterizedTest
    @EnumSource
    void damageToConfirmedAmountsBreaksExactlyItsInvariant(Invariant invariant) {
        damage(invariant, false);
        assertEquals(List.of(invariant), broken());
    }

    @ParameterizedTest
    @EnumSource
    void damageToFirmAmountsBreaksExactlyItsInvariant(Invariant invariant) {
        damage(invariant, true);
        assertEquals(List.of(invariant), broken());
    }

    @Test
    void aStepBackIsReportedOnceAndAWrongStateEachTime() {
        standing(1, false).counts = false;
        assertEquals(List.of(Invariant.CONFIRMATION_IS_FINAL, Invariant.CONFIRMED_IN_ORDER), broken());
        assertEquals(List.of(Invariant.CONFIRMED_IN_ORDER), broken());
    }

    @Test
    void amountsStayBetweenZeroAndTheAmountOfTheLock() {
        books.hear(lock(4, RICH, null, 0), FIVE, 3 * HOUR);
        standing(4, false).paidMicros = -1;
        standing(4, true).capMicros++;
        assertEquals(List.of(Invariant.AMOUNTS_ARE_ORDERED, Invariant.AMOUNTS_ARE_ORDERED), broken());
    }

    @Test
    void aSimulationStopsWithTheNodeAndTheAmount() {
        records.account(PROVIDER).firm.add(-7);
        assertEquals(
                "node_3: ledger invariant money_adds_up is broken: firm money differs from grants, openings and corrections by -7 micro-credits",
                assertThrows(IllegalStateException.class, () -> books.requireInvariants("node_3"))
                        .getMessage());
    }

    @Test
    void moneyThatALateClaimLeftToNeitherSideIsCountedAfterItsLockIsForgotten() {
        books.hear(new Claim(id(2), 10 * CREDIT, false), 3 * HOUR);
        books.hear(lock(4, OWNER, id(2), DAY), FIVE, DAY);
        books.advance(40 * DAY);
        books.fold();
        assertFalse(books.isKnown(id(2)));
        assertEquals(9 * CREDIT, books.own().freeMicros(PROVIDER));
        assertEquals(86 * CREDIT - 1_000, books.own().freeMicros(OWNER));
        assertEquals(List.of(), broken());
    }

    @Test
    void openingsAndCorrectionsAreCounted() {
        books.correct(PROVIDER, -20 * CREDIT);
        assertTrue(books.own().freeMicros(PROVIDER) < 0);
        books.open(new Opening(OWNER, id(9), 7, 3, false, false, List.of(2L, 3L), List.of(2L)));
        assertEquals(List.of(), broken());
        books.advance(40 * DAY);
        assertEquals(List.of(), broken());
    }
}
