package io.omerta.protocol.money.books;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A binary min-heap by time. The times have their own array, so sifting reads none of the entries, which are rarely in the CPU's cache. */
final class TimeQueue<T> {
    private final List<T> entries = new ArrayList<>();
    private long[] times = new long[8];

    /** {@link OnlineIntervals#NEVER} if the queue is empty. */
    long firstSeconds() {
        return entries.isEmpty() ? OnlineIntervals.NEVER : times[0];
    }

    boolean isDueBy(long seconds) {
        return !entries.isEmpty() && times[0] <= seconds;
    }

    void add(long seconds, T entry) {
        int at = entries.size();
        if (at == times.length) {
            times = Arrays.copyOf(times, at + at / 2);
        }
        entries.add(entry);
        for (int parent = (at - 1) / 2; at > 0 && seconds < times[parent]; parent = (at - 1) / 2) {
            put(at, times[parent], entries.get(parent));
            at = parent;
        }
        put(at, seconds, entry);
    }

    T removeFirst() {
        T first = entries.get(0);
        int size = entries.size() - 1;
        long seconds = times[size];
        int at = 0;
        for (int left = 1; left < size; left = 2 * at + 1) {
            int child = left + 1 < size && times[left + 1] < times[left] ? left + 1 : left;
            if (seconds <= times[child]) {
                break;
            }
            put(at, times[child], entries.get(child));
            at = child;
        }
        put(at, seconds, entries.get(size));
        entries.remove(size);
        return first;
    }

    private void put(int at, long seconds, T entry) {
        times[at] = seconds;
        entries.set(at, entry);
    }
}
