package io.omerta.protocol.money;

/** Arithmetic on amounts that others have named, and that may be of any size. */
public final class Amounts {
    private Amounts() {}

    /** The sum, or the nearest long if it overflows. */
    public static long plus(long one, long other) {
        long sum = one + other;
        boolean overflows = ((one ^ sum) & (other ^ sum)) < 0;
        return overflows ? (one < 0 ? Long.MIN_VALUE : Long.MAX_VALUE) : sum;
    }
}
