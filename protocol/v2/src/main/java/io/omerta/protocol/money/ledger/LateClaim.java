package io.omerta.protocol.money.ledger;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.wire.Hash;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.StreamSupport;

/**
 * A claim that contradicts how this ledger had settled its lock. Nodes that received it in time have settled another amount, and may
 * all be outside this node's jury. Only the owner is told: the ledger cannot tell such a split from a claim that reached nobody.
 *
 * @param micros by how much their balances can differ
 */
public record LateClaim(MoneyLock lock, long micros) {
    /** An account's last lock is held for ever. */
    private static final long REPORTED_SECONDS = 14L * MoneyTerms.DAY;

    /** The largest recent one. Takes time in proportion to the locks held. */
    public static Optional<LateClaim> largest(Ledger ledger) {
        Settled settled = ledger.books().own();
        long sinceSeconds = ledger.books().nowSeconds() - REPORTED_SECONDS;
        return StreamSupport.stream(ledger.held().all().spliterator(), false)
                .filter(held -> settled.counts(held.lock.id()))
                .flatMap(held -> held.claims().stream())
                .filter(claim -> claim.receivedSeconds() > sinceSeconds)
                .map(claim -> new LateClaim(claim.on().lock, contradictedMicros(claim, settled)))
                .filter(late -> late.micros > 0)
                .max(Comparator.comparingLong(LateClaim::micros));
    }

    private static long contradictedMicros(Held.Shown claim, Settled settled) {
        Hash lock = claim.on().lock.id();
        long returned = claim.worthMicros() - settled.capMicros(lock);
        long overpaid = claim.isLast() ? settled.paidMicros(lock) - claim.worthMicros() : 0;
        return Math.max(returned, overpaid);
    }
}
