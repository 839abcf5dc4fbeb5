package io.omerta.protocol.money;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Money that an account has set aside for one provider; the next statement of the account. Two that follow the same one are
 * rivals and prove the owner a liar.
 *
 * @param id hash of the statement
 * @param before the account's last lock, or null if this is its first
 * @param amountMicros the most that the provider can be paid
 * @param rateMicros price of an hour
 * @param serveUntilSeconds the {@link #endSeconds end} of service plus the {@link #graceSeconds grace period}
 * @param witnesses five who sign the next lock of the account, or none
 * @param aloneFromSeconds a next lock that starts from then on needs the signature of the account only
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
     * Whether the books take it at all. Only its own fields decide, never when it comes: otherwise peers that hear it at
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
                && hasValidLength(terms)
                && isCabal(witnesses)
                && isCabal(meters);
    }

    private boolean hasValidLength(MoneyTerms terms) {
        long until = graceSeconds() <= terms.graceSecondsAt(startSeconds) ? endSeconds() : serveUntilSeconds;
        return until - startSeconds <= terms.sessionMaxSeconds();
    }

    /** Whole days after the end of service in which claims are still confirmed; 0 for a lock of up to a day. */
    public long graceSeconds() {
        return graceSeconds(serveUntilSeconds - startSeconds);
    }

    /** The grace period of a lock with so much time from its start to its {@code serve_until}. */
    public static long graceSeconds(long lengthSeconds) {
        return Math.max(0, lengthSeconds - 1) / MoneyTerms.DAY * MoneyTerms.DAY;
    }

    /** When service ends, and with it the work and the fees of meters. */
    public long endSeconds() {
        return serveUntilSeconds - graceSeconds();
    }

    /** When the unclaimed remainder is free if the provider never closes the lock, at a node that is online then. */
    public long releaseSeconds() {
        return deadlineSeconds() + MoneyTerms.HOUR;
    }

    private static boolean isTime(long seconds) {
        return seconds >= 0 && seconds <= MoneyTerms.TIME_MAX;
    }

    private static boolean isCabal(List<PeerId> names) {
        return names.isEmpty() || names.size() == CABAL && new LinkedHashSet<>(names).size() == CABAL;
    }

    /** Until when the hour of a claim must be over for it to count for the provider. */
    public long deadlineSeconds() {
        return serveUntilSeconds + 2L * MoneyTerms.HOUR;
    }

    /** Until when it is passed on: for a day after everything about it was settled, for those who slept. */
    public long keptUntilSeconds() {
        return deadlineSeconds() + MoneyTerms.HOUR + MoneyTerms.DAY;
    }

    /** What the lock costs besides its amount and its stamp. */
    public long feesMicros(MoneyTerms terms) {
        return terms.feeMicros() * (witnesses.size() + begunHours() * meters.size());
    }

    /** The day on which its stamp is free again; days are the same for everybody. */
    public long stampDay() {
        // Without the grace period in it, a backdated lock would be gossiped after its deposit is free.
        return (startSeconds + graceSeconds()) / MoneyTerms.DAY + MoneyTerms.STAMP_DAYS;
    }

    /** Whether its stamp is not free again yet. */
    public boolean holdsStamp(long nowSeconds) {
        return Math.floorDiv(nowSeconds, MoneyTerms.DAY) < stampDay();
    }

    /** The hours of service, rounded up. */
    public long begunHours() {
        return (endSeconds() - startSeconds + MoneyTerms.HOUR - 1) / MoneyTerms.HOUR;
    }
}
