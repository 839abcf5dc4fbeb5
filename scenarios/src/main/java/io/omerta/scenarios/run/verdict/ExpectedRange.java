package io.omerta.scenarios.run.verdict;

/**
 * A range that a value has to lie in; without limits where what it is compared with is not known.
 *
 * @param low least value, or NaN
 * @param high greatest value, or NaN
 * @param words the same for people, such as "is at least 3 s"
 */
record ExpectedRange(double low, double high, String words) {
    static ExpectedRange around(double value, double margin, String words) {
        double reach = reach(value, margin);
        return new ExpectedRange(value - reach, value + reach, words);
    }

    /** A margin around a value with what rounding adds to it: 1.1 is within 0.1 of 1. */
    static double reach(double value, double margin) {
        return margin == 0 || Double.isInfinite(value) ? margin : margin + 4 * Math.ulp(Math.abs(value) + margin);
    }

    boolean isKnown() {
        return !Double.isNaN(low);
    }

    boolean holds(double value) {
        return value >= low && value <= high;
    }
}
