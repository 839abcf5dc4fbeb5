package io.omerta.node.database;

import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.store.JournalException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.rocksdb.AbstractNativeReference;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Checkpoint;
import org.rocksdb.CompactionStyle;
import org.rocksdb.CompressionType;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;
import org.rocksdb.Status;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteBatchInterface;
import org.rocksdb.WriteBatchWithIndex;
import org.rocksdb.WriteOptions;

/**
 * Sorted rows of bytes in a folder, for any thread. Each block has a checksum, which is checked whenever the block is read.
 *
 * <p>Every failure is a {@link JournalException}, and all later calls fail in the same way. Damage is also noted in the folder, so that
 * the next start knows of it.
 */
final class Database implements AutoCloseable {
    enum Mode {
        WRITE,
        /** Sees the rows as they were when it was opened. Another process may be writing. */
        READ,
        /** The same for what is left of a damaged one. */
        SALVAGE
    }

    private static final String DAMAGE = "DAMAGED";

    private static final Pattern READING = Pattern.compile("While p?read");

    // Outside the heap: two write buffers, a cache of blocks, and filters of 10 bits for each row.
    private static final long WRITE_BUFFER_BYTES = 16 << 20;
    private static final long CACHE_BYTES = 32 << 20;

    private final Path folder;
    private final NativePath path;
    private final Mode mode;
    private final Deque<AbstractNativeReference> owned = new ArrayDeque<>();
    private final RocksDB rocks;
    private final WriteOptions unsynced;

    /** Closing takes the write lock: a call into a closed database would crash the process. */
    private final ReadWriteLock use = new ReentrantReadWriteLock();

    private volatile @Nullable JournalException failure;

    /** Until a new database is open, it has no file that could be lost. */
    private boolean isBeingCreated;

    Database(Path folder, Mode mode) {
        NativeCode.load(folder.toAbsolutePath().resolveSibling(""));
        this.folder = folder;
        this.path = new NativePath(folder);
        this.mode = mode;
        this.isBeingCreated = mode == Mode.WRITE && !Files.exists(folder.resolve("CURRENT"));
        try {
            this.unsynced = own(new WriteOptions());
            this.rocks = own(
                    mode == Mode.WRITE
                            ? RocksDB.open(options(), path.text())
                            : RocksDB.openReadOnly(options(), path.text()));
            isBeingCreated = false;
        } catch (RocksDBException e) {
            JournalException refusal = fail(e);
            release();
            throw refusal;
        }
    }

    private Options options() {
        BlockBasedTableConfig tables = new BlockBasedTableConfig()
                .setBlockCache(own(new LRUCache(CACHE_BYTES, 0)))
                .setFilterPolicy(own(new BloomFilter(10)))
                .setIndexType(IndexType.kTwoLevelIndexSearch);
        return own(new Options())
                .setCreateIfMissing(mode == Mode.WRITE)
                .setTableFormatConfig(tables)
                .setWriteBufferSize(WRITE_BUFFER_BYTES)
                .setMemtableWholeKeyFiltering(true)
                .setMemtablePrefixBloomSizeRatio(0.02)
                // Keys are hashes, so levels would rewrite each row three times as often.
                .setCompactionStyle(CompactionStyle.UNIVERSAL)
                .setLevel0FileNumCompactionTrigger(8)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setAllowFAllocate(false)
                .setMaxFileOpeningThreads(1)
                .setMaxBgErrorResumeCount(0)
                .setParanoidChecks(mode != Mode.SALVAGE)
                // A torn end of the log is dropped. DiskStore notices if that was more than a crash explains.
                .setWalRecoveryMode(
                        mode == Mode.SALVAGE
                                ? WALRecoveryMode.SkipAnyCorruptedRecords
                                : WALRecoveryMode.PointInTimeRecovery)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setKeepLogFileNum(2)
                .setMaxLogFileSize(1 << 20)
                .setMaxManifestFileSize(4 << 20)
                .setStatsDumpPeriodSec(0)
                .setStatsPersistPeriodSec(0);
    }

    private <T extends AbstractNativeReference> T own(T part) {
        owned.push(part);
        return part;
    }

    static void noteDamage(Path folder, String what) throws IOException {
        DurableFile.write(folder.resolve(DAMAGE), what + "\n");
    }

    /** What an earlier use of a folder has found wrong. */
    static Optional<String> notedDamage(Path folder) {
        try {
            Path note = folder.resolve(DAMAGE);
            return Files.exists(note) ? Optional.of(Files.readString(note).strip()) : Optional.empty();
        } catch (IOException e) {
            return Optional.of(FileTrouble.describe(e));
        }
    }

    byte @Nullable [] get(byte[] key) {
        return call(rocks -> rocks.get(key));
    }

    /** @param prefix ends with a byte below 127 */
    void scan(byte[] prefix, BiConsumer<byte[], byte[]> action) {
        scan(prefix, prefix, action);
    }

    /** Visits the rows whose keys have a prefix, in their order, from a key on. */
    void scan(byte[] prefix, byte[] from, BiConsumer<byte[], byte[]> action) {

        run(rocks -> {
            try (Slice bound = new Slice(Keys.end(prefix));
                    ReadOptions options = new ReadOptions().setFillCache(false).setIterateUpperBound(bound);
                    RocksIterator rows = rocks.newIterator(options)) {
                for (rows.seek(from); rows.isValid(); rows.next()) {
                    action.accept(rows.key(), rows.value());
                }
                rows.status();
            }
        });
    }

