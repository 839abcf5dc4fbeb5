package io.omerta.protocol.money;

import io.omerta.protocol.wire.Hash;

/** When a provider begins to serve for a lock. */
public enum Beginning {
    /** Something is wrong with the lock, or with its owner. */
    NEVER,
    /** When the lock can be relied on: as a rule two hours after it came. */
    LATER,
    /** When the lock has been known for {@link #RIVAL_WAIT_SECONDS} without a rival. */
    SOON,
    AT_ONCE;

    /** After so long whoever listens has as a rule heard of a rival. */
    public static final long RIVAL_WAIT_SECONDS = 120;

    /**
     * Decides about a lock as the books are now.
     *
     * @param mine what counts here, with others or without
     * @param relied whether the lock can be relied on, by {@link Books#relies}
     */
    public static Beginning of(Hash id, Books books, Settled mine, boolean relied, Belief belief) {
        MoneyLock lock = books.lock(id).orElse(null);
        if (lock == null || Decline.of(lock, books, mine, relied, belief).isPresent()) {
            return NEVER;
        }
        return relied ? AT_ONCE : byBelief(lock, books, belief);
    }

    /** Decides about a lock that would come now, as it was asked for. */
    public static Beginning ofNew(MoneyLock next, Books books, Settled mine, Belief belief) {
        return Decline.ofNew(next, books, mine, belief).isPresent() ? NEVER : byBelief(next, books, belief);
    }

    private static Beginning byBelief(MoneyLock lock, Books books, Belief belief) {
        long now = books.nowSeconds();
        long need = belief.needMicros(riskMicros(lock), lock.account(), books.vouching(lock), now);
        if (need == 0) {
            return AT_ONCE;
        }
        return need <= belief.leftMicros(now) ? SOON : LATER;
    }

    /** What a provider puts at risk that begins before it can rely on a lock: an hour of service. */
    public static long riskMicros(MoneyLock lock) {
        return Price.ofSeconds(MoneyTerms.HOUR, lock.rateMicros(), lock.amountMicros());
    }

    /**
     * What must be at risk for it to go on while it cannot rely on the lock. An hour after it came a lock counts or is contested, and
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
}
