package io.omerta.protocol.money;

import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;

/** What a peer has paid within a {@link ProtocolRule#RISK_PERIOD}, by day. Mutable. */
public final class Spending {
    private final long days;

    /** Pairs of a day and its amount, oldest first. */
    private long[] entries = {};

    private int length;

    public Spending(RuleSet rules) {
        this.days = Math.ceilDiv(rules.seconds(ProtocolRule.RISK_PERIOD), MoneyTerms.DAY);
    }

    public void add(long micros, long atSeconds) {
        long day = Math.floorDiv(atSeconds, (long) MoneyTerms.DAY);
        int at = length;
        while (at > 0 && entries[at - 2] >= day) {
            at -= 2;
        }
        if (at < length && entries[at] == day) {
            entries[at + 1] = Amounts.plus(entries[at + 1], micros);
            return;
        }
        if (length == entries.length) {
            entries = Arrays.copyOf(entries, 2 * length + 8);
        }
        System.arraycopy(entries, at, entries, at + 2, length - at);
        entries[at] = day;
        entries[at + 1] = micros;
        length += 2;
    }

    /** All that was paid in the days of the period that ends today. */
    public long micros(long nowSeconds) {
        long expiredDay = Math.floorDiv(nowSeconds, (long) MoneyTerms.DAY) - days;
        int expired = 0;
        while (expired < length && entries[expired] <= expiredDay) {
            expired += 2;
        }
        length -= expired;
        System.arraycopy(entries, expired, entries, 0, length);
        long sum = 0;
        for (int at = 0; at < length; at += 2) {
            sum = Amounts.plus(sum, entries[at + 1]);
        }
        return sum;
    }

    /** What was paid on each day so far, by the number of the day. */
    public SortedMap<Long, Long> days() {
        SortedMap<Long, Long> byDay = new TreeMap<>();
        for (int at = 0; at < length; at += 2) {
            byDay.put(entries[at], entries[at + 1]);
        }
        return byDay;
    }
}
