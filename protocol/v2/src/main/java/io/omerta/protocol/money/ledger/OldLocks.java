package io.omerta.protocol.money.ledger;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;

/**
 * The age limits of locks. An owner can date a lock freely and show it to some nodes in the last second in which they accept
 * it. So age alone never hides a conflict, and a late lock does not become firm ({@link Books#hearBeforeClaims}).
 */
final class OldLocks {
    /** After the deadline. The deposit is held as long again; older locks would cost next to nothing. */
    private static final long ACCEPTED_SECONDS = 14L * MoneyTerms.DAY;

    /** A later lock is not confirmed, because it might never reach the other nodes. */
    private static final long CONFIRMED_SECONDS = ACCEPTED_SECONDS - MoneyTerms.DAY;

    private final PeerId self;
    private final Books books;
    private final HeldStatements held;
    private final Absences absences;

    OldLocks(PeerId self, Books books, HeldStatements held, Absences absences) {
        this.self = self;
        this.books = books;
        this.held = held;
        this.absences = absences;
    }

    /** Whether an unknown lock is young enough, conflicts with a known one, or was never gossiped in its time. */
    boolean takes(MoneyLock lock, long nowSeconds) {
        if (nowSeconds <= lock.keptUntilSeconds()) {
            return true;
        }
        if (lock.before() != null && !books.isKnown(lock.before())) {
            return false;
        }
        return books.isFollowed(lock)
                || nowSeconds <= lock.deadlineSeconds() + ACCEPTED_SECONDS && wouldHaveReceived(lock);
    }

    /** Whether all nodes would confirm a lock that its owner shows now, however slow gossip is. */
    static boolean mayStillBeConfirmed(MoneyLock lock, long nowSeconds) {
        return nowSeconds <= lock.deadlineSeconds() + CONFIRMED_SECONDS - MoneyTerms.DAY;
    }

    private boolean wouldHaveReceived(MoneyLock lock) {
        return !absences.hasGap()
                || books.awakeSpans().stream()
                        .anyMatch(span -> span[0] < lock.keptUntilSeconds() && span[1] > lock.deadlineSeconds());
    }

    /** Applies the limits to a new lock. If it is overdue although this node was online, it is new to offline nodes too. */
    void entered(Held lock) {
        long overdue = lock.receivedSeconds - lock.lock.deadlineSeconds();
        if (overdue > CONFIRMED_SECONDS
                && overdue <= ACCEPTED_SECONDS + 1
                && !lock.lock.account().equals(self)) {
            books.doubt(lock.lock.id());
        }
        if (overdue > 0 && books.hasMissedNothingSince(lock.lock.id())) {
            held.gossipUntil(lock, lock.receivedSeconds + MoneyTerms.DAY);
        }
        for (Held other : conflicts(lock.lock)) {
            held.gossipUntil(lock, other.gossipedUntilSeconds);
            held.gossipUntil(other, lock.gossipedUntilSeconds);
        }
    }

    /** A lock has no slot here. Nodes that hold it must still learn of the locks that it conflicts with. */
    void gossipConflicts(MoneyLock lock) {
        conflicts(lock).forEach(other -> held.gossipUntil(other, lock.keptUntilSeconds()));
    }

    List<Held> conflicts(MoneyLock lock) {
        List<Held> conflicts = new ArrayList<>(0);
        for (MoneyLock other : books.rivals(lock)) {
            Held known = held.get(other.id());
            if (known != null) {
                conflicts.add(known);
            }
        }
        return conflicts;
    }
}
