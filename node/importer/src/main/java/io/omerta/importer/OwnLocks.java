package io.omerta.importer;

import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The locks of a node's own account that did not come by gossip: the one that waits for its witnesses, and those of which peers reminded
 * it after a restore. The journal does not say whether such a lock entered the books, so this decides it again as the node did.
 */
final class OwnLocks {
    /** For so long after its deadline, all nodes would still confirm a lock. */
    private static final long PENDING_SECONDS = 12 * OldTerms.DAY;

    private record Signed(Lock lock, Struct statement) {}

    private final NodeIdentity self;
    private final Books books;
    private final HeldStatements held;
    private final StatementReader reader;

    /** Those that lack an earlier lock, or money. */
    private final Map<Hash, Signed> waiting = new LinkedHashMap<>();

    private final Map<Hash, Lock> reported = new LinkedHashMap<>();
    private @Nullable Lock begun;
    private boolean wasRestored;
    private boolean isRestoring;
    private boolean isReleasedByOwner;
    private long formerMillis = Long.MIN_VALUE;

    OwnLocks(NodeIdentity self, Books books, HeldStatements held, StatementReader reader) {
        this.self = self;
        this.books = books;
        this.held = held;
        this.reader = reader;
    }

    /** @param lastBlockMillis no block from before the restore is later */
    void restored(long lastBlockMillis) {
        wasRestored = true;
        isRestoring = true;
        isReleasedByOwner = false;
        formerMillis = lastBlockMillis;
    }

    /** The node waits for no more answers. */
    void released(boolean isByOwner) {
        isRestoring = false;
        isReleasedByOwner = isByOwner;
    }

    void begin(Struct statement) {
        begun = Lock.of(statement, reader);
    }

    /** Others hold a lock of this account that the books lack. */
    void miss(Struct statement) {
        Lock lock = Lock.of(statement, reader);
        reported.putIfAbsent(lock.id(), lock);
    }

    /** A peer has said that this node signed a statement. Nobody has verified that. */
    void recall(Struct statement, long nowSeconds) {
        if (StatementReader.isLock(statement)) {
            recallLock(new Signed(Lock.of(statement, reader), statement), nowSeconds);
            return;
        }
        HeldStatements.Held on = held.get(StatementReader.lockOf(statement));
        if (Statements.isClosing(statement)
                && on != null
                && on.closed == null
                && on.lock.provider().equals(self.peerId())
                && reader.signedClaim(statement, reader.lock(on.lock.fields())).isPresent()) {
            on.closed = statement;
        }
    }

    private void recallLock(Signed signed, long nowSeconds) {
        Lock lock = signed.lock();
        if (!lock.account().equals(self.peerId())
                || held.get(lock.id()) != null
                || !new Signatures(self).isGenuine(lock, signed.statement())
                || (!isRestoring && !isReleasedByOwner && isPruned(lock, nowSeconds))) {
            return;
        }
        reported.putIfAbsent(lock.id(), lock);
        // After a restore, an expired lock would come without its claims, and seem to have paid nothing.
        if ((!wasRestored || nowSeconds <= lock.keptUntilSeconds()) && enter(signed, nowSeconds)) {
            enterSuccessors(lock.id(), nowSeconds);
        } else if (!wasRestored
                && pending(nowSeconds).isEmpty()
                && books.rivals(lock).isEmpty()) {
            begun = lock;
        }
    }

    private void enterSuccessors(Hash first, long nowSeconds) {
        ArrayDeque<Hash> entered = new ArrayDeque<>(List.of(first));
        for (Hash before = entered.poll(); before != null; before = entered.poll()) {
            for (Signed next : List.copyOf(waiting.values())) {
                if (next.lock().before().equals(before)
                        && held.get(next.lock().id()) == null
                        && isYoungEnough(next.lock(), nowSeconds)
                        && enter(next, nowSeconds)) {
                    entered.add(next.lock().id());
                }
            }
        }
    }

