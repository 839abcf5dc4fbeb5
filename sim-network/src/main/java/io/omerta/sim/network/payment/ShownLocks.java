package io.omerta.sim.network.payment;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** The locks that were shown to anybody and have not expired, by those whose money they move. */
final class ShownLocks {
    private static final class OfAccount {
        final List<MoneyLock> locks = new ArrayList<>();

        /** For each peer that has asked, how many of the first locks it has settled: they are not looked at again. */
        final Map<Integer, Integer> settled = new LinkedHashMap<>();
    }

    private final Map<PeerId, OfAccount> accounts = new LinkedHashMap<>();
    private final Set<MoneyLock> shown = new LinkedHashSet<>();

    void add(MoneyLock lock) {
        if (shown.add(lock)) {
            of(lock.account()).locks.add(lock);
            of(lock.provider()).locks.add(lock);
        }
    }

    void remove(MoneyLock lock) {
        shown.remove(lock);
        for (OfAccount account : List.of(of(lock.account()), of(lock.provider()))) {
            account.locks.remove(lock);
            account.settled.clear();
        }
    }

    private OfAccount of(PeerId account) {
        return accounts.computeIfAbsent(account, first -> new OfAccount());
    }

    Set<MoneyLock> all() {
        return shown;
    }

    /**
     * The locks on which it depends whether one counts with a peer: those of its account, those that pay it, and so on, as far as words
     * can change them.
     */
    Set<MoneyLock> related(MoneyLock lock, int peer, Predicate<MoneyLock> isSettled) {
        Set<MoneyLock> related = new LinkedHashSet<>();
        Set<PeerId> seen = new LinkedHashSet<>(List.of(lock.account()));
        ArrayDeque<PeerId> open = new ArrayDeque<>(seen);
        for (PeerId account = open.poll(); account != null; account = open.poll()) {
            for (MoneyLock each : unsettled(of(account), peer, isSettled)) {
                related.add(each);
                if (seen.add(each.account())) {
                    open.add(each.account());
                }
            }
        }
        return related;
    }

    private static List<MoneyLock> unsettled(OfAccount account, int peer, Predicate<MoneyLock> isSettled) {
        List<MoneyLock> unsettled = new ArrayList<>();
        for (int i = account.settled.getOrDefault(peer, 0); i < account.locks.size(); i++) {
            if (!isSettled.test(account.locks.get(i))) {
                unsettled.add(account.locks.get(i));
            } else if (unsettled.isEmpty()) {
                account.settled.put(peer, i + 1);
            }
        }
        return unsettled;
    }

    /** Whether a lock counts, and holds no more than it has paid. */
    static boolean isSettled(Hash lock, Settled own) {
        return own.counts(lock) && own.paidMicros(lock) == own.capMicros(lock);
    }
}
