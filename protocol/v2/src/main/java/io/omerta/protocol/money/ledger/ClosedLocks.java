package io.omerta.protocol.money.ledger;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The closed locks of each party, for audits. They are linked through the locks: a list for each party would double the memory. */
final class ClosedLocks {
    private final Map<PeerId, Held> newest = new LinkedHashMap<>();

    void add(Held lock) {
        for (PeerId party : parties(lock)) {
            link(lock, party, newest.put(party, lock));
        }
    }

    void remove(Held lock) {
        for (PeerId party : parties(lock)) {
            Held later = null;
            for (Held next = newest.get(party); next != null && next != lock; next = before(next, party)) {
                later = next;
            }
            if (later == null) {
                newest.compute(party, (same, removed) -> before(lock, party));
            } else {
                link(later, party, before(lock, party));
            }
        }
    }

    /** The newest first. */
    List<Held> of(PeerId party) {
        List<Held> locks = new ArrayList<>();
        for (Held next = newest.get(party); next != null; next = before(next, party)) {
            locks.add(next);
        }
        return locks;
    }

    private static List<PeerId> parties(Held held) {
        MoneyLock lock = held.lock;
        return lock.account().equals(lock.provider())
                ? List.of(lock.account())
                : List.of(lock.account(), lock.provider());
    }

    private static @Nullable Held before(Held lock, PeerId party) {
        return lock.lock.account().equals(party) ? lock.closedBeforeByAccount : lock.closedBeforeByProvider;
    }

    private static void link(Held lock, PeerId party, @Nullable Held before) {
        if (lock.lock.account().equals(party)) {
            lock.closedBeforeByAccount = before;
        } else {
            lock.closedBeforeByProvider = before;
        }
    }
}
