package io.omerta.protocol.money.ledger;

import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.gossip.KeyTree;
import io.omerta.protocol.gossip.Mark;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.statement.Statement;
import io.omerta.protocol.money.statement.StatementStore;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The signed statements that a node holds and gossips. Each has a slot that follows from its fields: a receipt by its worth in
 * 64ths of the amount, a closing one of two, a lock one of two successors. So a flood ends by itself, and nodes that have
 * received the same hold the same.
 */
public final class HeldStatements {
    private static final Comparator<Hash> BY_MARK = (one, other) -> Mark.of(one).compareTo(Mark.of(other));

    private final StatementStore store;
    private final KeyTree marks;
    private final Map<Hash, Held> byLock = new LinkedHashMap<>();
    private final Map<Mark, Held> byMark = new LinkedHashMap<>();
    private final ClosedLocks closed = new ClosedLocks();

    /** The ids of all locks in the order of their marks. An insertion moves four bytes a lock; a tree would take forty. */
    private final List<Hash> ids = new ArrayList<>();

    /** Locks that have not reached their usual age limit. */
    private final PriorityQueue<Held> young =
            new PriorityQueue<>(Comparator.comparingLong(held -> held.lock.keptUntilSeconds()));

    /** The few that are gossiped beyond it. */
    private final Set<Held> extended = new LinkedHashSet<>();

    HeldStatements(Hasher hasher, StatementStore store) {
        this.store = store;
        this.marks = new KeyTree(hasher);
    }

    public KeyTree marks() {
        return marks;
    }

    public int size() {
        return byLock.size();
    }

    @Nullable
    public Held get(Hash lock) {
        return byLock.get(lock);
    }

    @Nullable
    public Held get(Mark mark) {
        return byMark.get(mark);
    }

    @Nullable
    public Held named(Mark lock) {
        int at = Collections.binarySearch(ids, Hash.ofWords(lock.high(), lock.low(), 0, 0), BY_MARK);
        return at < 0 ? null : byLock.get(ids.get(at));
    }

    public Iterable<Held> all() {
        return byLock.values();
    }

    Held add(MoneyLock lock, Statement statement, long receivedSeconds) {
        Held held = new Held(lock, statement, receivedSeconds, store);
        byLock.put(lock.id(), held);
        int at = Collections.binarySearch(ids, lock.id(), BY_MARK);
        ids.add(at < 0 ? ~at : at, lock.id());
        young.add(held);
        mark(held, held.mark);
        return held;
    }

    /** Holds a claim for which there is a place. */
    void add(Held held, Statement claim, long receivedSeconds) {
        if (claim.claim(held.lock).isLast() && !held.isClosed()) {
            closed.add(held);
        }
        held.add(claim, receivedSeconds);
        mark(held, held.mark.with(claim.mark(held.lock)));
    }

    /** Retires the locks whose time of being gossiped has ended since the last call, and returns them. */
    List<Held> retireExpired(long nowSeconds) {
        while (!young.isEmpty() && young.element().lock.keptUntilSeconds() < nowSeconds) {
            extended.add(young.remove());
        }
        if (extended.isEmpty()) {
            return List.of();
        }
        extended.removeIf(Held::isReleased);
        List<Held> expired = extended.stream()
                .filter(held -> held.gossipedUntilSeconds < nowSeconds)
                .toList();
        expired.forEach(extended::remove);
        expired.forEach(this::retire);
        return expired;
    }

    private void mark(Held held, Mark mark) {
        if (byMark.remove(held.mark, held)) {
            marks.remove(held.mark);
        }
        held.mark = mark;
        if (!held.isRetired) {
            byMark.put(mark, held);
            marks.add(mark);
        }
    }

    /** Stops gossiping a lock and its claims. */
    void retire(Held held) {
        if (held.isRetired) {
            return;
        }
        held.isRetired = true;
        byMark.remove(held.mark);
        marks.remove(held.mark);
    }

    /** Gossips a lock and its claims at least until then, also if it was retired. */
    void gossipUntil(Held held, long untilSeconds) {
        if (untilSeconds > held.gossipedUntilSeconds) {
            held.gossipedUntilSeconds = untilSeconds;
            if (held.isRetired) {
                held.isRetired = false;
                extended.add(held);
                mark(held, held.mark);
            }
        }
    }

    void remove(Held held) {
        retire(held);
        byLock.remove(held.lock.id());
        ids.remove(Collections.binarySearch(ids, held.lock.id(), BY_MARK));
        if (held.isClosed()) {
            closed.remove(held);
        }
        held.release();
    }

    /** Closed locks that somebody had or served, the newest first. */
    public Iterable<Held> closedBy(PeerId party) {
        return closed.of(party);
    }
}
