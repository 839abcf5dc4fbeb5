package io.omerta.node.peer;

import io.omerta.protocol.money.MoneyTerms;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How long after a lock's end its payment can still be confirmed. Part of a network's terms.
 *
 * @param fromSeconds locks that start earlier have none
 */
public record GracePeriod(int days, long fromSeconds) {
    /** The terms of networks founded before grace periods existed. */
    public static final GracePeriod NONE = new GracePeriod(0, 0);

    /** What a new network gets. */
    public static final GracePeriod DEFAULT = new GracePeriod(MoneyTerms.GRACE_DAYS, 0);

    private static final Pattern DAYS = Pattern.compile("([0-9]{1,2}) ?(?:d|days?)?");

    /** @throws IllegalArgumentException if a value is out of range */
    public GracePeriod {
        if (days < 0 || days > MoneyTerms.GRACE_DAYS_MAX) {
            throw outOfRange(Integer.toString(days));
        }
        if (fromSeconds < 0 || fromSeconds > MoneyTerms.TIME_MAX) {
            throw new IllegalArgumentException("a grace period cannot start at second " + fromSeconds);
        }
        fromSeconds = days == 0 ? 0 : fromSeconds;
    }

    /**
     * Reads a number of days, such as {@code 14} or {@code 14 d}.
     *
     * @throws IllegalArgumentException with what is allowed
     */
    public static GracePeriod parse(String text) {
        Matcher matcher = DAYS.matcher(text.strip());
        if (!matcher.matches()) {
            throw outOfRange(text);
        }
        return new GracePeriod(Integer.parseInt(matcher.group(1)), 0);
    }

    private static IllegalArgumentException outOfRange(String given) {
        return new IllegalArgumentException("a grace period is 0 to " + MoneyTerms.GRACE_DAYS_MAX
                + " whole days, usually " + MoneyTerms.GRACE_DAYS + ", but was \"" + given + "\"");
    }

    public boolean isInForce(long nowSeconds) {
        return days > 0 && nowSeconds >= fromSeconds;
    }

    /** The narrowest terms under which every lock is valid that is valid under either. */
    public GracePeriod union(GracePeriod other) {
        if (days == 0 || other.days == 0) {
            return days == 0 ? other : this;
        }
        return new GracePeriod(Math.max(days, other.days), Math.min(fromSeconds, other.fromSeconds));
    }

    /** For people. */
    public String text() {
        return days == 0
                ? "none"
                : days
                        + (days == 1 ? " day" : " days")
                        + (fromSeconds == 0 ? "" : " from " + Instant.ofEpochSecond(fromSeconds));
    }
}
