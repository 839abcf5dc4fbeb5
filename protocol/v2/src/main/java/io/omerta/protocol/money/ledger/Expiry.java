package io.omerta.protocol.money.ledger;

import io.omerta.protocol.money.books.Books;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Stops gossiping locks that are too old, and drops them once the ledger has. Takes no time for locks that are not due. */
final class Expiry {
    private final Books books;
    private final HeldStatements held;
    private final Ancestors ancestors;

    /** Expired and still needed, like the last lock of an account. */
    private final Set<Held> retained = new LinkedHashSet<>();

    Expiry(Books books, HeldStatements held, Ancestors ancestors) {
        this.books = books;
        this.held = held;
        this.ancestors = ancestors;
    }

    /** @param wasPruned whether the ledger may have forgotten locks since the last call */
    void tick(long nowSeconds, boolean wasPruned) {
        List<Held> expired = held.retireExpired(nowSeconds);
        retained.addAll(expired);
        for (Held lock : wasPruned || !ancestors.isEmpty() ? List.copyOf(retained) : expired) {
            if (lock.isReleased() || !lock.isRetired || drop(lock, nowSeconds)) {
                retained.remove(lock);
            }
        }
    }

    private boolean drop(Held lock, long nowSeconds) {
        if (lock.isAncestor && !ancestors.isLink(lock, nowSeconds)) {
            ancestors.remove(lock);
        } else if (!lock.isAncestor && !books.isKnown(lock.lock.id())) {
            held.remove(lock);
        }
        return lock.isReleased();
    }
}
