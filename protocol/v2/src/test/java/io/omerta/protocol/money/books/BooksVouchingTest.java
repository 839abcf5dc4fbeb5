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
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** When witnesses speak for a lock, and when others do for what a peer has missed. */
class BooksVouchingTest {
    private static final long STAMP = 10_000;
    private static final List<PeerId> OTHERS = List.of(peer(21), peer(22), peer(23), peer(24), peer(25));

    private final BooksFixture fixture = new BooksFixture();
    private final Books books = fixture.books;

    private static MoneyLock next(int number, int before, long micros) {
        return new MoneyLock(
                id(number),
                OWNER,
                id(before),
                PROVIDER,
                micros,
                CREDIT,
                3 * HOUR,
                4 * HOUR,
                FIVE,
                99 * HOUR,
                List.of());
    }

    @Test
    void witnessesSpeakOnceAFirmLockHasAppointedThem() {
        fixture.hear(lock(1, OWNER, null, 0, FIVE, 99 * HOUR));
        books.advance(2 * HOUR - 1);
        assertEquals(List.of(), books.vouching(next(2, 1, CREDIT)));
        books.advance(2 * HOUR);
        assertEquals(FIVE, books.vouching(next(2, 1, CREDIT)));
        assertEquals(List.of(), books.vouching(lock(2, OWNER, null, 3 * HOUR, FIVE, 99 * HOUR)), "a first lock");
        assertEquals(List.of(), books.vouching(next(2, 7, CREDIT)), "the lock before it is not known");
    }

    @Test
    void witnessesSpeakOnlyWhileTheyAreInOfficeForTwoHoursMore() {
        fixture.hear(lock(1, OWNER, null, 0, FIVE, 5 * HOUR));
        books.advance(3 * HOUR);
        assertEquals(FIVE, books.vouching(next(2, 1, CREDIT)));
        books.advance(3 * HOUR + 1);
        assertEquals(List.of(), books.vouching(next(2, 1, CREDIT)));
    }

    @Test
    void allLocksSinceTheFirmOneNameTheSameFive() {
        fixture.hear(lock(1, OWNER, null, 0, FIVE, 99 * HOUR));
        books.advance(3 * HOUR);
        fixture.hear(lock(2, OWNER, id(1), 3 * HOUR, FIVE, 99 * HOUR));
        assertEquals(FIVE, books.vouching(next(3, 2, CREDIT)));
        fixture.hear(lock(3, OWNER, id(2), 3 * HOUR, OTHERS, 99 * HOUR));
        assertEquals(List.of(), books.vouching(next(4, 3, CREDIT)));
    }

    @Test
    void theMoneyBehindALockMustBeFirmToTheLastCredit() {
        fixture.hear(lock(1, OWNER, null, 0, FIVE, 99 * HOUR));
        books.advance(3 * HOUR);
        long left = 90 * CREDIT - 2 * STAMP - 2 * 5 * 200;
        assertEquals(FIVE, books.vouching(next(2, 1, left)));
        assertEquals(List.of(), books.vouching(next(2, 1, left + 1)));
        books.hear(next(2, 1, left), FIVE, 3 * HOUR);
        assertEquals(FIVE, books.vouching(next(2, 1, left)), "the same once it has come");
    }

    @Test
    void ofRivalsThatCameTogetherTheFirstOneIsTheLast() {
        fixture.hear(lock(1, OWNER, null, 60));
        fixture.hear(lock(2, OWNER, null, 60));
        assertEquals(id(1), books.lastLock(OWNER).orElseThrow().id());
    }

    /** Who has missed both locks of a thief hears what peers found out that were awake. */
    private Settled told(Map<PeerId, Map<Hash, Word>> words, Map<PeerId, Long> belief, long stake) {
        return books.with(new Hearsay(words, name -> belief.getOrDefault(name, 0L), stake));
    }

    private void missed(long rivalAt) {
        books.asleepFrom(1);
        fixture.hear(lock(1, OWNER, null, 2));
        fixture.hear(lock(2, OWNER, null, rivalAt));
        books.awakeFrom(3 * HOUR);
        books.advance(3 * HOUR + 60);
    }

