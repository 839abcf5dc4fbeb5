package io.omerta.protocol.money;

import io.omerta.protocol.wire.PeerId;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What all members of a network agree on about money.
 *
 * @param grantsMicros what accounts have had from the beginning
 * @param stampMicros what each lock holds besides its amount for {@link #STAMP_DAYS}, so that a flood of locks ties up money
 * @param feeMicros to each witness that a lock names, and to each meter for each begun hour
 * @param sessionMaxSeconds the longest time from the start of a lock to its end
 * @param rules all but in experiments
 * @param graceSeconds the longest {@link MoneyLock#graceSeconds grace period} of a lock, in whole days; 0 if locks have none
 * @param graceFromSeconds a lock that starts earlier has no grace period
 */
public record MoneyTerms(
        Map<PeerId, Long> grantsMicros,
        long stampMicros,
        long feeMicros,
        long sessionMaxSeconds,
        Set<MoneyRule> rules,
        long graceSeconds,
        long graceFromSeconds) {
    public static final int HOUR = 3_600;
    public static final int DAY = 24 * HOUR;
    public static final int STAMP_DAYS = 30;

    /** The grace period of a new network. */
    public static final int GRACE_DAYS = 14;

    public static final int GRACE_DAYS_MAX = 30;

    /** The greatest amount and rate of a lock, so that all products fit into 64 bits. */
    public static final long AMOUNT_MAX = 2_000_000_000_000_000L;

    public static final long RATE_MAX = 10_000_000_000_000L;

    /** The latest time that a statement may name, in seconds: some ten thousand years from now. */
    public static final long TIME_MAX = 1L << 38;

    /** The greatest stamp, and the greatest fee, in micro-credits. */
    public static final long STAMP_MAX = 1_000_000_000L;

    /** @throws IllegalArgumentException if an amount is negative, or so great that sums might not fit into 64 bits */
    public MoneyTerms {
        grantsMicros = Collections.unmodifiableMap(new LinkedHashMap<>(new TreeMap<>(grantsMicros)));
        rules = Collections.unmodifiableSet(rules.isEmpty() ? EnumSet.noneOf(MoneyRule.class) : EnumSet.copyOf(rules));
        long sum = 0;
        for (Map.Entry<PeerId, Long> grant : grantsMicros.entrySet()) {
            if (grant.getValue() < 0 || grant.getValue() > (1L << 60) - sum) {
                throw new IllegalArgumentException("grants are at least 0 and together at most 2^60 micro-credits, but "
                        + grant.getKey() + " has " + grant.getValue());
            }
            sum += grant.getValue();
        }
        if (stampMicros < 0 || stampMicros > STAMP_MAX || feeMicros < 0 || feeMicros > STAMP_MAX) {
            throw new IllegalArgumentException("deposit and fee are 0 to " + STAMP_MAX + " micro-credits, but are "
                    + stampMicros + " and " + feeMicros);
        }
        if (sessionMaxSeconds < 1 || sessionMaxSeconds > 366L * DAY) {
            throw new IllegalArgumentException(
                    "sessions last at most 1 second to a year, but " + sessionMaxSeconds + " seconds were given");
        }
        if (graceSeconds < 0 || graceSeconds > (long) GRACE_DAYS_MAX * DAY || graceSeconds % DAY != 0) {
            throw new IllegalArgumentException(
                    "the grace period must be 0 to " + GRACE_DAYS_MAX + " whole days, but is "
                            + (graceSeconds % DAY == 0 ? graceSeconds / DAY + " days" : graceSeconds + " seconds"));
        }
        if (graceFromSeconds < 0 || graceFromSeconds > TIME_MAX) {
            throw new IllegalArgumentException("the grace period must apply from a second between 0 and " + TIME_MAX
                    + ", not " + graceFromSeconds);
        }
    }

    /** Terms without a grace period. */
    public MoneyTerms(
            Map<PeerId, Long> grantsMicros,
            long stampMicros,
            long feeMicros,
            long sessionMaxSeconds,
            Set<MoneyRule> rules) {
        this(grantsMicros, stampMicros, feeMicros, sessionMaxSeconds, rules, 0, 0);
    }

    /** The usual deposit and fees, with these grants and no grace period. */
    public static MoneyTerms of(Map<PeerId, Long> grantsMicros) {
        return new MoneyTerms(grantsMicros, 10_000, 200, DAY, MoneyRule.ALL);
    }

    /** The same with other rules. */
    public MoneyTerms with(Set<MoneyRule> otherRules) {
        return new MoneyTerms(
                grantsMicros, stampMicros, feeMicros, sessionMaxSeconds, otherRules, graceSeconds, graceFromSeconds);
    }

    /** The same with a grace period for locks that start at {@code fromSeconds} or later. */
    public MoneyTerms withGrace(long seconds, long fromSeconds) {
        return new MoneyTerms(grantsMicros, stampMicros, feeMicros, sessionMaxSeconds, rules, seconds, fromSeconds);
    }

    /** The longest grace period of a lock that starts at this time. */
    public long graceSecondsAt(long startSeconds) {
        return startSeconds >= graceFromSeconds ? graceSeconds : 0;
    }

    /** Whether a defence is in force. */
    public boolean has(MoneyRule rule) {
        return rules.contains(rule);
    }

    /** What an account has had from the beginning. */
    public long grant(PeerId account) {
        return grantsMicros.getOrDefault(account, 0L);
    }
}
