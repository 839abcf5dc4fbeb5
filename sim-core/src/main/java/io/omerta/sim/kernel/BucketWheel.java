package io.omerta.sim.kernel;

import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/**
 * Time buckets with the sorted events of one of them in front and an overflow heap behind (a ladder of three rungs, after Tang, Goh and
 * Thng, "Ladder queue", 2005).
 *
 * <p>Time is cut into ticks of 2^shift ns. Events of the current tick and before are {@link NearEvents}, few enough for the
 * first-level cache; events of the next {@code buckets} ticks lie unsorted in a bucket each; later ones lie in the
 * <i>far</i> heap. A bucket is sorted only when time reaches it. The tick width follows the measured density of events.
 *
 * <p>Buckets are chains of fixed chunks in one pool, so that insertion and pouring touch memory in sequence.
 */
final class BucketWheel implements EventQueue {
    /** Words of a chunk, two cache lines: entries without their times, which their cells know, and the next chunk. */
    private static final int CHUNK = 16;

    private static final int CHUNK_ENTRIES = CHUNK - 1;
    private static final int NEXT = CHUNK_ENTRIES;
    private static final int NO_CHUNK = -1;
    private static final int BATCH = 128;
    /** Entries aimed at in a bucket: enough to spread the cost of moving on, few enough to be sorted in the cache. */
    private static final int MIN_AIM = 16;
    /** When very many events are pending, fuller buckets keep the open chunk of each in the second-level cache. */
    private static final int MAX_AIM = 512;

    private static final int FULLEST_AT_ENTRIES = 1 << 21;

    /** The buckets together aim at so many times the pending entries, so that most timeouts are spared the far heap. */
    private static final long ROOM_PER_ENTRY = 16;

    private static final int MIN_BUCKETS = 1 << 10;
    private static final int MAX_BUCKETS = 1 << 18;
    private static final int MAX_SHIFT = 55;
    /** Fewer buckets than this say little about the density of events. */
    private static final int MIN_POURED = 8;
    /** More empty ticks than this are a pause between bursts and say nothing about the density within them. */
    private static final int LONGEST_GAP = 64;

    private static final double SQRT_2 = Math.sqrt(2);

    private final EventCells cells;
    private final NearEvents near;
    private final FourAryHeap far;
    /** Times of entries that are inserted again, read together so that their cache misses overlap. */
    private final long[] times = new long[BATCH];

    private int shift = 20;
    private int buckets = MIN_BUCKETS;
    private int[] head = new int[MIN_BUCKETS];
    private int[] count = new int[MIN_BUCKETS];
    private long[] occupied = new long[MIN_BUCKETS >> 6];
    private long[] chunks = new long[64 * CHUNK];
    private int usedChunks;
    private int freeChunk = NO_CHUNK;

    /** Entries of this tick and before are near. */
    private long currentTick;
    /** First time that is not near: (currentTick + 1) << shift. */
    private long nearEnd = 1L << 20;

    private int inBuckets;

    private int poured;
    private long pouredEntries;
    private long pouredTicks;
    private long operationsSinceTuning;

    BucketWheel(EventCells cells, int initialCapacity) {
        this.cells = cells;
        this.near = new NearEvents(cells);
        this.far = new FourAryHeap(cells, Math.min(initialCapacity, 1024));
        Arrays.fill(head, NO_CHUNK);
    }

    @Override
    public int size() {
        return near.size() + inBuckets + far.size();
    }

    @Override
    public void insert(long time, long entry) {
        if (time < nearEnd) {
            near.insert(time, entry);
        } else {
            insertLater(time, entry);
        }
    }

    private void insertLater(long time, long entry) {
        long tick = time >>> shift;
        if (tick - currentTick <= buckets) {
            insertInBucket((int) tick & buckets - 1, entry);
        } else {
            far.insert(time, entry);
        }
    }

