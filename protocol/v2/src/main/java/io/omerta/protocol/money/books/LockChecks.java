package io.omerta.protocol.money.books;

import io.omerta.protocol.money.Beginning;
import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.Decline;
import io.omerta.protocol.money.Grace;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Price;
import io.omerta.protocol.money.RiskAccount;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.wire.Hash;
import java.util.Optional;

/** What a provider's books say about a lock in its favour: why not to serve it, when to begin, and what is at risk. */
public final class LockChecks {
    private LockChecks() {}

    /** The first reason against a lock that the ledger has. */
    public static Optional<Decline> refusal(MoneyLock lock, Books books, Settled mine, boolean relied, Belief belief) {
        if (!Grace.isEnough(lock, books.terms())) {
            return Optional.of(Decline.SHORT_GRACE);
        }
        if (books.hasRival(lock.id()) && !relied) {
            return Optional.of(Decline.CONFLICT);
        }
        if (belief.isExcluded(lock.account())) {
            return Optional.of(Decline.CONVICTED);
        }
        if (!books.isWhole(lock.id())) {
            return Optional.of(Decline.NOT_STARTED);
        }
        return mine.freeAfterMicros(lock.id()) < 0 ? Optional.of(Decline.NO_MONEY) : Optional.empty();
    }

    /** The first reason against a lock that a consumer asks for. Its grace period is not known yet. */
    public static Optional<Decline> refusalOfNew(MoneyLock next, Books books, Settled mine, Belief belief) {
        if (books.isFollowed(next)) {
            return Optional.of(Decline.CONFLICT);
        }
        if (belief.isExcluded(next.account())) {
            return Optional.of(Decline.CONVICTED);
        }
        if (books.freeWithMicros(next, mine) >= 0) {
            return Optional.empty();
        }
        Hash before = next.before();
        return Optional.of(before == null || books.isKnown(before) ? Decline.NO_MONEY : Decline.NO_PREVIOUS_LOCK);
    }

    /**
     * Decides about a lock as the books are now.
     *
     * @param mine what counts here, with others or without
     * @param relied whether the lock can be relied on, by {@link Books#relies}
     */
    public static Beginning beginning(Hash id, Books books, Settled mine, boolean relied, Belief belief) {
        MoneyLock lock = books.lock(id).orElse(null);
        if (lock == null || refusal(lock, books, mine, relied, belief).isPresent()) {
            return Beginning.NEVER;
        }
        return relied ? Beginning.AT_ONCE : byTrust(lock, books, belief);
    }

    /** Decides about a lock that would come now, as it was asked for. */
    public static Beginning beginningOfNew(MoneyLock next, Books books, Settled mine, Belief belief) {
        return refusalOfNew(next, books, mine, belief).isPresent() ? Beginning.NEVER : byTrust(next, books, belief);
    }

    /**
     * What a provider must put at risk to go on while it cannot rely on the lock. An hour after it came a lock counts or is contested, and
     * after two it is firm. If not, the provider hears too little to tell, or the money behind it may count with nobody else: then
     * every hour is at risk like the first.
     *
     * @param mine what counts here, with others or without
     * @param ageSeconds since the lock came and began
     */
    public static long riskMicros(MoneyLock lock, Books books, Settled mine, long ageSeconds) {
        boolean isInTime = ageSeconds <= MoneyTerms.HOUR
                || books.firm().counts(lock.id())
                || ageSeconds <= 2L * MoneyTerms.HOUR && mine.counts(lock.id());
        long hours = isInTime || !books.terms().has(MoneyRule.RECHECK) ? 1 : ageSeconds / MoneyTerms.HOUR + 1;
        return Price.ofSeconds(hours * MoneyTerms.HOUR, lock.rateMicros(), lock.amountMicros());
    }

    private static Beginning byTrust(MoneyLock lock, Books books, Belief belief) {
        return RiskAccount.beginning(belief, lock, books.vouching(lock), books.nowSeconds());
    }
}
