package io.omerta.sim.network.payment;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.books.Books;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A lock between honest peers in the {@link SharedLedger}, with its claims. It is <em>agreed</em> once all sharing peers have confirmed
 * it with the same amount for good, and <em>final</em> once it is also firm at all of them. Until it is final it is <em>open</em>.
 */
final class SharedLock {
    private static final long NOT_AGREED = -1;

    final MoneyLock lock;
    final SharedAccount payer;
    final SharedAccount payee;

    /** The lock, then its claims. */
    final List<Broadcast> statements = new ArrayList<>();

    /** The lock before it, if that was still in transit when this one was sent: a lock's hour starts when both have arrived. */
    @Nullable
    SharedLock awaited;

    /** Ledgers that hold only this lock, of the peers that have looked at it. */
    final Map<PaymentPeer, LocalLedger> isolated = new LinkedHashMap<>(2);

    /** Whether firm money covered it at every peer when it was sent. Then no other lock affects what a peer makes of it. */
    boolean isCovered;

    /** Whether the money behind it was firm when it reached its provider; empty until that is known. */
    Optional<Boolean> isBacked = Optional.empty();

    /** Whether peers differ on its amounts for ever, or have lost a part of them. */
    boolean isDisputed;

    /** Once it is final, a ledger that answers for every sharing peer. */
    @Nullable
    Books finalView;

    private boolean isClosed;
    private long agreedMicros = NOT_AGREED;

    SharedLock(MoneyLock lock, SharedAccount payer, SharedAccount payee) {
        this.lock = lock;
        this.payer = payer;
        this.payee = payee;
    }

    void add(Broadcast sent) {
        statements.add(sent);
        isClosed |= sent.statement() instanceof Statement.OfClaim shown
                && shown.claim().isLast();
        isolated.forEach((peer, ledger) -> ledger.expect(sent.to(peer)));
    }

    /** Whether no statement can follow, and all have been known to every sharing peer for some hours. */
    boolean isOver(int hours, long seconds) {
        long since = Society.slowestClock(seconds) - hours * AwakeTimes.HOUR;
        return latestArrivalClock() <= since && (isClosed || lock.deadlineSeconds() <= since);
    }

    /** Whether its claims have had some hours before the deadline at every sharing peer, so that arrival times do not matter. */
    boolean isInTime(int hours) {
        return statements.size() == 1 || latestArrivalClock() + hours * AwakeTimes.HOUR <= lock.deadlineSeconds();
    }

    private long latestArrivalClock() {
        return Society.fastestClock(statements.get(statements.size() - 1).latestSeconds());
    }

    void agree(long paidMicros) {
        agreedMicros = paidMicros;
    }

    boolean isFinal() {
        return finalView != null;
    }

    boolean isAgreed() {
        return agreedMicros != NOT_AGREED;
    }

    long agreedMicros() {
        return agreedMicros;
    }
}