    @Test
    void whatOthersSayWeighsWhatTheyAreBelievedForAndMoreThanWhatSpeaksAgainstIt() {
        missed(3);
        Word word = new Word(0, 10 * CREDIT);
        Map<PeerId, Map<Hash, Word>> words = new LinkedHashMap<>();
        words.put(peer(31), Map.of(id(1), word));
        words.put(peer(32), Map.of(id(2), word));
        assertTrue(told(words, Map.of(peer(31), 5L, peer(32), 4L), 5).counts(id(1)));
        assertFalse(told(words, Map.of(peer(31), 5L, peer(32), 4L), 6).counts(id(1)), "less than what is at stake");
        Settled tied = told(words, Map.of(peer(31), 5L, peer(32), 5L), 5);
        assertFalse(tied.counts(id(1)) || tied.counts(id(2)), "as much speaks against it");
        assertFalse(told(words, Map.of(), 0).counts(id(1)), "nobody is believed");
        assertFalse(told(Map.of(), Map.of(), 0).counts(id(1)), "nobody has said anything");
    }

    @Test
    void paymentsAreWorthWhatEnoughVoicesSupport() {
        missed(9 * HOUR);
        Map<PeerId, Map<Hash, Word>> words = new LinkedHashMap<>();
        words.put(peer(31), Map.of(id(1), new Word(3 * CREDIT, 4 * CREDIT)));
        words.put(peer(32), Map.of(id(1), new Word(2 * CREDIT, 5 * CREDIT)));
        Settled both = told(words, Map.of(peer(31), 6L, peer(32), 6L), 10);
        assertEquals(2 * CREDIT, both.paidMicros(id(1)));
        assertEquals(5 * CREDIT, both.capMicros(id(1)));
        assertEquals(2 * CREDIT, both.freeMicros(PROVIDER));
        assertEquals(95 * CREDIT - STAMP, both.freeMicros(OWNER));
        Settled one = told(words, Map.of(peer(31), 10L), 10);
        assertEquals(3 * CREDIT, one.paidMicros(id(1)));
        assertEquals(4 * CREDIT, one.capMicros(id(1)));
        words.put(peer(31), Map.of(id(1), new Word(99 * CREDIT, -1)));
        Settled liar = told(words, Map.of(peer(31), 10L), 10);
        assertEquals(10 * CREDIT, liar.paidMicros(id(1)), "never more than the lock");
        assertEquals(0, liar.capMicros(id(1)));
    }

    @Test
    void limitedWordsNeitherReturnWhatIsPaidHereNorPayWhatIsReturned() {
        fixture.hear(lock(1, OWNER, null, 0));
        books.hear(new Claim(id(1), 5 * CREDIT, true), 0);
        books.advance(HOUR);
        Hearsay lie = new Hearsay(Map.of(OTHER, Map.of(id(1), new Word(10 * CREDIT, 0))), name -> 100 * CREDIT, 1);

        Settled told = books.with(lie.within(books.own()));

        assertEquals(95 * CREDIT - STAMP, told.freeMicros(OWNER));
        assertEquals(5 * CREDIT, told.freeMicros(PROVIDER));
    }

    @Test
    void whatIsQuietHereNobodyTalksAway() {
        fixture.hear(lock(1, RICH, null, 0));
        books.advance(HOUR);
        fixture.hear(lock(2, RICH, null, HOUR + 60));
        Map<PeerId, Map<Hash, Word>> words = Map.of(OTHER, Map.of(id(2), new Word(0, 10 * CREDIT)));
        Settled told = told(words, Map.of(OTHER, 100 * CREDIT), 1);
        assertTrue(told.counts(id(1)));
        assertFalse(told.counts(id(2)));
    }

    @Test
    void whatWasKnownForAnHourWhileThisPeerSleptIsMissed() {
        books.asleepFrom(HOUR);
        fixture.hear(lock(1, OWNER, null, HOUR + 1));
        books.awakeFrom(2 * HOUR);
        books.advance(2 * HOUR);
        assertEquals(List.of(), books.missed(), "nobody has known it for an hour");
        books.advance(2 * HOUR + 1);
        assertEquals(List.of(id(1)), books.missed().stream().map(MoneyLock::id).toList());
        books.advance(3 * HOUR - 1);
        assertEquals(1, books.missed().size());
        books.advance(3 * HOUR);
        assertEquals(List.of(), books.missed(), "it was awake for an hour since");
    }
}
