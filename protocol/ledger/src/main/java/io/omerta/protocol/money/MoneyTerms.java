package io.omerta.protocol.money;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/**
 * What all members of a network agree on about locks, and the limits and units of all money.
 *
 * @param graceSeconds the {@link MoneyLock#graceSeconds grace period} of a lock, in whole days
 * @param rules all but in experiments
 */
public record MoneyTerms(long graceSeconds, Set<MoneyRule> rules) {
    public static final int HOUR = 3_600;
    public static final int DAY = 24 * HOUR;

    /** The grace period of a new network. */
    public static final int GRACE_DAYS = 14;

    public static final int GRACE_DAYS_MAX = 30;

    /** The greatest amount and rate of a lock, so that all products fit into 64 bits. */
    public static final long AMOUNT_MAX = 2_000_000_000_000_000L;

    public static final long RATE_MAX = 10_000_000_000_000L;

    /** The latest time that a statement may name, in seconds: some ten thousand years from now. */
    public static final long TIME_MAX = 1L << 38;

    /** @throws IllegalArgumentException if the grace period is out of range */
    public MoneyTerms {
        rules = Collections.unmodifiableSet(rules.isEmpty() ? EnumSet.noneOf(MoneyRule.class) : EnumSet.copyOf(rules));
        if (graceSeconds < 0 || graceSeconds > (long) GRACE_DAYS_MAX * DAY || graceSeconds % DAY != 0) {
            throw new IllegalArgumentException(
                    "the grace period must be 0 to " + GRACE_DAYS_MAX + " whole days, but is "
                            + (graceSeconds % DAY == 0 ? graceSeconds / DAY + " days" : graceSeconds + " seconds"));
        }
    }

    /** With all rules. */
    public static MoneyTerms ofGrace(long seconds) {
        return new MoneyTerms(seconds, MoneyRule.ALL);
    }

    /** The same with other rules. */
    public MoneyTerms with(Set<MoneyRule> otherRules) {
        return new MoneyTerms(graceSeconds, otherRules);
    }

    /** Whether a defence is in force. */
    public boolean has(MoneyRule rule) {
        return rules.contains(rule);
    }
}
