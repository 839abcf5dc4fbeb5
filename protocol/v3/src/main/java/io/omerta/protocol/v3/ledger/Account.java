package io.omerta.protocol.v3.ledger;

import io.omerta.protocol.wire.Hash;
import org.jspecify.annotations.Nullable;

/**
 * All that a ledger keeps in the heap for an account.
 *
 * @param head the end of its winning chain; null while that is empty
 * @param length of the winning chain
 * @param lastCounted the last entry that counts; null if none does
 * @param counted how many entries count. The rest wait.
 */
public record Account(
        Sum balance, long grantMicros, @Nullable Hash head, long length, @Nullable Hash lastCounted, long counted) {
    static final Account EMPTY = new Account(Sum.ZERO, 0, null, 0, null, 0);

    public long balanceMicros() {
        return balance.clamped();
    }

    /** Whether some entries wait for money. */
    public boolean waits() {
        return counted < length;
    }

    Account withBalance(Sum sum) {
        return new Account(sum, grantMicros, head, length, lastCounted, counted);
    }

    Account withGrant(long micros) {
        return new Account(balance, micros, head, length, lastCounted, counted);
    }

    /** With a chain of which everything counts. */
    Account endingAt(@Nullable Hash entry, long position) {
        return new Account(balance, grantMicros, entry, position, entry, position);
    }

    Account countingTo(@Nullable Hash entry, long position) {
        return new Account(balance, grantMicros, head, length, entry, position);
    }
}
