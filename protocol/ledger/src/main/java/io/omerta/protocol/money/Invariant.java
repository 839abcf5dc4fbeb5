package io.omerta.protocol.money;

import java.util.Locale;

/** What a ledger checks of itself, whatever its peers send. Each ledger names those that hold by its rules. */
public enum Invariant {
    /** What a provider has earned is never taken back. */
    PAID_ONLY_RISES,
    /** What has returned to a consumer is never locked again. */
    CAP_ONLY_FALLS,
    /** A confirmed lock stays confirmed until it is forgotten. */
    CONFIRMATION_IS_FINAL,
    /** {@code 0 <= paid <= cap <= amount}. */
    AMOUNTS_ARE_ORDERED,
    /** A provider earns no more than the highest claim. */
    PAID_IS_CLAIMED,
    /** A confirmed lock is quiet, and follows a confirmed lock. */
    CONFIRMED_IN_ORDER,
    /** At most one of several conflicting locks is confirmed. */
    ONE_SUCCESSOR,
    /** Balances, deposits and locked money equal the grants plus openings and corrections. */
    MONEY_ADDS_UP;

    /** Its name in messages and metrics, such as {@code paid_only_rises}. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
