package io.omerta.protocol.money;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Money that an account has set aside for one provider; the next statement of the account. Of two that follow the same entry, only
 * one counts.
 *
 * @param id hash of the statement
 * @param before the account's last entry, or null if this is its first
 * @param amountMicros the most that the provider can be paid
 * @param rateMicros price of an hour
 * @param serveUntilSeconds the {@link #endSeconds end} of service plus the {@link #graceSeconds grace period}
 * @param witnesses five or none; without effect, but signed history hashes them
 * @param aloneFromSeconds without effect, and hashed too
 * @param meters five who may sign totals while the consumer is away, or none
 */
public record MoneyLock(
        Hash id,
        PeerId account,
        @Nullable Hash before,
        PeerId provider,
        long amountMicros,
        long rateMicros,
        long startSeconds,
        long serveUntilSeconds,
        List<PeerId> witnesses,
        long aloneFromSeconds,
        List<PeerId> meters) {
    /** Witnesses, or meters, that a lock names if it names any. */
    public static final int CABAL = 5;

    /** The rate that transaction 00 gives the lock of a plain payment. */
    public static final long GIFT_RATE = 1;

    public MoneyLock {
        witnesses = List.copyOf(witnesses);
        meters = List.copyOf(meters);
    }

    /**
     * Whether a ledger takes it at all. Only its own fields decide, never when it comes: otherwise peers that hear it at
     * different times would differ for ever.
     */
    public boolean isWellFormed(MoneyTerms terms) {
        return amountMicros >= 0
                && amountMicros <= MoneyTerms.AMOUNT_MAX
                && rateMicros >= 0
                && rateMicros <= MoneyTerms.RATE_MAX
                && isTime(startSeconds)
                && isTime(serveUntilSeconds)
                && isTime(aloneFromSeconds)
                && serveUntilSeconds > startSeconds
                && graceSeconds() <= terms.graceSeconds()
                && isCabal(witnesses)
                && isCabal(meters);
    }

    /** Whole days after the end of service in which the provider can still close it; 0 for a lock of up to a day. */
    public long graceSeconds() {
        return graceSeconds(serveUntilSeconds - startSeconds);
    }

    /** The grace period of a lock with so much time from its start to its {@code serve_until}. */
    public static long graceSeconds(long lengthSeconds) {
        return Math.max(0, lengthSeconds - 1) / MoneyTerms.DAY * MoneyTerms.DAY;
    }

    /** When service ends, and with it the work of meters. */
    public long endSeconds() {
        return serveUntilSeconds - graceSeconds();
    }

    private static boolean isTime(long seconds) {
        return seconds >= 0 && seconds <= MoneyTerms.TIME_MAX;
    }

    private static boolean isCabal(List<PeerId> names) {
        return names.isEmpty() || names.size() == CABAL && new LinkedHashSet<>(names).size() == CABAL;
    }
}
