package io.omerta.node.store;

import io.omerta.protocol.chain.Journal;
import io.omerta.protocol.host.LazyEntries;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * A journal that one thread compacts while another appends. A {@link Draft} gets the entries that replace those up to its creation. Its
 * commit adds all later ones and renames it; until then the journal does not depend on it.
 */
public final class ShrinkingJournal implements Journal {
    /** Nothing is appended to a longer journal. The last batch must still end below 2 GiB, or no start could open and compact it. */
    public static final long FULL_BYTES = 1_900L << 20;

    /** Drafts and scratch files leave this much of the disk to the journal. */
    static final long RESERVE_BYTES = 32 << 20;

    /** They check the free space after this many bytes. */
    static final long CHECKED_BYTES = 1 << 20;

    private final FileJournal file;
    private final long thresholdBytes;
    private final long fullBytes;
    private final LongSupplier freeBytes;
    private boolean hasDraft;
    private volatile long compactedBytes;
    private volatile long bytes;
    private volatile Runnable onDue = () -> {};

    /**
     * @param thresholdBytes a shorter journal is not compacted
     * @param freeBytes on the journal's disk
     */
    public ShrinkingJournal(FileJournal file, long thresholdBytes, LongSupplier freeBytes) {
        this(file, thresholdBytes, FULL_BYTES, freeBytes);
    }

    ShrinkingJournal(FileJournal file, long thresholdBytes, long fullBytes, LongSupplier freeBytes) {
        this.file = file;
        this.thresholdBytes = thresholdBytes;
        this.fullBytes = fullBytes;
        this.freeBytes = freeBytes;
        measure();
    }

    private void measure() {
        bytes = file.bytes();
        compactedBytes = file.compactedBytes();
    }

    /** Whether it is above the threshold and has doubled since its last compaction, or has come halfway to being full. */
    public boolean isDue() {
        return bytes > Math.min(Math.max(thresholdBytes, 2 * compactedBytes), (compactedBytes + fullBytes) / 2);
    }

    /** Sets who is told when a sync makes it {@linkplain #isDue due}. */
    public void onDue(Runnable listener) {
        onDue = listener;
    }

    /** Its length at the last sync. */
    public long bytes() {
        return bytes;
    }

    @Override
    public void append(byte[] entry) {
        appendAll(List.of(entry));
    }

    /** @throws JournalException if the journal is full */
    @Override
    public synchronized void appendAll(List<byte[]> entries) {
        if (bytes > fullBytes) {
            throw JournalException.full(bytes);
        }
        file.appendAll(entries);
    }

    /** @param before is first told the journal's {@link FileJournal#end}, which no compaction changes meanwhile */
    public synchronized void appendAndSync(List<byte[]> entries, LongConsumer before) {
        before.accept(file.end());
        appendAll(entries);
        sync();
    }

    @Override
    public synchronized void sync() {
        boolean wasDue = isDue();
        file.sync();
        bytes = file.bytes();
        if (!wasDue && isDue()) {
            onDue.run();
        }
    }

    @Override
    public synchronized List<byte[]> readAll() {
        return file.readAll();
    }

    @Override
    public synchronized void replace(List<byte[]> entries) {
        requireNoDraft();
        file.replace(entries);
        measure();
    }

    /** Whether a compaction may begin. Its draft, and the scratch file for verifying that, take about half the journal's length each. */
    public boolean hasRoom() {
        return freeBytes.getAsLong() >= bytes + RESERVE_BYTES;
    }

    /**
     * Begins to replace all entries so far.
     *
     * @throws JournalException if the disk has no room
     */
    public synchronized Draft draft(Consumer<CompactionStep> progress) {
        requireNoDraft();
        if (!hasRoom()) {
            throw JournalException.noRoom(freeBytes.getAsLong(), bytes + RESERVE_BYTES);
        }
        Draft draft = new Draft(file.snapshot(), file.newDraft(), progress);
        hasDraft = true;
        progress.accept(CompactionStep.CREATED);
        return draft;
    }

    private void requireNoDraft() {
        if (hasDraft) {
            throw new IllegalStateException("the journal is being compacted");
        }
    }

    /** The next journal, for one thread at a time. Its methods throw {@link JournalException}; it must be closed in any case. */
    public final class Draft implements AutoCloseable {
        private final FileJournal.Snapshot replaced;
        private final FileJournal next;
        private final Consumer<CompactionStep> progress;
        private long uncheckedBytes = CHECKED_BYTES;

        private Draft(FileJournal.Snapshot replaced, FileJournal next, Consumer<CompactionStep> progress) {
            this.replaced = replaced;
            this.next = next;
            this.progress = progress;
        }

        /** The journal's entries when this draft was created. */
        public List<byte[]> replaced() {
            return replaced.entries();
        }

        public void add(List<byte[]> entries) {
            next.appendAll(LazyEntries.map(entries, this::requireRoomFor));
            progress.accept(CompactionStep.WRITTEN);
        }

        private byte[] requireRoomFor(byte[] entry) {
            uncheckedBytes += entry.length;
            if (uncheckedBytes >= CHECKED_BYTES) {
                uncheckedBytes = 0;
                long free = freeBytes.getAsLong();
                if (free < RESERVE_BYTES) {
                    throw JournalException.noRoom(free, 2 * bytes + RESERVE_BYTES);
                }
            }
            return entry;
        }

        /** Makes this the journal. */
        public void commit() {
            int replacedEntries = replaced().size();
            long ownBytes = next.bytes();
            next.sync();
            progress.accept(CompactionStep.SYNCED);
            synchronized (ShrinkingJournal.this) {
                List<byte[]> all = file.readAll();
                add(LazyEntries.of(all.size() - replacedEntries, i -> all.get(replacedEntries + i)));
                file.replaceWith(next, ownBytes, progress);
                measure();
            }
        }

        @Override
        public void close() {
            next.discard();
            synchronized (ShrinkingJournal.this) {
                hasDraft = false;
            }
        }
    }
}
