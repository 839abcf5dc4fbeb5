package io.omerta.protocol.v3.ledger;

import java.math.BigInteger;

/** A signed sum of 128 bits. Each amount fits 63 bits, but clearing first counts every entry, funded or not. */
public record Sum(long high, long low) {
    static final Sum ZERO = new Sum(0, 0);

    Sum plus(long amount) {
        long sum = low + amount;
        long carry = Long.compareUnsigned(sum, low) < 0 ? 1 : 0;
        return new Sum(high + (amount >> 63) + carry, sum);
    }

    boolean isNegative() {
        return high < 0;
    }

    /** The nearest value that fits a long. */
    long clamped() {
        if (high == low >> 63) {
            return low;
        }
        return isNegative() ? Long.MIN_VALUE : Long.MAX_VALUE;
    }

    BigInteger exact() {
        return BigInteger.valueOf(high).shiftLeft(64).add(new BigInteger(Long.toUnsignedString(low)));
    }
}
