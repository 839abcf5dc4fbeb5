package io.omerta.protocol.money.books;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** Locks that have come: which of them are whole since when, and whether the money behind them was firm then. */
final class Arrivals {
    /** Of five witnesses. */
    private static final int WITNESSES_SIGN = 4;

    private final Records records;
    private final Layer own;
    private final Layer firm;

    /** In the order in which they are whole, as long as it is not settled what was firm then. */
    private final PriorityQueue<HeardLock> whole =
            new PriorityQueue<>(Comparator.comparingLong(lock -> lock.sinceSeconds));

    Arrivals(Records records, Layer own, Layer firm) {
        this.records = records;
        this.own = own;
        this.firm = firm;
    }

    boolean mayFollow(MoneyLock lock) {
        if (!lock.isWellFormed(records.terms)) {
            return false;
        }
        Hash before = lock.before();
        if (before == null) {
            // Once the first lock of an account is forgotten, nothing can rival it any more.
            MoneyAccount account = records.accounts.get(lock.account());
            return account == null || account.forgotten == null;
        }
        HeardLock last = records.known(before);
        return last == null || last.known().account().equals(lock.account());
    }

    HeardLock enter(MoneyLock lock, long at, long claimsUntilSeconds) {
        HeardLock heard = records.named(lock.id());
        MoneyAccount account = records.account(lock.account());
        heard.enter(records.shared(lock, heard), account, at);
        Hash last = lock.before();
        if (last == null || account.beginsWith(lock)) {
            heard.rival = account.first;
            account.first = heard;
        } else {
            HeardLock before = records.named(last);
            heard.before = before;
            heard.rival = before.next;
            before.next = heard;
        }
        account.mayHaveRivals |= heard.rival != null;
        own.open(heard, claimsUntilSeconds);
        firm.open(heard, claimsUntilSeconds);
        return heard;
    }

    /** Looks whether a lock is whole now, and all that follow it. */
    void complete(HeardLock first) {
        ArrayDeque<HeardLock> open = new ArrayDeque<>();
        open.add(first);
        for (HeardLock lock = open.poll(); lock != null; lock = open.poll()) {
            lock.sinceSeconds = since(lock);
            if (lock.isWhole()) {
                whole.add(lock);
                own.begin(lock);
                firm.begin(lock);
                for (HeardLock next = lock.next; next != null; next = next.rival) {
                    open.add(next);
                }
            }
        }
    }

    private long since(HeardLock heard) {
        MoneyLock lock = heard.known();
        long at = records.terms.has(MoneyRule.START)
                ? Math.max(heard.heardSeconds, lock.startSeconds())
                : heard.heardSeconds;
        HeardLock before = heard.before;
        if (before == null) {
            return at;
        }
        MoneyLock last = before.lock;
        if (last == null || !before.isWhole() || !last.account().equals(lock.account())) {
            return OnlineIntervals.NEVER;
        }
        if (needsWitnesses(last, lock)) {
            long[] signed = heard.signings.stream()
                    .filter(signing -> last.witnesses().contains(signing.witness()))
                    .mapToLong(HeardLock.Signing::heardSeconds)
                    .sorted()
                    .toArray();
            if (signed.length < witnessesNeeded()) {
                return OnlineIntervals.NEVER;
            }
            at = records.terms.has(MoneyRule.WHOLE) ? Math.max(at, signed[witnessesNeeded() - 1]) : at;
        }
        return Math.max(at, before.sinceSeconds);
    }

    /** When the next lock is whole that begins in the future. */
    long nextSeconds() {
        HeardLock next = whole.peek();
        return next == null ? OnlineIntervals.NEVER : next.sinceSeconds;
    }

    /** Settles what was firm when locks came. */
    void settleUntil(long seconds) {
        for (HeardLock lock = whole.peek(); lock != null && lock.sinceSeconds <= seconds; lock = whole.peek()) {
            whole.remove();
            if (lock.backing == HeardLock.Backing.OPEN) {
                lock.backing = firm.freeAfter(lock) >= 0 ? HeardLock.Backing.FIRM : HeardLock.Backing.LOOSE;
            }
        }
    }

    /** Whether those have signed a lock whom the one before it names, if it needs them; false if that one is not known. */
    boolean isSignedBy(MoneyLock lock, @Nullable HeardLock before, Collection<PeerId> signers) {
        return before != null
                && (!needsWitnesses(before.known(), lock)
                        || signers.stream()
                                        .filter(before.known().witnesses()::contains)
                                        .distinct()
                                        .count()
                                >= witnessesNeeded());
    }

    private static boolean needsWitnesses(MoneyLock before, MoneyLock next) {
        return !before.witnesses().isEmpty() && next.startSeconds() < before.aloneFromSeconds();
    }

    private int witnessesNeeded() {
        return records.terms.has(MoneyRule.FOUR_WITNESSES) ? WITNESSES_SIGN : WITNESSES_SIGN - 1;
    }
}