    /** The changes survive the end of the process at once, and a power failure after {@link #sync}. */
    void write(Changes changes) {
        run(rocks -> {
            try (WriteBatch batch = new WriteBatch()) {
                fill(batch, changes);
                rocks.write(unsynced, batch);
            }
        });
    }

    void write(WriteBatchWithIndex batch) {
        run(rocks -> rocks.write(unsynced, batch));
    }

    static void fill(WriteBatchInterface batch, Changes changes) throws RocksDBException {
        for (Changes.Change change : changes.all()) {
            if (change.value() == null) {
                batch.delete(change.key());
            } else {
                batch.put(change.key(), change.value());
            }
        }
    }

    void sync() {
        run(RocksDB::syncWal);
    }

    /** Reads every block. The library's own check opens the files again, which a writer may have replaced by then. */
    void verify() {
        run(rocks -> {
            try (ReadOptions options = new ReadOptions().setFillCache(false);
                    RocksIterator rows = rocks.newIterator(options)) {
                for (rows.seekToFirst(); rows.isValid(); ) {
                    rows.next();
                }
                rows.status();
            }
        });
    }

    /** Makes a copy in a new folder, with hard links where it can. */
    void copyTo(Path other) {
        run(rocks -> {
            try (Checkpoint checkpoint = Checkpoint.create(rocks);
                    NativePath copy = new NativePath(other)) {
                checkpoint.createCheckpoint(copy.text());
            }
        });
    }

    /** Visits the rows with a prefix in one sorted file of a database, whatever has become of the others. Skips what it cannot read. */
    static void scanFile(Path file, List<byte[]> prefixes, BiConsumer<byte[], byte[]> action) {
        NativeCode.load(file.toAbsolutePath().resolveSibling(""));
        try (NativePath table = new NativePath(file);
                Options options = new Options();
                ReadOptions reading = new ReadOptions();
                SstFileReader reader = new SstFileReader(options)) {
            reader.open(table.text());
            try (SstFileReaderIterator rows = reader.newIterator(reading)) {
                for (byte[] prefix : prefixes) {
                    for (rows.seek(prefix); rows.isValid() && Keys.begins(rows.key(), prefix); rows.next()) {
                        action.accept(rows.key(), rows.value());
                    }
                }
            }
        } catch (RocksDBException unreadable) {
            // Neighbours have what is lost with it.
        }
    }

    boolean isWritable() {
        return mode == Mode.WRITE;
    }

    boolean isUsable() {
        return failure == null;
    }

    void requireUsable() {
        JournalException known = failure;
        if (known != null) {
            throw known;
        }
    }

    interface Call<T extends @Nullable Object> {
        T on(RocksDB rocks) throws RocksDBException;
    }

    interface Step {
        void on(RocksDB rocks) throws RocksDBException;
    }

    void run(Step step) {
        Boolean unused = call(rocks -> {
            step.on(rocks);
            return true;
        });
    }

    <T extends @Nullable Object> T call(Call<T> call) {
        use.readLock().lock();
        try {
            requireUsable();
            return call.on(rocks);
        } catch (RocksDBException e) {
            throw fail(e);
        } finally {
            use.readLock().unlock();
        }
    }

    private JournalException fail(RocksDBException cause) {
        Status status = cause.getStatus();
        String what = path.inOwnersTerms(String.valueOf(cause.getMessage()));
        if (status != null && path.isIntact() && (status.getCode() == Status.Code.Corruption || isLostFile(what))) {
            return damaged(what, cause);
        }
        return remember(JournalException.ofHistory(
                folder + ": cannot use the history: " + what + "; nothing is lost. "
                        + (what.contains("No space") || what.contains("quota")
                                ? "Free some space on that disk"
                                : "Check the disk and the folder's permissions")
                        + ", then start the node again",
                true,
                cause));
    }

    /** A sector that the disk cannot read is lost like a file. The reason ends the message, whatever the path says. */
    private boolean isLostFile(String what) {
        return !isBeingCreated
                && (what.endsWith("No such file or directory")
                        || (what.endsWith("Input/output error")
                                && READING.matcher(what).find()));
    }

    /** The failure for rows that are not what was written. */
    JournalException damaged(String what, @Nullable Throwable cause) {
        if (mode == Mode.WRITE) {
            try {
                noteDamage(folder, what);
            } catch (IOException e) {
                // The next read of those rows finds it again.
            }
        }
        return remember(new DamagedHistoryException(folder, what, cause));
    }

    private JournalException remember(JournalException e) {
        if (mode != Mode.SALVAGE) {
            failure = e;
        }
        return e;
    }

    @Override
    public void close() {
        use.writeLock().lock();
        try {
            failure = JournalException.ofHistory(folder + ": the history is closed", true, null);
            release();
        } finally {
            use.writeLock().unlock();
        }
    }

    private void release() {
        while (!owned.isEmpty()) {
            owned.pop().close();
        }
        path.close();
    }
}