    /** An expired lock was still taken if it had a rival, or if this node would have heard it in its time. */
    private boolean isYoungEnough(Lock lock, long nowSeconds) {
        return nowSeconds <= lock.keptUntilSeconds()
                || !books.rivals(lock).isEmpty()
                || (nowSeconds <= lock.deadlineSeconds() + HeldStatements.ACCEPTED_SECONDS
                        && (books.online.lastSeconds().isEmpty()
                                || books.online.overlap(lock.deadlineSeconds(), lock.keptUntilSeconds())));
    }

    /** Enters a lock, lets it wait, or refuses it; true for the first. */
    private boolean enter(Signed signed, long nowSeconds) {
        Lock lock = signed.lock();
        HeardLock before = books.lock(lock.before());
        if (!books.takes(lock)) {
            return false;
        }
        if (before == null && !lock.isFirst()) {
            return await(signed);
        }
        List<HeardLock> rivals = books.rivals(lock);
        if ((before != null && !before.lock.isFollowedValidly(lock, held.signers(lock, signed.statement(), nowSeconds)))
                || rivals.stream()
                                .filter(rival -> rival.lock.startSeconds() <= nowSeconds)
                                .count()
                        > 1
                || books.lookUp(lock.account()).confirmed.isEnded) {
            return false;
        }
        if (rivals.isEmpty() ? !isCovered(lock, before) : rivals.size() > 1 && lock.startSeconds() > nowSeconds) {
            return await(signed);
        }
        waiting.remove(lock.id());
        held.enter(lock, signed.statement(), nowSeconds);
        return true;
    }

    private boolean await(Signed signed) {
        waiting.putIfAbsent(signed.lock().id(), signed);
        return false;
    }

    private boolean isCovered(Lock lock, @Nullable HeardLock before) {
        long micros = lock.amountMicros() + lock.chargeMicros(books.settledSeconds());
        return before == null
                ? books.lookUp(lock.account()).confirmed.freeMicros >= micros
                : books.isUncontested(before) && books.confirmed.freeAfterMicros(before) >= micros;
    }

    /** Whether the books lack a lock only because it has expired and they have a later one. */
    private boolean isPruned(Lock lock, long nowSeconds) {
        return lock.keptUntilSeconds() < nowSeconds
                && lastLock()
                        .filter(last -> lock.startSeconds() <= last.startSeconds()
                                && !last.id().equals(lock.before()))
                        .isPresent();
    }

    private Optional<Lock> lastLock() {
        return books.lastLock(self.peerId()).map(last -> last.lock);
    }

    private Optional<Lock> pending(long nowSeconds) {
        return Optional.ofNullable(begun)
                .filter(lock -> isOutside(lock) && !isPruned(lock, nowSeconds))
                .filter(lock -> (!lock.isFirst() && books.lock(lock.before()) == null)
                        || nowSeconds <= lock.deadlineSeconds() + PENDING_SECONDS);
    }

    private boolean isOutside(Lock lock) {
        return held.get(lock.id()) == null && books.rivals(lock).isEmpty();
    }

    /** Those that the books lack, and that may come after all that they have. */
    List<Lock> outsideBooks(long nowSeconds) {
        Optional<Lock> last = lastLock();
        Stream<Lock> later = reported.values().stream()
                .filter(this::isOutside)
                .filter(lock -> last.filter(known -> precedes(lock, known)).isEmpty());
        return Stream.concat(later, pending(nowSeconds).stream()).toList();
    }

    private static boolean precedes(Lock lock, Lock other) {
        return !other.id().equals(lock.before())
                && (lock.startSeconds() < other.startSeconds() || lock.id().equals(other.before()));
    }

    boolean wasRestored() {
        return wasRestored;
    }

    boolean isRestoring() {
        return isRestoring;
    }

    long formerMillis() {
        return formerMillis;
    }
}
