package io.omerta.protocol.money.node;

import io.omerta.protocol.money.Books;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * What becomes of locks that come when their time of being passed on is over. An owner dates its locks as it likes, and can show one
 * to some peers in the last second in which anybody takes it. So age alone never keeps a rival from anybody; and what has come so late
 * does not become firm ({@link Books#hearBeforeClaims}).
 */
final class OldLocks {
    /** After its deadline. Its stamp is held for as long again: older locks would cost next to nothing. */
    private static final long TAKEN_SECONDS = 14L * MoneyTerms.DAY;

    /** What comes later does not count: else it could count with some, and never be heard of by the others. */
    private static final long COUNTS_SECONDS = TAKEN_SECONDS - MoneyTerms.DAY;

    private final PeerId self;
    private final Books books;
    private final HeldStatements held;
    private final BooleanSupplier hasGap;

    /** @param hasGap whether there may be locks that everybody else has heard, and this peer has not */
    OldLocks(PeerId self, Books books, HeldStatements held, BooleanSupplier hasGap) {
        this.self = self;
        this.books = books;
        this.held = held;
        this.hasGap = hasGap;
    }

    /** Whether a lock that is not known here is young enough, or a rival, or has reached nobody in its time. */
    boolean takes(MoneyLock lock, long nowSeconds) {
        if (nowSeconds <= lock.keptUntilSeconds()) {
            return true;
        }
        if (lock.before() != null && !books.isKnown(lock.before())) {
            return false;
        }
        return books.isFollowed(lock) || nowSeconds <= lock.deadlineSeconds() + TAKEN_SECONDS && wouldHaveHeard(lock);
    }

    /** Whether a lock that its owner shows now counts with all, however long news takes. */
    static boolean mayStillCount(MoneyLock lock, long nowSeconds) {
        return nowSeconds <= lock.deadlineSeconds() + COUNTS_SECONDS - MoneyTerms.DAY;
    }

    private boolean wouldHaveHeard(MoneyLock lock) {
        return !hasGap.getAsBoolean()
                || books.awakeSpans().stream()
                        .anyMatch(span -> span[0] < lock.keptUntilSeconds() && span[1] > lock.deadlineSeconds());
    }

    /** A lock is new here. If it is overdue though this peer was awake, it is new to those who sleep, too. */
    void entered(Held lock) {
        long overdue = lock.heardSeconds - lock.lock.deadlineSeconds();
        if (overdue > COUNTS_SECONDS
                && overdue <= TAKEN_SECONDS + 1
                && !lock.lock.account().equals(self)) {
            books.doubt(lock.lock.id());
        }
        if (overdue > 0 && books.hasMissedNothingSince(lock.lock.id())) {
            held.passOn(lock, lock.heardSeconds + MoneyTerms.DAY);
        }
        for (Held rival : rivals(lock.lock)) {
            held.passOn(lock, rival.passedUntilSeconds);
            held.passOn(rival, lock.passedUntilSeconds);
        }
    }

    /** Whoever has taken a lock for which there is no place here does not know why. */
    void passOnRivals(MoneyLock lock) {
        rivals(lock).forEach(rival -> held.passOn(rival, lock.keptUntilSeconds()));
    }

    private List<Held> rivals(MoneyLock lock) {
        List<Held> rivals = new ArrayList<>(0);
        for (MoneyLock rival : books.rivals(lock)) {
            Held known = held.get(rival.id());
            if (known != null) {
                rivals.add(known);
            }
        }
        return rivals;
    }
}
