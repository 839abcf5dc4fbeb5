package io.omerta.sim.network.payment;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The locks between honest peers that a run still holds. Once nodes stop gossiping one, it is audited and forgotten, so that heap
 * does not grow with the days. When that happens does not depend on the engine.
 */
final class TradeLocks {
    /** A lock, and the last time at which something is scheduled for it. */
    private static final class Held {
        final MoneyLock lock;
        long busySeconds;

        Held(MoneyLock lock) {
            this.lock = lock;
            this.busySeconds = lock.keptUntilSeconds() - Society.EPOCH_SECONDS;
        }
    }

    private final Society society;
    private final Ledgers ledgers;
    private final Map<Hash, Held> held = new LinkedHashMap<>();
    private final Map<PeerId, Hash> lastLocks = new LinkedHashMap<>();

    TradeLocks(Society society) {
        this.society = society;
        this.ledgers = society.ledgers();
    }

    void add(MoneyLock lock) {
        held.put(lock.id(), new Held(lock));
        lastLocks.put(lock.account(), lock.id());
        society.traded(lock);
    }

    @Nullable
    Hash lastOf(PeerId account) {
        return lastLocks.get(account);
    }

    void keepUntil(MoneyLock lock, long seconds) {
        Held one = held.get(lock.id());
        if (one != null) {
            one.busySeconds = Math.max(one.busySeconds, seconds);
        }
    }

    /** Forgets the locks that can no longer change, after showing each to the audit. */
    void expire(long seconds, Consumer<MoneyLock> audit) {
        for (Iterator<Held> all = held.values().iterator(); all.hasNext(); ) {
            Held one = all.next();
            if (one.busySeconds < seconds && mayExpire(one.lock, seconds)) {
                audit.accept(one.lock);
                society.forget(one.lock);
                all.remove();
            }
        }
        if (society.forgottenLocks() > 0) {
            ledgers.fold(lock -> !society.locks().contains(lock), seconds);
        }
    }

    private boolean mayExpire(MoneyLock lock, long seconds) {
        society.correct(lock, seconds);
        if (ledgers.byFirm(lock).stream().allMatch(group -> isSettled(group.first(), lock, seconds))) {
            return true;
        }
        // As in nodes, a confirmed lock is kept for no longer than its deposit unless it is its account's last.
        boolean isOverdue = !lock.holdsStamp(Society.slowestClock(seconds))
                && !Objects.equals(lock.id(), lastOf(lock.account()))
                && ledgers.byConfirmed(lock).stream().allMatch(group -> ledgers.ofLock(group.first(), lock, seconds)
                        .own()
                        .counts(lock.id()));
        if (isOverdue && ledgers.isOpen(lock)) {
            ledgers.stopSharing(seconds, "a payment never became firm at all of them");
        }
        return isOverdue;
    }

    /** A peer that goes offline misses the hours that make most payments firm. */
    private boolean isSettled(PaymentPeer peer, MoneyLock lock, long seconds) {
        Books books = ledgers.ofLock(peer, lock, seconds);
        return ShownLocks.isSettled(lock.id(), books.own())
                && (!peer.isAlwaysOnline() || books.firm().counts(lock.id()));
    }
}
