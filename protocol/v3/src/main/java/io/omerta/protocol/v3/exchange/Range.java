package io.omerta.protocol.v3.exchange;

/** The keys whose position begins with some hexadecimal digits. */
public record Range(long prefix, int digits) {
    static final int PARTS = 16;
    static final int DIGITS_MAX = 15;
    static final Range ALL = new Range(0, 0);

    public Range {
        if (digits < 0 || digits > DIGITS_MAX || prefix >>> (4 * digits) != 0) {
            throw new IllegalArgumentException(prefix + " is no prefix of " + digits + " digits");
        }
    }

    boolean hasParts() {
        return digits < DIGITS_MAX;
    }

    Range part(int digit) {
        return new Range(prefix << 4 | digit, digits + 1);
    }

    Range whole() {
        return new Range(prefix >>> 4, digits - 1);
    }

    /** Which part a key of this range is in. */
    int digitOf(Key key) {
        return (int) (key.position() >>> (4 * (DIGITS_MAX - digits - 1))) & (PARTS - 1);
    }

    boolean contains(Key key) {
        return key.position() >>> (4 * (DIGITS_MAX - digits)) == prefix;
    }
}