    private void insertInBucket(int bucket, long entry) {
        int filled = count[bucket]++;
        int within = filled % CHUNK_ENTRIES;
        int chunk = head[bucket];
        if (within == 0) {
            int fresh = takeChunk();
            chunks[fresh * CHUNK + NEXT] = chunk;
            head[bucket] = fresh;
            chunk = fresh;
            occupied[bucket >> 6] |= 1L << (bucket & 63);
        }
        chunks[chunk * CHUNK + within] = entry;
        inBuckets++;
    }

    private int takeChunk() {
        if (freeChunk != NO_CHUNK) {
            int chunk = freeChunk;
            freeChunk = (int) chunks[chunk * CHUNK + NEXT];
            return chunk;
        }
        if ((usedChunks + 1) * CHUNK > chunks.length) {
            chunks = Arrays.copyOf(chunks, chunks.length * 2);
        }
        return usedChunks++;
    }

    private void giveBackChunk(int chunk) {
        chunks[chunk * CHUNK + NEXT] = freeChunk;
        freeChunk = chunk;
    }

    @Override
    public long firstTime() {
        if (near.size() == 0) {
            advance();
        }
        return near.firstTime();
    }

    @Override
    public long firstEntry() {
        if (near.size() == 0) {
            advance();
        }
        return near.firstEntry();
    }

    @Override
    public long removeFirst() {
        if (near.size() == 0) {
            advance();
        }
        return near.removeFirst();
    }

    /** Moves time on to the next tick that holds anything and makes its events the near ones. */
    private void advance() {
        while (near.size() == 0 && inBuckets + far.size() > 0) {
            if (operationsSinceTuning > Math.max(4L * buckets, size() / 4) && poured >= MIN_POURED) {
                tune();
                continue;
            }
            long tick = nextTick();
            pouredTicks += Math.min(tick - currentTick, LONGEST_GAP);
            moveTo(tick);
            pullFromFar();
            pour((int) tick & buckets - 1);
        }
    }

    /** The next tick that holds an entry, in a bucket or far. */
    private long nextTick() {
        long farTick = far.size() == 0 ? Long.MAX_VALUE : far.firstTime() >>> shift;
        return inBuckets == 0 ? farTick : Math.min(farTick, currentTick + ticksToOccupied());
    }

    private int ticksToOccupied() {
        int mask = buckets - 1;
        int start = (int) (currentTick + 1) & mask;
        int word = start >> 6;
        long bits = occupied[word] & -1L << (start & 63);
        int words = buckets >> 6;
        for (int i = 0; bits == 0; i++) {
            if (i > words) {
                throw new IllegalStateException("the wheel counts " + inBuckets + " entries but no bucket holds any");
            }
            word = word + 1 == words ? 0 : word + 1;
            bits = occupied[word];
        }
        int bucket = (word << 6) + Long.numberOfTrailingZeros(bits);
        return (bucket - start & mask) + 1;
    }

    private void moveTo(long tick) {
        currentTick = tick;
        nearEnd = tick + 1 << shift;
    }

    /** Brings entries of the far heap that the wheel now covers into their buckets. */
    private void pullFromFar() {
        while (far.size() > 0 && (far.firstTime() >>> shift) - currentTick < buckets) {
            int tick = (int) (far.firstTime() >>> shift);
            insertInBucket(tick & buckets - 1, far.removeFirst());
        }
    }

    private void pour(int bucket) {
        int entries = count[bucket];
        int within = (entries - 1) % CHUNK_ENTRIES + 1;
        int chunk = head[bucket];
        // The newest chunk is the first of the chain; in the order of their coming, those of one source are sorted
        // already.
        long[] room = near.room(entries);
        for (int left = entries; chunk != NO_CHUNK; within = CHUNK_ENTRIES) {
            int next = (int) chunks[chunk * CHUNK + NEXT];
            left -= within;
            System.arraycopy(chunks, chunk * CHUNK, room, left, within);
            giveBackChunk(chunk);
            chunk = next;
        }
        near.sort(entries);
        head[bucket] = NO_CHUNK;
        count[bucket] = 0;
        occupied[bucket >> 6] &= ~(1L << (bucket & 63));
        inBuckets -= entries;
        poured++;
        pouredEntries += entries;
        operationsSinceTuning += entries;
    }

