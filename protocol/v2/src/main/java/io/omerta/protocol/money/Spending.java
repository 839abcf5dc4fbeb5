package io.omerta.protocol.money;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** What a peer has paid within 30 days, by day. Mutable. */
public final class Spending {
    private final TreeMap<Long, Long> microsByDay = new TreeMap<>();

    public void add(long micros, long atSeconds) {
        microsByDay.merge(Math.floorDiv(atSeconds, (long) MoneyTerms.DAY), micros, MoneyAccount::plus);
    }

    /** All that was paid on this day and the 29 before it. */
    public long micros(long nowSeconds) {
        microsByDay
                .headMap(Math.floorDiv(nowSeconds, (long) MoneyTerms.DAY) - MoneyTerms.STAMP_DAYS, true)
                .clear();
        return microsByDay.values().stream().reduce(0L, MoneyAccount::plus);
    }

    /** What was paid on each day, by the number of the day. */
    public SortedMap<Long, Long> days() {
        return Collections.unmodifiableSortedMap(microsByDay);
    }
}
