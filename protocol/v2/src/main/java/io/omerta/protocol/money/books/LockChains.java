package io.omerta.protocol.money.books;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Walks an account's chain of locks to find its end and its conflicts, for the queries of the same names in {@link Books}. */
final class LockChains {
    private LockChains() {}

    static List<MoneyLock> rivals(Records records, MoneyLock lock) {
        List<MoneyLock> rivals = new ArrayList<>();
        for (HeardLock other = after(records, lock); other != null; other = other.rival) {
            if (!other.id.equals(lock.id()) && other.known().account().equals(lock.account())) {
                rivals.add(other.known());
            }
        }
        return rivals;
    }

    static Stream<MoneyLock> line(Records records, MoneyLock last) {
        return Stream.iterate(records.known(last.id()), lock -> lock != null && lock.lock != null, lock -> lock.before)
                .map(HeardLock::known);
    }

    static boolean isUncontested(Records records, Hash id) {
        HeardLock lock = records.known(id);
        if (lock == null || !lock.isWhole()) {
            return false;
        }
        if (!records.account(lock.known().account()).mayHaveRivals) {
            return true;
        }
        while (lock != null && !lock.afterHour.counts) {
            if (!lock.afterHour.quiet && hasRival(records, lock)) {
                return false;
            }
            lock = lock.before;
        }
        return true;
    }

    static boolean followsRivals(Records records, MoneyLock next) {
        MoneyAccount account = records.accounts.get(next.account());
        if (account == null || !account.mayHaveRivals || next.before() == null) {
            return false;
        }
        for (HeardLock lock = records.known(next.before()); lock != null && lock.lock != null; lock = lock.before) {
            if (hasRival(records, lock)) {
                return true;
            }
        }
        return false;
    }

    static Optional<MoneyLock> lastLock(Records records, PeerId name) {
        MoneyAccount account = records.accounts.get(name);
        if (account == null) {
            return Optional.empty();
        }
        HeardLock last = account.afterHour.last;
        for (HeardLock next = firstWhole(account.after(last)); next != null; next = firstWhole(next.next)) {
            last = next;
        }
        return Optional.ofNullable(last).map(HeardLock::known);
    }

    private static boolean hasRival(Records records, HeardLock lock) {
        return !rivals(records, lock.known()).isEmpty();
    }

    private static @Nullable HeardLock after(Records records, MoneyLock next) {
        MoneyAccount account = records.accounts.get(next.account());
        if (account != null && account.beginsWith(next)) {
            return account.first;
        }
        HeardLock before = next.before() == null ? null : records.locks.get(next.before());
        return before == null ? null : before.next;
    }

    private static @Nullable HeardLock firstWhole(@Nullable HeardLock rivals) {
        HeardLock first = null;
        for (HeardLock lock = rivals; lock != null; lock = lock.rival) {
            if (lock.isWhole() && (first == null || lock.sinceSeconds <= first.sinceSeconds)) {
                first = lock;
            }
        }
        return first;
    }
}
