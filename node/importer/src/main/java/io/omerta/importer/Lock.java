package io.omerta.importer;

import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Money that an account has set aside for one provider, with the times and charges that protocol v2 gave it.
 *
 * @param signed without the signatures of witnesses, which v3 neither needs nor takes
 * @param before the account's previous lock, or the beginning of its chain
 * @param serveUntilSeconds the end of service plus the grace period
 * @param witnesses five who sign the account's next lock unless that starts at {@code aloneFromSeconds} or later, or none
 */
record Lock(
        Hash id,
        Struct signed,
        PeerId account,
        Hash before,
        boolean isFirst,
        PeerId provider,
        long amountMicros,
        long rateMicros,
        long startSeconds,
        long serveUntilSeconds,
        List<PeerId> witnesses,
        long aloneFromSeconds,
        List<PeerId> meters) {
    static final long GIFT_RATE = 1;
    static final int CABAL = 5;

    private static final long RATE_MICROS_MAX = 10_000_000_000_000L;
    private static final long DEPOSIT_DAYS = 30;

    /** @param statement a lock as it travels */
    static Lock of(Struct statement, StatementReader reader) {
        Struct fields = (Struct) statement.get(0);
        PeerId account = (PeerId) fields.get(0);
        return new Lock(
                reader.id(fields),
                Struct.of(statement.shape(), fields, statement.get(1), ValueList.EMPTY),
                account,
                (Hash) fields.get(1),
                fields.get(1).equals(reader.beginning(account)),
                (PeerId) fields.get(2),
                Fields.number(fields.get(3)),
                Fields.number(fields.get(4)),
                seconds(fields.get(5)),
                seconds(fields.get(6)),
                Fields.peers(fields.get(7)),
                seconds(fields.get(8)),
                Fields.peers(fields.get(9)));
    }

    private static long seconds(Value timestamp) {
        return ((Value.Timestamp) timestamp).millis() / 1_000;
    }

    Struct fields() {
        return (Struct) signed.get(0);
    }

    boolean isGift() {
        return rateMicros == GIFT_RATE;
    }

    boolean hasParty(PeerId peer) {
        return account.equals(peer) || provider.equals(peer);
    }

    boolean isWellFormed(OldTerms terms) {
        long until = graceSeconds() <= terms.graceSecondsAt(startSeconds) ? endSeconds() : serveUntilSeconds;
        return amountMicros <= OldTerms.LOCK_MICROS_MAX
                && rateMicros <= RATE_MICROS_MAX
                && Stream.of(startSeconds, serveUntilSeconds, aloneFromSeconds)
                        .allMatch(seconds -> seconds >= 0 && seconds <= OldTerms.SECONDS_MAX)
                && serveUntilSeconds > startSeconds
                && until - startSeconds <= OldTerms.DAY
                && isCabal(witnesses)
                && isCabal(meters);
    }

    private static boolean isCabal(List<PeerId> peers) {
        return peers.isEmpty() || (peers.size() == CABAL && new TreeSet<>(peers).size() == CABAL);
    }

    /** Whether these peers suffice as the witnesses of a lock that follows this one. */
    boolean isFollowedValidly(Lock next, List<PeerId> signers) {
        return witnesses.isEmpty()
                || next.startSeconds >= aloneFromSeconds
                || witnesses.stream().filter(signers::contains).count() >= CABAL - 1;
    }

    private long graceSeconds() {
        return Math.max(0, serveUntilSeconds - startSeconds - 1) / OldTerms.DAY * OldTerms.DAY;
    }

    private long endSeconds() {
        return serveUntilSeconds - graceSeconds();
    }

    /** By when the hour of a claim must be over for it to count. */
    long deadlineSeconds() {
        return serveUntilSeconds + 2 * OldTerms.HOUR;
    }

    /** Until when nodes passed it on. */
    long keptUntilSeconds() {
        return deadlineSeconds() + OldTerms.HOUR + OldTerms.DAY;
    }

    long meterFeeMicros() {
        return OldTerms.FEE_MICROS * ((endSeconds() - startSeconds + OldTerms.HOUR - 1) / OldTerms.HOUR);
    }

    /** What it costs at a time besides its amount. */
    long chargeMicros(long nowSeconds) {
        return OldTerms.FEE_MICROS * witnesses.size()
                + meterFeeMicros() * meters.size()
                + (holdsDeposit(nowSeconds) ? OldTerms.DEPOSIT_MICROS : 0);
    }

    /** The day on which its deposit is free again. */
    long depositDay() {
        return (startSeconds + graceSeconds()) / OldTerms.DAY + DEPOSIT_DAYS;
    }

    boolean holdsDeposit(long nowSeconds) {
        return Math.floorDiv(nowSeconds, OldTerms.DAY) < depositDay();
    }
}
