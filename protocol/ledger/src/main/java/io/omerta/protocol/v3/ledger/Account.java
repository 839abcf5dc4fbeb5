package io.omerta.protocol.v3.ledger;

import io.omerta.protocol.wire.Hash;
import org.jspecify.annotations.Nullable;

/**
 * All that a ledger keeps in the heap for an account.
 *
 * @param grantMicros what admissions have created for it
 * @param carriedMicros what the base and additions have created for it
 * @param head the end of its winning chain; null while that is empty
 * @param length of the winning chain
 * @param lastCounted the last entry that counts; null if none does
 * @param counted how many entries count. The rest wait.
 */
public record Account(
        Sum balance,
        long grantMicros,
        long carriedMicros,
        @Nullable Hash head,
        long length,
        @Nullable Hash lastCounted,
        long counted) {
    static final Account EMPTY = new Account(Sum.ZERO, 0, 0, null, 0, null, 0);

    public long balanceMicros() {
        return balance.clamped();
    }

    /** Whether some entries wait for money. */
    public boolean waits() {
        return counted < length;
    }

    Account withBalance(Sum sum) {
        return new Account(sum, grantMicros, carriedMicros, head, length, lastCounted, counted);
    }

    Account withCreated(long grant, long carried) {
        Sum sum = balance.plus(grant - grantMicros).plus(carried - carriedMicros);
        return new Account(sum, grant, carried, head, length, lastCounted, counted);
    }

    /** With a chain of which everything counts. */
    Account endingAt(@Nullable Hash entry, long position) {
        return new Account(balance, grantMicros, carriedMicros, entry, position, entry, position);
    }

    Account countingTo(@Nullable Hash entry, long position) {
        return new Account(balance, grantMicros, carriedMicros, head, length, entry, position);
    }
}
