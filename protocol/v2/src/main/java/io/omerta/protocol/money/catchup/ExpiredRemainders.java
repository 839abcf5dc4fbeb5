package io.omerta.protocol.money.catchup;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.books.Word;
import io.omerta.protocol.money.ledger.Held;
import io.omerta.protocol.money.ledger.Ledger;
import io.omerta.protocol.wire.PeerId;

/**
 * Remainders of locks that expired while the node was offline. Jurors report them only as a higher balance, and the ledger would release
 * them after an hour online, which a laptop may never have. A correction would count them twice, so they are released early instead.
 */
final class ExpiredRemainders {
    private ExpiredRemainders() {}

    /** Releases up to an amount of one such remainder of an account; false if it has none. */
    static boolean release(Ledger ledger, PeerId account, long micros) {
        Books books = ledger.books();
        return books.lastLock(account).stream().flatMap(books::line).anyMatch(lock -> release(ledger, lock, micros));
    }

    private static boolean release(Ledger ledger, MoneyLock lock, long micros) {
        Books books = ledger.books();
        Held held = ledger.held(lock.id());
        if (held == null
                || books.nowSeconds() <= held.gossipedUntilSeconds()
                || !books.own().counts(lock.id())) {
            return false;
        }
        long claimed =
                held.claims().stream().mapToLong(Held.Shown::worthMicros).max().orElse(0);
        long cap = Math.max(claimed, books.own().capMicros(lock.id()) - micros);
        boolean isReleased = books.adopt(lock.id(), new Word(0, cap));
        if (isReleased) {
            ledger.recordFinding(lock.id());
        }
        return isReleased;
    }
}
