package io.omerta.protocol.money.books;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The vectors of {@code docs/money-v2.md}, and what must not happen to any books. */
class BooksTest {
    private static final long CREDIT = 1_000_000;
    private static final long HOUR = 3_600;
    private static final long MINUTE = 60;
    private static final PeerId OWNER = peer(1);
    private static final PeerId PROVIDER = peer(2);
    private static final PeerId OTHER = peer(3);

    private final MoneyTerms terms = MoneyTerms.of(new TreeMap<>(Map.of(OWNER, 100 * CREDIT)));
    private final Books books = new Books(terms);

    BooksTest() {
        books.awakeFrom(0);
    }

    private static PeerId peer(int number) {
        byte[] bytes = new byte[PeerId.BYTES];
        bytes[0] = (byte) number;
        return PeerId.of(bytes);
    }

    private static Hash id(int number) {
        return Hash.ofWords(number, 0, 0, 0);
    }

    private static MoneyLock lock(int number, @Nullable Hash before, PeerId account, PeerId provider, long amount) {
        return new MoneyLock(
                id(number), account, before, provider, amount, 2 * CREDIT, 0, 5 * HOUR, List.of(), 0, List.of());
    }

    private void hear(MoneyLock lock, long at) {
        assertTrue(books.hear(lock, List.of(), at));
    }

    @Test
    void aPaymentCountsAnHourAfterItsClosingAndTheRestIsFreeThen() {
        hear(lock(1, null, OWNER, PROVIDER, 10 * CREDIT), 0);
        books.hear(new Claim(id(1), 4 * CREDIT, false), 2 * HOUR);
        books.hear(new Claim(id(1), 4 * CREDIT, true), 2 * HOUR);
        books.advance(2 * HOUR);
        assertEquals(0, books.own().paidMicros(id(1)));
        assertEquals(10 * CREDIT, books.own().capMicros(id(1)));
        assertEquals(89_990_000, books.own().freeMicros(OWNER));
        books.advance(3 * HOUR);
        assertEquals(4 * CREDIT, books.own().paidMicros(id(1)));
        assertEquals(4 * CREDIT, books.own().capMicros(id(1)));
        assertEquals(95_990_000, books.own().freeMicros(OWNER));
        assertEquals(4 * CREDIT, books.own().freeMicros(PROVIDER));
        books.advance(30 * 24 * HOUR);
        assertEquals(96 * CREDIT, books.own().freeMicros(OWNER));
    }

    @Test
    void aLockDoesNotCountBeforeItsHourIsOver() {
        hear(lock(1, null, OWNER, PROVIDER, 10 * CREDIT), 0);
        books.advance(59 * MINUTE);
        assertFalse(books.own().counts(id(1)));
        assertEquals(100 * CREDIT, books.own().freeMicros(OWNER));
        books.advance(HOUR);
        assertTrue(books.own().counts(id(1)));
        assertFalse(books.firm().counts(id(1)));
        books.advance(2 * HOUR);
        assertTrue(books.firm().counts(id(1)));
    }

    @Test
    void withoutAClosingReceiptsCountIn64thsAndALateOneHoldsUpTheRest() {
        hear(lock(1, null, OWNER, PROVIDER, 10 * CREDIT), 0);
        books.hear(new Claim(id(1), 4 * CREDIT, false), 2 * HOUR);
        books.hear(new Claim(id(1), 10 * CREDIT, false), 6 * HOUR + 1);
        books.advance(8 * HOUR);
        assertEquals(3_906_250, books.own().paidMicros(id(1)));
        assertEquals(10 * CREDIT, books.own().capMicros(id(1)));
        books.advance(100 * HOUR);
        assertEquals(3_906_250, books.own().paidMicros(id(1)));
        assertEquals(10 * CREDIT, books.own().capMicros(id(1)));
    }

