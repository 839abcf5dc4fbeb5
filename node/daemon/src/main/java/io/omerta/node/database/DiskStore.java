package io.omerta.node.database;

import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.store.JournalException;
import io.omerta.node.store.SyncedMark;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.v3.store.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node's store, in the folder {@code history}. Changes stay in memory until they are committed, all together. A running node
 * commits through a {@link JointJournal}. For one thread at a time; every failure is a {@link JournalException}.
 *
 * <p>The database cannot tell a log that was cut short from one that a crash has torn. So a mark outside its folder says how many
 * commits have certainly reached the disk.
 */
public final class DiskStore implements Store, AutoCloseable {
    /**
     * Format 2 adds the sum of the income that is not firm, 3 the terms of office, 4 batches, 5 the notes of the monetary policy, and 6
     * the indices of backlogs. An earlier program would let them go stale.
     */
    static final long FORMAT = 6;

    private static final String FOLDER = "history";
    static final String MARK = "journal.history";
    private static final String EXTENTS = "backlogs";
    private static final int READ_ATTEMPTS = 20;

    private final Database database;
    private final Draft draft;
    private final @Nullable SyncedMark mark;
    private final RowCache cache = new RowCache();
    private final Map<String, Object> tables = new LinkedHashMap<>();
    private final List<Section> sections = new ArrayList<>();
    private final List<Section> lazySections = new ArrayList<>();

    /** Rows that describe the store, and are written with the next commit. */
    private Changes descriptions = new Changes();

    private volatile long commits;

    /** @param syncedCommits how many it must have */
    private DiskStore(Database database, @Nullable SyncedMark mark, long syncedCommits) {
        this.database = database;
        this.draft = new Draft(database);
        this.mark = mark;
        byte[] format = database.get(Keys.FORMAT);
        byte[] count = database.get(Keys.COMMITS);
        this.commits = count == null ? 0 : Keys.number(count);
        if (format == null || Keys.number(format) < FORMAT) {
            descriptions.put(Keys.FORMAT, Keys.bytes(FORMAT));
        } else if (Keys.number(format) != FORMAT) {
            throw JournalException.ofHistory(
                    "the history has format " + Keys.number(format) + ", and this program reads format " + FORMAT
                            + "; upgrade omerta",
                    false,
                    null);
        }
        if (commits < syncedCommits) {
            throw database.damaged("it ends after " + commits + " of " + syncedCommits + " commits", null);
        }
    }

    /** Where the store of a node is. */
    public static Path folderIn(Path nodeFolder) {
        return nodeFolder.resolve(FOLDER);
    }

    /** Whether a node has a store, or has lost one. */
    public static boolean existsIn(Path nodeFolder) {
        return Files.exists(folderIn(nodeFolder).resolve("CURRENT")) || syncedCommits(nodeFolder) > 0;
    }

    /** A store whose mark is lost may lack its last commits unnoticed. */
    public static Path markIn(Path nodeFolder) {
        return nodeFolder.resolve(MARK);
    }

    /** Opens the store of a node, or begins one. */
    public static DiskStore open(Path nodeFolder) {
        Path folder = requireNoNotedDamage(nodeFolder);
        long synced = syncedCommits(nodeFolder);
        if (synced > 0) {
            // Opening it for writing deletes the log, with the intact statements that follow a damaged one.
            on(new Database(folder, Database.Mode.READ), null, synced).close();
        }
        try {
            Files.createDirectories(folder);
            DurableFile.syncFolderOf(folder);
            SyncedMark mark = new SyncedMark(nodeFolder.resolve(MARK));
            try {
                return on(new Database(folder, Database.Mode.WRITE), mark, synced);
            } catch (JournalException e) {
                mark.close();
                throw e;
            }
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /** The store as it is now, even if a node runs on it. Changes to the result are never written. */
    public static DiskStore read(Path nodeFolder) {
        Path folder = requireNoNotedDamage(nodeFolder);
        for (int attempt = 1; ; attempt++) {
            // A writer changes its manifest before it deletes a file, so an unchanged one proves that none was missed.
            List<String> before = manifests(folder);
            try {
                long synced = syncedCommits(nodeFolder);
                DiskStore store = on(new Database(folder, Database.Mode.READ), null, synced);
                if (manifests(folder).equals(before)) {
                    return store;
                }
                store.close();
            } catch (JournalException e) {
                if (manifests(folder).equals(before)) {
                    throw e;
                }
            }
            if (attempt == READ_ATTEMPTS) {
                throw JournalException.ofHistory(
                        folder + ": the node changes its history too fast to read it; try again after its download",
                        true,
                        null);
            }
        }
    }

    private static DiskStore on(Database database, @Nullable SyncedMark mark, long syncedCommits) {
        try {
            return new DiskStore(database, mark, syncedCommits);
        } catch (JournalException e) {
            database.close();
            throw e;
        }
    }

    private static Path requireNoNotedDamage(Path nodeFolder) {
        Path folder = folderIn(nodeFolder);
        Database.notedDamage(folder).ifPresent(what -> {
            throw new DamagedHistoryException(folder, what, null);
        });
        return folder;
    }

    private static List<String> manifests(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().startsWith("MANIFEST"))
                    .map(file -> file + " " + file.toFile().length())
                    .sorted()
                    .toList();
        } catch (IOException e) {
            return List.of(); // opening it says what is wrong
        }
    }

