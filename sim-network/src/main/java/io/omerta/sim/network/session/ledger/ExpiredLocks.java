package io.omerta.sim.network.session.ledger;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import java.util.BitSet;
import java.util.NavigableMap;
import java.util.TreeMap;

/** What {@link TrueLedger} still needs of one account's expired locks. Its size does not depend on their number. */
final class ExpiredLocks {
    private static final class Stamps {
        int count;
        final BitSet parties = new BitSet();
    }

    final BitSet parties = new BitSet();
    final BitSet providers = new BitSet();
    long lockedMicros;
    long lastStartSeconds;

    /** By the time at which they are free, in seconds. */
    private final NavigableMap<Long, Stamps> stamps = new TreeMap<>();

    void add(MoneyLock lock, int provider, BitSet named, long costMicros, long nowSeconds) {
        parties.or(named);
        providers.set(provider);
        lockedMicros += costMicros;
        lastStartSeconds = Math.max(lastStartSeconds, lock.startSeconds());
        Stamps ofDay = stamps.computeIfAbsent(lock.stampDay() * MoneyTerms.DAY, day -> new Stamps());
        ofDay.count++;
        ofDay.parties.or(named);
        stamps.headMap(nowSeconds - MoneyTerms.DAY).clear();
    }

    long heldStamps(long nowSeconds) {
        return stamps.tailMap(nowSeconds, false).values().stream()
                .mapToLong(day -> day.count)
                .sum();
    }

    /** Marks the parties of the locks whose stamps are freed in a period that began less than a day ago. */
    void markFreed(long afterSeconds, long untilSeconds, BitSet nodes) {
        stamps.subMap(afterSeconds, false, untilSeconds, true).values().forEach(day -> nodes.or(day.parties));
    }
}
