package io.omerta.protocol.money;

import io.omerta.protocol.wire.PeerId;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The grace period that a consumer gives a lock. A provider that never closes a lock ties up all of it for that long, so Sybil
 * providers get the full period for at most half of the consumer's money.
 */
public final class Grace {
    /** Long enough for a weekend and the three office days after which a departed anchor is ignored. */
    public static final long SHORT_SECONDS = 7L * MoneyTerms.DAY;

    private Grace() {}

    /** The grace period of an account's next lock, by the account's own ledger and trust limits. */
    public static long ofNextLockSeconds(
            Books books, Belief belief, PeerId account, PeerId provider, long amountMicros, long startSeconds) {
        long full = books.terms().graceSecondsAt(startSeconds);
        long now = books.nowSeconds();
        if (full <= SHORT_SECONDS || belief.believedMicros(provider, now) >= amountMicros) {
            return full;
        }
        Settled own = books.own();
        MoneyLock lock = books.lastLock(account).orElse(null);
        long money = lock == null ? own.freeMicros(account) : own.freeAfterMicros(lock.id());
        long untrusted = amountMicros;
        while (lock != null) {
            if (now < lock.releaseSeconds()) {
                OptionalLong closing = books.closingMicros(lock.id());
                long remainder = Math.max(0, own.capMicros(lock.id()) - closing.orElse(own.paidMicros(lock.id())));
                money += remainder;
                if (closing.isEmpty() && belief.believedMicros(lock.provider(), now) < lock.amountMicros()) {
                    untrusted += remainder;
                }
            }
            lock = Optional.ofNullable(lock.before()).flatMap(books::lock).orElse(null);
        }
        return untrusted > money / 2 ? SHORT_SECONDS : full;
    }
}