    private static long syncedCommits(Path nodeFolder) {
        try {
            return SyncedMark.read(nodeFolder.resolve(MARK));
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private static JournalException unusable(IOException e) {
        return JournalException.ofHistory(FileTrouble.describe(e), FileTrouble.isPassing(e), e);
    }

    @Override
    public <K, V> Table<K, V> history(String name, Codec<K> keys, Codec<V> rows) {
        return table(name, () -> {
            StoredShape shape = new StoredShape(database, name, keys, Keys.ofHistory(name), value -> 0);
            Codec<V> stored = shape.open(rows, descriptions);
            return section(new DiskTable.Layout<>(
                    shape.prefix(), keys::encode, stored::encode, bytes -> Section.decode(stored, bytes, database)));
        });
    }

    @Override
    public <K, V> Map<K, V> backlog(String name, Codec<K> keys, Codec<V> rows) {
        Table<K, Long> numbers = history(name + ".numbers", keys, Codec.LONG);
        Table<String, DiskBacklog.Extent> extents = history(EXTENTS, Codec.TEXT, Codec.of(DiskBacklog.Extent.class));
        return table(name, () -> {
            Pairs<K, V> pairs = pairs(name, keys, rows);
            DiskTable<Long, Map.Entry<K, V>> filed =
                    section(new DiskTable.Layout<>(Keys.ofSummary(name), Keys::bytes, pairs::encode, pairs::decode));
            return new DiskBacklog<>(name, pairs, filed, numbers, extents);
        });
    }

    private <K, V> DiskTable<K, V> section(DiskTable.Layout<K, V> layout) {
        DiskTable<K, V> table = new DiskTable<>(draft, cache, layout);
        sections.add(table);
        return table;
    }

    private <K, V> Pairs<K, V> pairs(String name, Codec<K> keys, Codec<V> rows) {
        StoredShape shape = new StoredShape(database, name, keys, Keys.ofSummary(name), Pairs::rowStart);
        return new Pairs<>(database, keys, shape.open(rows, descriptions));
    }

    @Override
    public <K, V> Map<K, V> summary(String name, Codec<K> keys, Codec<V> rows) {
        return summary(name, keys, rows, sections);
    }

    @Override
    public <K, V> Map<K, V> lazySummary(String name, Codec<K> keys, Codec<V> rows) {
        return summary(name, keys, rows, lazySections);
    }

    private <K, V> Map<K, V> summary(String name, Codec<K> keys, Codec<V> rows, List<Section> kind) {
        return table(name, () -> {
            DiskSummary<K, V> table = new DiskSummary<>(name, pairs(name, keys, rows));
            kind.add(table::moveChangesTo);
            return table;
        });
    }

    @SuppressWarnings("unchecked") // a name has one type
    private <T> T table(String name, Supplier<T> open) {
        return (T) tables.computeIfAbsent(name, unused -> open.get());
    }

    /** Brings all changes to the disk. */
    public void commit() {
        write(withLazy(takeChanges()));
        sync();
    }

    /** The same for the lazy tables alone, when the node stops. Other changes are then those of a call that has failed. */
    public void commitLazy() {
        draft.close();
        Changes changes = withLazy(new Changes());
        if (!changes.all().isEmpty() && database.isUsable()) {
            write(changes);
            sync();
        }
    }

    /** Adds the changes of the lazy tables. */
    Changes withLazy(Changes changes) {
        lazySections.forEach(section -> section.moveChangesTo(changes));
        return changes;
    }

    /** Frees the heap of the rows that were used last. */
    public void dropCache() {
        cache.clear();
    }

    /** The changes since they were last taken, but for those of lazy tables. They must be {@linkplain #write written} before the store is used again. */
    Changes takeChanges() {
        database.requireUsable();
        Changes changes = descriptions;
        descriptions = new Changes();
        sections.forEach(section -> section.moveChangesTo(changes));
        return changes;
    }

    /** Whether changes that were {@linkplain #takeChanges taken} need a commit. Others may wait in the draft. */
    boolean needsCommit(Changes taken) {
        return !taken.all().isEmpty() || !draft.isEmpty();
    }

    /** The number of the last commit. */
    long commits() {
        return commits;
    }

    /** Writes the next commit, without waiting for the disk. */
    void write(Changes changes) {
        draft.write(changes.put(Keys.COMMITS, Keys.bytes(commits + 1)));
        commits = commits + 1;
    }

    /** Brings what was written to the disk. Another thread may go on writing. */
    void sync() {
        long written = commits;
        database.sync();
        try {
            if (mark != null) {
                mark.write(written);
            }
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    Database database() {
        return database;
    }

    /** The failure for a store whose content is wrong. Its next start finds that noted. */
    public JournalException damaged(String what) {
        return database.damaged(what, null);
    }

    /** Checks the checksum of every block. */
    public void verify() {
        database.verify();
    }

    /** Gives another folder a store with what is committed here. On the same disk that takes little time and room. */
    public void copyTo(Path otherFolder) {
        database.copyTo(folderIn(otherFolder));
    }

    /** Drops what is not committed. */
    @Override
    public void close() {
        database.close();
        draft.close();
        try {
            if (mark != null) {
                mark.close();
            }
        } catch (IOException e) {
            throw unusable(e);
        }
    }
}
