package io.omerta.node.store;

import io.omerta.protocol.chain.Journal;
import io.omerta.protocol.host.LazyEntries;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A journal that is shortened while it is written. Another thread works on what was there when it had grown long; the writer puts
 * the result in its place at a later sync. Not for use by several threads, but for {@link #bytes}.
 */
public final class ShrinkingJournal implements Journal {
    /** Is told on the writer's thread what has come of it. */
    public interface Listener {
        void shortened(long fromBytes, long toBytes);

        /** The journal stays as it is, and goes on. */
        void failed(Throwable cause);
    }

    /** Nothing is appended to a longer journal. The last batch must still end below 2 GiB, or no start could open and compact it. */
    public static final long FULL_BYTES = 1_900L << 20;

    private final FileJournal file;
    private final long fullBytes;
    private final long bytesMax;
    private final Function<FileJournal.Snapshot, List<byte[]>> shortening;
    private final Executor worker;
    private final Listener listener;
    private final List<byte[]> since = new ArrayList<>();
    private @Nullable CompletableFuture<List<byte[]>> shorter;
    private long dueBytes;
    private volatile long bytes;

    /**
     * @param bytesMax length from which it is shortened, and again whenever it has grown by half
     * @param shortening gives entries that any later ones may follow
     */
    public ShrinkingJournal(
            FileJournal file,
            long bytesMax,
            Function<FileJournal.Snapshot, List<byte[]>> shortening,
            Executor worker,
            Listener listener) {
        this(file, bytesMax, FULL_BYTES, shortening, worker, listener);
    }

    ShrinkingJournal(
            FileJournal file,
            long bytesMax,
            long fullBytes,
            Function<FileJournal.Snapshot, List<byte[]>> shortening,
            Executor worker,
            Listener listener) {
        this.file = file;
        this.fullBytes = fullBytes;
        this.bytesMax = bytesMax;
        this.shortening = shortening;
        this.worker = worker;
        this.listener = listener;
        rest();
    }

    private void rest() {
        shorter = null;
        since.clear();
        bytes = file.bytes();
        dueBytes = bytes <= bytesMax / 3 * 2 ? bytesMax : bytes / 2 * 3;
    }

    @Override
    public void append(byte[] entry) {
        appendAll(List.of(entry));
    }

    /** @throws JournalException if the journal is full */
    @Override
    public void appendAll(List<byte[]> entries) {
        if (bytes > fullBytes) {
            throw JournalException.full(bytes);
        }
        file.appendAll(entries);
        if (shorter != null) {
            entries.forEach(entry -> since.add(entry.clone()));
        }
    }

    @Override
    public void sync() {
        file.sync();
        bytes = file.bytes();
        if (shorter == null && bytes > dueBytes) {
            FileJournal.Snapshot snapshot = file.snapshot();
            shorter = CompletableFuture.supplyAsync(() -> shortening.apply(snapshot), worker);
        } else if (shorter != null && shorter.isDone()) {
            finish(shorter);
        }
    }

    private void finish(CompletableFuture<List<byte[]>> done) {
        Throwable failure = done.handle((entries, cause) -> cause).join();
        if (failure == null) {
            long before = bytes;
            replace(LazyEntries.concat(done.join(), since));
            listener.shortened(before, bytes);
        } else {
            rest();
            listener.failed(Objects.requireNonNullElse(failure.getCause(), failure));
        }
    }

    @Override
    public List<byte[]> readAll() {
        return file.readAll();
    }

    @Override
    public void replace(List<byte[]> entries) {
        file.replace(entries);
        rest();
    }

    /** Its length at the last sync. */
    public long bytes() {
        return bytes;
    }
}
