package io.omerta.sim.kernel;

import java.util.Arrays;

/**
 * The events of a {@link BucketWheel}'s current tick: those of its bucket, sorted once, and a heap of those that were
 * scheduled since. The bucket is sorted by distribution, because a processor guesses wrong at every second comparison.
 */
final class NearEvents implements EventQueue {
    /** So many events are left to insertion sort. */
    private static final int FEW = 10;

    private static final int AT_FIRST = 256;
    private static final int BINS_MAX = 1 << 14;

    private final EventCells cells;
    private final FourAryHeap late;
    private long[] times = new long[AT_FIRST];
    private long[] entries = new long[AT_FIRST];
    private int first;
    private int end;

    // For sorting.
    private long[] keys = new long[AT_FIRST];
    private long[] copies = new long[3 * AT_FIRST];
    private int[] bins = {};

    NearEvents(EventCells cells) {
        this.cells = cells;
        this.late = new FourAryHeap(cells, AT_FIRST);
    }

    @Override
    public int size() {
        return end - first + late.size();
    }

    @Override
    public void insert(long time, long entry) {
        late.insert(time, entry);
    }

    private boolean isLateFirst() {
        return first == end || (late.size() > 0 && isBefore(late.firstTime(), late.firstEntry(), first));
    }

    private boolean isBefore(long time, long entry, int place) {
        return time < times[place] || (time == times[place] && cells.tieBefore(entry, entries[place]));
    }

    @Override
    public long firstTime() {
        return first == end ? late.firstTime() : Math.min(times[first], late.firstTime());
    }

    @Override
    public long firstEntry() {
        return isLateFirst() ? late.firstEntry() : entries[first];
    }

    @Override
    public long removeFirst() {
        return isLateFirst() ? late.removeFirst() : entries[first++];
    }

    @Override
    public void removeCancelled() {
        for (; first < end; first++) {
            late.insert(times[first], entries[first]);
        }
        late.removeCancelled();
    }

    /** Where the entries of the next bucket are to be written, when no event is left; then {@link #sort} takes them. */
    long[] room(int count) {
        if (count > entries.length) {
            entries = new long[count + count / 2];
            times = new long[entries.length];
            keys = new long[entries.length];
            copies = new long[3 * entries.length];
        }
        return entries;
    }

    void sort(int count) {
        first = 0;
        end = count;
        // All cells are read before any is compared: then the cache misses, most of the cost, overlap.
        for (int i = 0; i < count; i++) {
            times[i] = cells.fetchTime(EventQueue.slot(entries[i]));
        }
        if (count > FEW) {
            distribute(0, count);
        }
        for (int i = 1; i < count; i++) {
            long time = times[i];
            long entry = entries[i];
            int at = i;
            for (; at > 0 && isBefore(time, entry, at - 1); at--) {
                times[at] = times[at - 1];
                entries[at] = entries[at - 1];
            }
            times[at] = time;
            entries[at] = entry;
        }
    }

    /** Brings each event within {@link #FEW} places of its own: by time, if all have one by source, then by counter. */
    private void distribute(int from, int to) {
        System.arraycopy(times, from, keys, from, to - from);
        if (!spread(from, to)) {
            for (int i = from; i < to; i++) {
                keys[i] = entries[i] >>> Integer.SIZE;
            }
            if (!spread(from, to)) {
                for (int i = from; i < to; i++) {
                    keys[i] = cells.counter(EventQueue.slot(entries[i]));
                }
                spread(from, to);
            }
        }
    }

    /** Deals events into bins by their keys, and goes on with the full bins. False if all keys are equal. */
    private boolean spread(int from, int to) {
        long least = Long.MAX_VALUE;
        long most = 0;
        for (int i = from; i < to; i++) {
            least = Math.min(least, keys[i]);
            most = Math.max(most, keys[i]);
        }
        if (least == most) {
            return false;
        }
        int count = Math.min(BINS_MAX, 2 * Integer.highestOneBit(to - from));
        int shift = Math.max(0, Long.numberOfLeadingZeros(count - 1) - Long.numberOfLeadingZeros(most - least));
        deal(from, to, least, shift, count);
        int at = from;
        while (at + FEW < to) {
            int next = at + 1;
            if (keys[at] == keys[at + FEW]) {
                while (next < to && keys[next] == keys[at]) {
                    next++;
                }
                distribute(at, next);
            }
            at = next;
        }
        return true;
    }

    /** A counting sort, after which the key of each event is its bin. */
    private void deal(int from, int to, long least, int shift, int count) {
        if (bins.length < count) {
            bins = new int[count];
        }
        Arrays.fill(bins, 0, count, 0);
        for (int i = from, at = 0; i < to; i++, at += 3) {
            int bin = (int) ((keys[i] - least) >>> shift);
            bins[bin]++;
            copies[at] = bin;
            copies[at + 1] = times[i];
            copies[at + 2] = entries[i];
        }
        for (int bin = 0, begin = from; bin < count; bin++) {
            int size = bins[bin];
            bins[bin] = begin;
            begin += size;
        }
        for (int at = 0; at < 3 * (to - from); at += 3) {
            int place = bins[(int) copies[at]]++;
            keys[place] = copies[at];
            times[place] = copies[at + 1];
            entries[place] = copies[at + 2];
        }
    }
}
