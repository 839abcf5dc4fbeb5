package io.omerta.protocol.v3.exchange;

/**
 * The keys that begin with some hexadecimal digits.
 *
 * @param high the first 16 digits, filled up with zeros
 * @param low the next 16
 */
public record Range(long high, long low, int digits) {
    static final int PARTS = 16;
    static final int DIGITS_MAX = 32;
    static final Range ALL = new Range(0, 0, 0);

    private static final int WORD_DIGITS = 16;

    public Range {
        if (digits < 0
                || digits > DIGITS_MAX
                || high != first(digits, high)
                || low != first(digits - WORD_DIGITS, low)) {
            throw new IllegalArgumentException("a range has 0 to " + DIGITS_MAX + " digits, followed by zeros");
        }
    }

    boolean hasParts() {
        return digits < DIGITS_MAX;
    }

    Range part(int digit) {
        long placed = (long) digit << shift();
        return digits < WORD_DIGITS
                ? new Range(high | placed, low, digits + 1)
                : new Range(high, low | placed, digits + 1);
    }

    Range whole() {
        return of(high, low, digits - 1);
    }

    /** Which part a key of this range is in. */
    int digitOf(Key key) {
        return (int) ((digits < WORD_DIGITS ? key.high() : key.low()) >>> shift()) & (PARTS - 1);
    }

    boolean contains(Key key) {
        return equals(of(key.high(), key.low(), digits));
    }

    boolean contains(Range other) {
        return other.digits >= digits && equals(of(other.high, other.low, digits));
    }

    /** The parts of a range differ in a few high bits, so the default would put them all in one bucket of a hash table. */
    @Override
    public int hashCode() {
        return Long.hashCode(mixed(mixed(high) + low)) + digits;
    }

    private static long mixed(long word) {
        return (word ^ word >>> 32) * 0x9e3779b97f4a7c15L;
    }

    /** Of the next digit within its word. */
    private int shift() {
        return 60 - 4 * (digits % WORD_DIGITS);
    }

    private static Range of(long high, long low, int digits) {
        return new Range(first(digits, high), first(digits - WORD_DIGITS, low), digits);
    }

    private static long first(int digits, long word) {
        return digits <= 0 ? 0 : word & -1L << 4 * Math.max(0, WORD_DIGITS - digits);
    }
}
