package io.omerta.protocol.money.benchmark;

import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Statements of many accounts, each of which pays another one for a session of four hours a day: a lock with five witnesses, four
 * receipts and a closing. All objects are new, as they are when they come over the network.
 */
final class SessionStream {
    static final int STATEMENTS_PER_SESSION = 6;
    private static final long AMOUNT = 10_000_000;

    /** When the statements of a session come, in seconds after its start. */
    private static final long[] DELAYS = {0, 3_600, 7_200, 10_800, 14_400, 14_460};

    private final int accounts;
    private long step;

    SessionStream(int accounts) {
        this.accounts = accounts;
    }

    MoneyTerms terms() {
        TreeMap<PeerId, Long> grants = new TreeMap<>();
        for (int account = 0; account < accounts; account++) {
            grants.put(peer(account), 1_000_000_000L);
        }
        return MoneyTerms.of(grants);
    }

    /** Lets the books hear the next statement, and tidy up once an hour. */
    boolean next(Books books) {
        int kind = (int) (step % STATEMENTS_PER_SESSION);
        long newest = step / STATEMENTS_PER_SESSION;
        step++;
        long now = start(newest);
        long session = newest - DELAYS[kind] * accounts / MoneyTerms.DAY;
        if (session < 0) {
            return false;
        }
        if (kind == 0) {
            if (now / 3_600 != start(newest - 1) / 3_600) {
                books.fold();
            }
            return books.hear(lock(session), witnesses(session), now);
        }
        return books.hear(new Claim(id(session), AMOUNT / 8 * Math.min(kind, 4), kind == 5), now);
    }

    private long start(long session) {
        return session * MoneyTerms.DAY / accounts;
    }

    private MoneyLock lock(long session) {
        long account = session % accounts;
        long day = session / accounts;
        @Nullable Hash before = day == 0 ? null : id(session - accounts);
        long start = start(session);
        return new MoneyLock(
                id(session),
                peer(account),
                before,
                peer((account * 31 + 7 + day) % accounts),
                AMOUNT,
                2_000_000,
                start,
                start + 18_000,
                witnesses(session),
                start + MoneyTerms.DAY / 2,
                List.of());
    }

    private List<PeerId> witnesses(long session) {
        long account = session % accounts;
        return List.of(
                peer((account + 1) % accounts),
                peer((account + 2) % accounts),
                peer((account + 3) % accounts),
                peer((account + 4) % accounts),
                peer((account + 5) % accounts));
    }

    private static Hash id(long session) {
        return Hash.ofWords(mixed(session), mixed(session + 1), session, 0);
    }

    private static PeerId peer(long account) {
        return PeerId.of(ByteBuffer.allocate(PeerId.BYTES)
                .putLong(mixed(account))
                .putLong(mixed(~account))
                .putLong(account)
                .array());
    }

    private static long mixed(long value) {
        long mixed = (value + 1) * 0x9e3779b97f4a7c15L;
        mixed = (mixed ^ mixed >>> 30) * 0xbf58476d1ce4e5b9L;
        return mixed ^ mixed >>> 27;
    }
}