    @Test
    void ofTwoRivalsWithinAnHourNeitherCountsAndAfterThatTheFirstDoes() {
        hear(lock(1, null, OWNER, PROVIDER, CREDIT), 0);
        hear(lock(2, null, OWNER, OTHER, CREDIT), 59 * MINUTE);
        books.advance(50 * HOUR);
        assertFalse(books.own().counts(id(1)));
        assertFalse(books.own().counts(id(2)));

        Books others = new Books(terms);
        others.awakeFrom(0);
        others.hear(lock(1, null, OWNER, PROVIDER, CREDIT), List.of(), 0);
        others.hear(lock(2, null, OWNER, OTHER, CREDIT), List.of(), 61 * MINUTE);
        others.advance(50 * HOUR);
        assertTrue(others.own().counts(id(1)));
        assertFalse(others.firm().counts(id(1)));
        assertFalse(others.own().counts(id(2)));
    }

    @Test
    void whoMissedItHearsThoseItBelievesMost() {
        hear(lock(1, null, OWNER, PROVIDER, 10 * CREDIT), 0);
        hear(lock(2, null, OWNER, OTHER, 10 * CREDIT), 59 * MINUTE);
        books.advance(HOUR + 1);
        Map<PeerId, Map<Hash, Word>> words = Map.of(
                peer(11), Map.of(id(1), new Word(0, 10 * CREDIT)), peer(12), Map.of(id(2), new Word(0, 10 * CREDIT)));
        Map<PeerId, Long> belief = Map.of(peer(11), 10 * CREDIT, peer(12), 9 * CREDIT);
        Settled mine = books.with(new Hearsay(words, belief::get, 10 * CREDIT));
        assertTrue(mine.counts(id(1)));
        assertFalse(mine.counts(id(2)));
        Settled dearer = books.with(new Hearsay(words, belief::get, 10 * CREDIT + 1));
        assertFalse(dearer.counts(id(1)));
    }

    @Test
    void paymentsInACircleCarryNothing() {
        hear(lock(1, null, PROVIDER, OTHER, CREDIT), 0);
        hear(lock(2, null, OTHER, PROVIDER, CREDIT), 0);
        for (int number : new int[] {1, 2}) {
            books.hear(new Claim(id(number), CREDIT, true), 60);
        }
        books.advance(50 * HOUR);
        assertFalse(books.own().counts(id(1)));
        assertFalse(books.own().counts(id(2)));
        assertEquals(0, books.own().freeMicros(PROVIDER));
    }

    @Test
    void statementsMayComeInAnyOrder() {
        books.hear(new Claim(id(2), CREDIT, true), 10);
        hear(lock(2, id(1), OWNER, PROVIDER, CREDIT), 20);
        assertFalse(books.isWhole(id(2)));
        hear(lock(1, null, OWNER, PROVIDER, 0), 3 * HOUR);
        assertTrue(books.isWhole(id(2)));
        books.advance(4 * HOUR);
        assertTrue(books.own().counts(id(2)));
        assertEquals(CREDIT, books.own().paidMicros(id(2)));
    }

    @Test
    void whatWasHeardInASecondThatIsSettledIsHeardInTheNext() {
        hear(lock(1, null, OWNER, PROVIDER, CREDIT), 0);
        books.advance(HOUR);
        hear(lock(2, null, OWNER, OTHER, CREDIT), HOUR);
        assertEquals(HOUR + 1, books.nowSeconds());
        assertTrue(books.own().counts(id(1)));
        hear(lock(3, id(1), OWNER, OTHER, CREDIT), HOUR);
        assertEquals(HOUR + 1, books.nowSeconds());
    }

    @Test
    void aLockOfAnotherAccountNeitherFollowsNorRivals() {
        hear(lock(2, id(1), OTHER, PROVIDER, 0), 0);
        hear(lock(1, null, OWNER, PROVIDER, CREDIT), 1);
        hear(lock(3, id(1), OWNER, PROVIDER, CREDIT), 2);
        assertFalse(books.hasRival(id(3)));
        assertFalse(books.hear(lock(4, id(1), OTHER, PROVIDER, 0), List.of(), 3));
        books.advance(2 * HOUR);
        assertTrue(books.own().counts(id(3)));
    }
}
