package io.omerta.protocol.money.books;

import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.Grace;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.wire.PeerId;
import java.util.function.Predicate;

/**
 * The grace period that a consumer gives a lock. A provider that never closes a lock ties up all of it for that long, so Sybil
 * providers get the full period for at most half of the consumer's money.
 */
public final class NextGrace {
    private NextGrace() {}

    /** The grace period of the next lock of an account that has no anchors and no member list. */
    public static long seconds(
            Books books, Belief belief, PeerId account, PeerId provider, long amountMicros, long startSeconds) {
        return seconds(books, belief, peer -> false, account, provider, amountMicros, startSeconds);
    }

    /**
     * The grace period of an account's next lock, by the account's own ledger and trust limits.
     *
     * @param isVouchedFor true of providers that are known to be no Sybil identities
     */
    public static long seconds(
            Books books,
            Belief belief,
            Predicate<PeerId> isVouchedFor,
            PeerId account,
            PeerId provider,
            long amountMicros,
            long startSeconds) {
        long full = books.terms().graceSecondsAt(startSeconds);
        long now = books.nowSeconds();
        if (full <= Grace.SHORT_SECONDS
                || isVouchedFor.test(provider)
                || belief.believedMicros(provider, now) >= amountMicros) {
            return full;
        }
        Settled own = books.own();
        MoneyLock last = books.lastLock(account).orElse(null);
        long money = last == null ? own.freeMicros(account) : own.freeAfterMicros(last.id());
        long untrusted = amountMicros;
        for (HeardLock entry = last == null ? null : books.entry(last.id()); entry != null; entry = entry.before) {
            MoneyLock lock = entry.known();
            if (now < lock.releaseSeconds()) {
                long closing = entry.highestClosingMicros();
                long paid = closing < 0 ? own.paidMicros(lock.id()) : closing;
                long remainder = paid == lock.amountMicros() ? 0 : Math.max(0, own.capMicros(lock.id()) - paid);
                money += remainder;
                if (closing < 0
                        && !isVouchedFor.test(lock.provider())
                        && belief.believedMicros(lock.provider(), now) < lock.amountMicros()) {
                    untrusted += remainder;
                }
            }
        }
        return untrusted > money / 2 ? Grace.SHORT_SECONDS : full;
    }
}
