package io.omerta.protocol.money.books;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The books, kept up to date and tidied up over months, say what recomputing everything says. */
class BooksPropertiesTest {
    private static final int HISTORIES = 10;
    private static final long DAY = 86_400;
    private static final int NAMES = 5;

    /** Something that the peer hears. */
    private record Event(long at, MoneyLock lock, List<PeerId> signers, Claim claim) {}

    private final List<long[]> awake = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();

    @Test
    void booksThatAreTidiedUpKeepTheBalancesOfAllThatEverHappened() {
        int forgotten = 0;
        for (long seed = 1; seed <= HISTORIES; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            MoneyTerms terms = invent(random);
            RecomputedBooks expected = new RecomputedBooks(terms, awake);
            Books books = new Books(terms);
            awake.forEach(span -> books.awake(span[0], span[1]));
            int next = 0;
            for (long now = 1; now < 70 * DAY; now += 1 + random.nextLong(4 * DAY)) {
                for (; next < events.size() && events.get(next).at() <= now; next++) {
                    hear(events.get(next), books, expected);
                }
                books.advance(now);
                if (random.nextInt(3) == 0) {
                    books.fold();
                }
                forgotten += compare(books, expected, now, "seed " + seed + " at " + now);
            }
        }
        assertTrue(forgotten > 100, "only " + forgotten + " locks were ever forgotten");
    }

    @Test
    void booksBegunAgainFromWhatIsKeptGoOnAsBefore() {
        for (long seed = 1; seed <= HISTORIES; seed++) {
            SplittableRandom random = new SplittableRandom(1000 + seed);
            MoneyTerms terms = invent(random);
            RecomputedBooks expected = new RecomputedBooks(terms, awake);
            Books books = new Books(terms);
            awake.forEach(span -> books.awake(span[0], span[1]));
            long restart = 5 * DAY + random.nextLong(40 * DAY);
            int next = 0;
            for (; events.get(next).at() <= restart && next < events.size() - 1; next++) {
                hear(events.get(next), books, expected);
            }
            books.advance(restart);
            books.fold();
            Books again = new Books(terms);
            awake.forEach(span -> again.awake(span[0], span[1]));
            books.openings().forEach(again::open);
            for (Event event : events.subList(0, next)) {
                Hash lock = event.lock() == null
                        ? event.claim().lock()
                        : event.lock().id();
                if (books.isKnown(lock)) {
                    hear(event, again, null);
                }
            }
            for (Event event : events.subList(0, next)) {
                if (event.lock() != null) {
                    books.isBacked(event.lock().id())
                            .ifPresent(isBacked -> again.back(event.lock().id(), isBacked));
                }
            }
            for (long now = restart; now < 70 * DAY; now += 1 + random.nextLong(9 * DAY)) {
                for (; next < events.size() && events.get(next).at() <= now; next++) {
                    hear(events.get(next), again, expected);
                }
                again.advance(now);
                compare(again, expected, now, "seed " + seed + " begun again at " + restart + ", at " + now);
            }
        }
    }

    private void hear(Event event, Books books, RecomputedBooks expected) {
        if (event.lock() != null) {
            books.hear(event.lock(), event.signers(), event.at());
        } else {
            books.hear(event.claim(), event.at());
        }
        books.requireInvariants("at " + event.at());
        if (expected != null && event.lock() != null) {
            expected.hear(event.lock(), event.signers(), event.at());
        } else if (expected != null) {
            MoneyLock on = events.stream()
                    .filter(other -> other.lock() != null
                            && other.lock().id().equals(event.claim().lock()))
                    .findFirst()
                    .orElseThrow()
                    .lock();
            expected.hear(event.claim(), on, event.at());
        }
    }

    /** Compares all balances and all locks that are still known; says how many locks that count are not. */
    private int compare(Books books, RecomputedBooks expected, long now, String where) {
        books.requireInvariants(where);
        RecomputedBooks.Counted own = expected.new Counted(now, 1);
        for (int name = 0; name < NAMES; name++) {
            assertEquals(own.free(peer(name)), books.own().freeMicros(peer(name)), where + ", account " + name);
        }
        TreeSet<Hash> known = own.locks();
        known.removeIf(lock -> !books.isKnown(lock));
        TreeSet<Hash> counted = new TreeSet<>();
        for (Event event : events) {
            if (event.lock() != null && books.own().counts(event.lock().id())) {
                counted.add(event.lock().id());
            }
        }
        assertEquals(known, counted, where);
        return own.locks().size() - known.size();
    }

    /** Locks of a few accounts over two months, some rivals, claims at the edges of what others did. */
    private MoneyTerms invent(SplittableRandom random) {
        awake.clear();
        events.clear();
        TreeMap<PeerId, Long> grants = new TreeMap<>();
        for (int name = 0; name < 3; name++) {
            grants.put(peer(name), 1_000L * random.nextInt(1, 100));
        }
        long at = 0;
        while (at < 70 * DAY) {
            long until = at + random.nextLong(DAY / 2, 5 * DAY);
            awake.add(new long[] {at, until});
            at = until + 400 + random.nextLong(DAY);
        }
        awake.add(new long[] {at, Long.MAX_VALUE / 4});
        List<List<MoneyLock>> lines = new ArrayList<>();
        for (int name = 0; name < NAMES; name++) {
            lines.add(new ArrayList<>());
        }
        long start = 0;
        for (int number = 0; start < 60 * DAY && number < 60; number++) {
            start += random.nextLong(2 * DAY);
            int account = random.nextInt(NAMES);
            List<MoneyLock> line = lines.get(account);
            MoneyLock last = line.isEmpty() ? null : line.get(line.size() - 1);
            boolean isRival = last != null && random.nextInt(25) == 0;
            long amount = random.nextLong(1, 20_000);
            long serveUntil = start + random.nextLong(60, DAY);
            MoneyLock lock = new MoneyLock(
                    Hash.ofWords(7, random.nextLong(), number, account),
                    peer(account),
                    last == null ? null : isRival ? last.before() : last.id(),
                    peer(random.nextInt(NAMES)),
                    amount,
                    100,
                    start,
                    serveUntil,
                    List.of(),
                    0,
                    List.of());
            line.add(lock);
            long heard = start + random.nextLong(1_800);
            events.add(new Event(heard, lock, List.of(), null));
            for (int claims = random.nextInt(4); claims > 0; claims--) {
                long claimed = heard + random.nextLong(serveUntil + 3 * 3_600 - start);
                Claim claim = new Claim(lock.id(), random.nextLong(amount + 1), random.nextInt(3) == 0);
                events.add(new Event(claimed, null, List.of(), claim));
            }
        }
        events.sort(Comparator.comparingLong(Event::at));
        return new MoneyTerms(grants, random.nextInt(3) * 50, random.nextInt(2) * 3, DAY, MoneyRule.ALL);
    }

    private static PeerId peer(int number) {
        byte[] bytes = new byte[PeerId.BYTES];
        bytes[0] = (byte) (1 + number);
        return PeerId.of(bytes);
    }
}
