package io.omerta.protocol.money.books;

import io.omerta.protocol.money.MoneyTerms;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;

/** What locks hold besides their amounts, by the day on which it is free again. */
final class Stamps {
    private static final long NO_DAY = Long.MAX_VALUE / MoneyTerms.DAY;

    private final TreeMap<Long, List<MoneyAccount>> held = new TreeMap<>();
    private final TreeMap<Long, Set<MoneyAccount>> waiting = new TreeMap<>();
    private final List<MoneyAccount> ready = new ArrayList<>();
    private long nextDay = NO_DAY;

    /** Consecutive locks mostly share their day, so its list is kept at hand. */
    private long latestDay = NO_DAY;

    private List<MoneyAccount> latest = new ArrayList<>();

    void hold(MoneyAccount account, long untilDay) {
        if (untilDay != latestDay) {
            latestDay = untilDay;
            latest = held.computeIfAbsent(untilDay, day -> new ArrayList<>());
        }
        latest.add(account);
        nextDay = Math.min(nextDay, untilDay);
    }

    long count() {
        long count = 0;
        for (List<MoneyAccount> accounts : held.values()) {
            count += accounts.size();
        }
        return count;
    }

    void held(ObjLongConsumer<MoneyAccount> each) {
        held.forEach((day, accounts) -> accounts.forEach(account -> each.accept(account, day)));
    }

    /** Somebody has a lock that may be covered once it needs no stamp any more. */
    void await(MoneyAccount account, long untilDay) {
        waiting.computeIfAbsent(untilDay, day -> new LinkedHashSet<>()).add(account);
        nextDay = Math.min(nextDay, untilDay);
    }

    /** The first day on which something changes. */
    long nextDay() {
        return nextDay;
    }

    /** Accounts that have a stamp back by a day, once for each. */
    List<MoneyAccount> release(long day) {
        latestDay = NO_DAY;
        while (!waiting.isEmpty() && waiting.firstKey() <= day) {
            ready.addAll(waiting.pollFirstEntry().getValue());
        }
        List<MoneyAccount> released = new ArrayList<>();
        while (!held.isEmpty() && held.firstKey() <= day) {
            released.addAll(held.pollFirstEntry().getValue());
        }
        nextDay = Math.min(held.isEmpty() ? NO_DAY : held.firstKey(), waiting.isEmpty() ? NO_DAY : waiting.firstKey());
        return released;
    }

    /** Accounts that waited for a day that has come. */
    List<MoneyAccount> takeWaiting() {
        List<MoneyAccount> taken = List.copyOf(ready);
        ready.clear();
        return taken;
    }
}