    /** Chooses tick width and number of buckets from the density since the last tuning, and rebuilds if they differ. */
    private void tune() {
        double entriesPerTick = (double) pouredEntries / pouredTicks;
        double aim = Math.max(MIN_AIM, Math.min(MAX_AIM, (double) MAX_AIM * size() / FULLEST_AT_ENTRIES));
        int wantedShift = shift;
        if (entriesPerTick > 2 * aim || entriesPerTick < aim / 2) {
            wantedShift = Math.max(0, Math.min(MAX_SHIFT, shift + Math.getExponent(aim / entriesPerTick * SQRT_2)));
        }
        int wantedBuckets = buckets;
        while (wantedBuckets < MAX_BUCKETS && wantedBuckets * aim < ROOM_PER_ENTRY * size()) {
            wantedBuckets *= 2;
        }
        poured = 0;
        pouredEntries = 0;
        pouredTicks = 0;
        operationsSinceTuning = 0;
        if (wantedShift != shift || wantedBuckets != buckets) {
            rebuild(wantedShift, wantedBuckets);
        }
    }

    /** Only when nothing is near. */
    private void rebuild(int newShift, int newBuckets) {
        long now = nearEnd - 1;
        LongStream.Builder gathered = LongStream.builder();
        far.drainTo((time, entry) -> gathered.add(entry));
        for (int bucket = 0; bucket < buckets; bucket++) {
            forEachInBucket(bucket, gathered);
        }
        shift = newShift;
        if (newBuckets != buckets) {
            buckets = newBuckets;
            head = new int[newBuckets];
            count = new int[newBuckets];
            occupied = new long[newBuckets >> 6];
        }
        Arrays.fill(head, NO_CHUNK);
        Arrays.fill(count, 0);
        Arrays.fill(occupied, 0);
        usedChunks = 0;
        freeChunk = NO_CHUNK;
        inBuckets = 0;
        moveTo(now >>> newShift);
        insertAll(gathered.build().toArray());
    }

    private void insertAll(long[] entries) {
        for (int from = 0; from < entries.length; from += BATCH) {
            int size = Math.min(BATCH, entries.length - from);
            for (int i = 0; i < size; i++) {
                times[i] = cells.time(EventQueue.slot(entries[from + i]));
            }
            for (int i = 0; i < size; i++) {
                insert(times[i], entries[from + i]);
            }
        }
    }

    private void forEachInBucket(int bucket, LongConsumer consumer) {
        int within = count[bucket] == 0 ? 0 : (count[bucket] - 1) % CHUNK_ENTRIES + 1;
        for (int chunk = head[bucket]; chunk != NO_CHUNK; chunk = (int) chunks[chunk * CHUNK + NEXT]) {
            for (int i = 0; i < within; i++) {
                consumer.accept(chunks[chunk * CHUNK + i]);
            }
            within = CHUNK_ENTRIES;
        }
    }

    @Override
    public void removeCancelled() {
        near.removeCancelled();
        far.removeCancelled();
        LongStream.Builder kept = LongStream.builder();
        for (int bucket = 0; bucket < buckets; bucket++) {
            forEachInBucket(bucket, entry -> {
                if (cells.isCancelled(EventQueue.slot(entry))) {
                    cells.free(EventQueue.slot(entry));
                } else {
                    kept.add(entry);
                }
            });
        }
        Arrays.fill(head, NO_CHUNK);
        Arrays.fill(count, 0);
        Arrays.fill(occupied, 0);
        usedChunks = 0;
        freeChunk = NO_CHUNK;
        inBuckets = 0;
        insertAll(kept.build().toArray());
    }
}
