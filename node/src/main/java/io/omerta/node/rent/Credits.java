package io.omerta.node.rent;

import java.math.BigDecimal;
import java.util.regex.Pattern;

/** Money as people write it. */
public final class Credits {
    public static final long MICROS = 1_000_000;

    private static final long HOUR_SECONDS = 3_600;
    private static final Pattern TEXT = Pattern.compile("[0-9]{1,9}(\\.[0-9]{1,6})?");

    private Credits() {}

    /** @throws IllegalArgumentException with what is allowed */
    public static long parse(String text) {
        if (!TEXT.matcher(text).matches()) {
            throw new IllegalArgumentException("an amount of credits is written like 2 or 0.25");
        }
        return new BigDecimal(text).movePointRight(6).longValueExact();
    }

    public static String text(long micros) {
        return BigDecimal.valueOf(micros, 6).stripTrailingZeros().toPlainString();
    }

    /** What a time costs, rounded up; more than anybody has where that cannot be counted. */
    static long price(long microsPerHour, long seconds) {
        long most = Long.MAX_VALUE - HOUR_SECONDS;
        long product = seconds > 0 && microsPerHour > most / seconds ? most : microsPerHour * seconds;
        return Math.floorDiv(product + HOUR_SECONDS - 1, HOUR_SECONDS);
    }
}
