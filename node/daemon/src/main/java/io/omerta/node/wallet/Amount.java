package io.omerta.node.wallet;

import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Amounts of credits as people write them: {@code 2}, {@code 0.25 cr}, {@code 1 000 credits}. */
public final class Amount {
    /** A credit has so many digits after the point. */
    private static final int DIGITS = 6;

    /** More than anybody may set aside at once. */
    private static final BigDecimal MAX = BigDecimal.valueOf(2_000_000_000L);

    /** The time to read a number grows with the square of its length. */
    private static final int CHARACTERS_MAX = 100;

    private static final Pattern FORM =
            Pattern.compile("([0-9]+(?:[ _'\u00a0\u2019\u202f][0-9]{3})*)(\\.[0-9]+)?\\s*(?:cr|credits?)?");

    private Amount() {}

    /**
     * Reads an amount.
     *
     * @return micro-credits, at least 0
     * @throws IllegalArgumentException in one line, with what is allowed
     */
    public static long micros(String text) {
        String stripped = text.strip();
        if (stripped.length() > CHARACTERS_MAX) {
            throw new IllegalArgumentException("an amount is written like 2 or 0.25 cr, in at most " + CHARACTERS_MAX
                    + " characters, but this one has " + stripped.length());
        }
        Matcher matcher = FORM.matcher(stripped);
        if (!matcher.matches()) {
            String quoted = "\"" + stripped + "\"";
            if (stripped.startsWith("-")) {
                throw new IllegalArgumentException("an amount is not below 0, but was " + quoted);
            }
            if (stripped.matches("[0-9., ]*,[0-9., ]*(cr|credits?)?")) {
                throw new IllegalArgumentException("in " + quoted
                        + " the comma may mean two things: write 1000 or 1 000 for a thousand, and 0.5 for a half");
            }
            throw new IllegalArgumentException(
                    "an amount of credits is written like 2, 0.25 or 0.25 cr, but was " + quoted);
        }
        String decimals = matcher.group(2) == null ? "" : matcher.group(2);
        BigDecimal credits = new BigDecimal(matcher.group(1).replaceAll("[^0-9]", "") + decimals).stripTrailingZeros();
        if (credits.scale() > DIGITS) {
            throw new IllegalArgumentException("the smallest amount is 0.000001 credits, so \"" + stripped
                    + "\" has too many digits after the point");
        }
        if (credits.compareTo(MAX) > 0) {
            throw new IllegalArgumentException(
                    "an amount is at most " + MAX + " credits, but was \"" + stripped + "\"");
        }
        return credits.movePointRight(DIGITS).longValueExact();
    }

    /** An amount in credits, without a unit. */
    public static String text(long micros) {
        return BigDecimal.valueOf(micros, DIGITS).stripTrailingZeros().toPlainString();
    }
}
