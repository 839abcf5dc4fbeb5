package io.omerta.sim.agents.llm;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/**
 * Regular expressions that match exactly the numbers of a range. They use only groups, character classes and small repeats, which
 * every server with structured output knows; some know no {@code minimum} and {@code maximum}. Cassettes hash the result.
 */
public final class NumberPattern {
    private NumberPattern() {}

    /** The whole numbers from {@code min} to {@code max}, without leading zeros. */
    public static String between(long min, long max) {
        return between(min, max, 0);
    }

    /**
     * The numbers with up to so many decimals. The bounds count in the last decimal: 1500 with three decimals is 1.5.
     *
     * @throws IllegalArgumentException if the range is empty
     */
    public static String between(long min, long max, int decimals) {
        if (min > max) {
            throw new IllegalArgumentException("no number is from " + min + " to " + max);
        }
        List<String> signs = new ArrayList<>();
        if (min < 0) {
            signs.add("-"
                    + unsigned(
                            BigInteger.valueOf(Math.min(max, -1)).negate(),
                            BigInteger.valueOf(min).negate(),
                            decimals));
        }
        if (max >= 0) {
            signs.add(unsigned(BigInteger.valueOf(Math.max(0, min)), BigInteger.valueOf(max), decimals));
        }
        return either(signs);
    }

    /** One of several expressions, as a term that can be joined to others. */
    public static String either(List<String> alternatives) {
        return alternatives.size() == 1 ? alternatives.get(0) : "(" + String.join("|", alternatives) + ")";
    }

    private static String unsigned(BigInteger min, BigInteger max, int decimals) {
        String low = padded(min, decimals + 1);
        String high = padded(max, decimals + 1);
        List<String> lengths = new ArrayList<>();
        for (int length = low.length(); length <= high.length(); length++) {
            String from = length == low.length() ? low : "1" + "0".repeat(length - 1);
            if (length > low.length() && length < high.length()) {
                int shortest = length - decimals - 1;
                length = high.length() - 1;
                lengths.add("[1-9]" + anyDigits(shortest, length - decimals - 1) + anyFraction(decimals));
            } else {
                lengths.add(digits(from, length == high.length() ? high : "9".repeat(length), decimals));
            }
        }
        return either(lengths);
    }

    private static String padded(BigInteger number, int length) {
        String digits = number.toString();
        return "0".repeat(Math.max(0, length - digits.length())) + digits;
    }

    /** The digit strings from one to another of the same length. Trailing zeros of the decimals may be left out. */
    private static String digits(String low, String high, int decimals) {
        int length = low.length();
        if (isAll(low, '0') && isAll(high, '9')) {
            return any(length, decimals);
        }
        char first = low.charAt(0);
        char last = high.charAt(0);
        String lowRest = low.substring(1);
        String highRest = high.substring(1);
        List<String> starts = new ArrayList<>();
        if (first == last) {
            starts.add(first + digits(lowRest, highRest, decimals));
        } else {
            if (!isAll(lowRest, '0')) {
                starts.add(first++ + digits(lowRest, "9".repeat(length - 1), decimals));
            }
            String top = isAll(highRest, '9') ? "" : last-- + digits("0".repeat(length - 1), highRest, decimals);
            if (first <= last) {
                starts.add((first == last ? String.valueOf(first) : "[" + first + "-" + last + "]")
                        + any(length - 1, decimals));
            }
            if (!top.isEmpty()) {
                starts.add(top);
            }
        }
        String rest = (length == decimals ? "[.]" : "") + either(starts);
        return length <= decimals && isAll(low, '0') ? "(" + rest + ")?" : rest;
    }

    private static String any(int length, int decimals) {
        return length < decimals
                ? anyDigits(0, length)
                : anyDigits(length - decimals, length - decimals) + anyFraction(decimals);
    }

    private static String anyFraction(int decimals) {
        return decimals == 0 ? "" : "([.]" + anyDigits(1, decimals) + ")?";
    }

    private static String anyDigits(int least, int most) {
        if (least == most) {
            return most == 0 ? "" : most == 1 ? "[0-9]" : "[0-9]{" + most + "}";
        }
        return "[0-9]{" + least + "," + most + "}";
    }

    private static boolean isAll(String digits, char digit) {
        return digits.chars().allMatch(each -> each == digit);
    }
}
