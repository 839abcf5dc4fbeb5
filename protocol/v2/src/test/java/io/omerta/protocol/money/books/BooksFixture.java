package io.omerta.protocol.money.books;

import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Books of a peer that is always awake, in which the first two accounts have 100 credits each. */
final class BooksFixture {
    static final long CREDIT = 1_000_000;
    static final long HOUR = 3_600;
    static final long DAY = 24 * HOUR;
    static final PeerId OWNER = peer(1);
    static final PeerId RICH = peer(2);
    static final PeerId PROVIDER = peer(3);
    static final PeerId OTHER = peer(4);
    static final List<PeerId> FIVE = List.of(peer(11), peer(12), peer(13), peer(14), peer(15));

    final MoneyTerms terms = MoneyTerms.of(new TreeMap<>(Map.of(OWNER, 100 * CREDIT, RICH, 100 * CREDIT)));
    final Books books = new Books(terms);

    BooksFixture() {
        books.awakeFrom(0);
    }

    static PeerId peer(int number) {
        byte[] bytes = new byte[PeerId.BYTES];
        bytes[0] = (byte) number;
        return PeerId.of(bytes);
    }

    static Hash id(int number) {
        return Hash.ofWords(number, 0, 0, 0);
    }

    /** A lock of ten credits for an hour from its start on. */
    static MoneyLock lock(int number, PeerId account, @Nullable Hash before, long start) {
        return lock(number, account, before, start, List.of(), 0);
    }

    static MoneyLock lock(
            int number, PeerId account, @Nullable Hash before, long start, List<PeerId> witnesses, long aloneFrom) {
        return new MoneyLock(
                id(number),
                account,
                before,
                PROVIDER,
                10 * CREDIT,
                2 * CREDIT,
                start,
                start + HOUR,
                witnesses,
                aloneFrom,
                List.of());
    }

    /** Hears a lock at its start, signed by whom it may need. */
    MoneyLock hear(MoneyLock lock) {
        books.hear(lock, FIVE, lock.startSeconds());
        return lock;
    }

    /** Hears that all of a lock was paid, half an hour after its start. */
    void pay(MoneyLock lock) {
        books.hear(new Claim(lock.id(), lock.amountMicros(), true), lock.startSeconds() + HOUR / 2);
    }

    /** The same books in another life: what is still known, and balances. */
    Books again(List<MoneyLock> locks) {
        Books again = new Books(terms);
        books.awakeSpans().forEach(span -> again.awake(span[0], span[1]));
        books.openings().forEach(again::open);
        for (MoneyLock lock : new ArrayList<>(locks)) {
            if (books.isKnown(lock.id())) {
                again.hear(lock, FIVE, lock.startSeconds());
                books.isBacked(lock.id()).ifPresent(isBacked -> again.back(lock.id(), isBacked));
            }
        }
        again.advance(books.nowSeconds());
        return again;
    }
}
