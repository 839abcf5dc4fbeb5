package io.omerta.node.peer;

import io.omerta.protocol.rules.Grace;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How long a provider may be offline after a lock's end before its consumer releases the lock. Part of a network's terms. */
public record GracePeriod(int days) {
    /** What a new network gets. */
    public static final GracePeriod DEFAULT = new GracePeriod(Grace.DAYS);

    private static final Pattern DAYS = Pattern.compile("([0-9]{1,2}) ?(?:d|days?)?");

    /** @throws IllegalArgumentException if it is out of range */
    public GracePeriod {
        if (days < Grace.DAYS_MIN || days > Grace.DAYS_MAX) {
            throw outOfRange(Integer.toString(days));
        }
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
        return new GracePeriod(Integer.parseInt(matcher.group(1)));
    }

    private static IllegalArgumentException outOfRange(String given) {
        return new IllegalArgumentException("a grace period is " + Grace.DAYS_MIN + " to " + Grace.DAYS_MAX
                + " whole days, usually " + Grace.DAYS + ", but was \"" + given + "\"");
    }

    /** For people. */
    public String text() {
        return days + " days";
    }
}
