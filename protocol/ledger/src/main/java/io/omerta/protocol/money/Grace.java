package io.omerta.protocol.money;

/** The least grace period of a lock: the time after the end of service in which its provider can still claim its pay. */
public final class Grace {
    /** The least that an honest consumer gives, and that a provider accepts, if the terms allow as much. */
    public static final long SHORT_SECONDS = 7L * MoneyTerms.DAY;

    private Grace() {}

    /** Whether a provider serves a lock with its grace period. With less, a night without neighbours could cost all its pay. */
    public static boolean isEnough(MoneyLock lock, MoneyTerms terms) {
        return !terms.has(MoneyRule.MINIMUM_GRACE) || lock.graceSeconds() >= leastSeconds(terms, lock.startSeconds());
    }

    /** The least grace period of a rental that starts at this time. */
    public static long leastSeconds(MoneyTerms terms, long startSeconds) {
        return Math.min(SHORT_SECONDS, terms.graceSecondsAt(startSeconds));
    }
}
