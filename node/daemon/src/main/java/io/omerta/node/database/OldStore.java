package io.omerta.node.database;

import io.omerta.protocol.peer.v3.Rebuild;
import io.omerta.protocol.v3.exchange.Archive;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a new store can take over from another, which may be damaged: some whole tables, and the statements in a causal order. */
public final class OldStore implements AutoCloseable {
    private static final int STATEMENTS_AT_ONCE = 512;
    private static final byte[] STATEMENTS = Keys.ofHistory(Archive.TABLE);
    private static final byte[] REQUESTS = Keys.ofHistory(Rebuild.REQUESTS);
    private static final byte[] SORTED = Keys.ofHistory("sorted");

    /** Null if the database cannot be opened. */
    private final @Nullable Database source;

    private final boolean ownsSource;
    private final Database sorted;
    private final Batch sorting;

    private OldStore(@Nullable Database source, boolean ownsSource, Path scratch) throws IOException {
        this.source = source;
        this.ownsSource = ownsSource;
        Files.createDirectories(scratch);
        this.sorted = new Database(scratch.resolve("sorted"), Database.Mode.WRITE);
        this.sorting = new Batch(sorted);
    }

    /** @param scratch a folder that the caller removes afterwards */
    public static OldStore of(DiskStore store, Path scratch) throws IOException {
        OldStore old = new OldStore(store.database(), false, scratch);
        try {
            store.database().scan(STATEMENTS, old::sort);
            old.sorting.write();
            return old;
        } catch (RuntimeException e) {
            old.close();
            throw e;
        }
    }

    /** Statements and the ids of paid requests never change, so each file gives its own, whatever has become of the others. */
    public static OldStore salvaged(Path folder, Path scratch) throws IOException {
        OldStore old = new OldStore(openIfPossible(folder), true, scratch);
        try {
            // A statement's key begins with a 1 and its id, so a damaged block costs at most the rest of its 256th.
            List<byte[]> parts = IntStream.range(0, 256)
                    .mapToObj(first -> Keys.join(STATEMENTS, new byte[] {1, (byte) first}))
                    .toList();
            for (Path file : files(folder, ".sst")) {
                Database.scanFile(file, parts, old::sort);
                Database.scanFile(file, List.of(REQUESTS), old.sorting::put);
            }
            old.sortLogs(files(folder, ".log"), scratch.resolve("logs"));
            old.sorting.write();
            return old;
        } catch (IOException | RuntimeException e) {
            old.close();
            throw e;
        }
    }

    /** Only a database reads a log, so an empty one is given them. */
    private void sortLogs(List<Path> logs, Path empty) throws IOException {
        new Database(empty, Database.Mode.WRITE).close();
        for (Path log : logs) {
            Files.createSymbolicLink(empty.resolve("1" + log.getFileName()), log.toAbsolutePath());
        }
        try (Database replayed = openIfPossible(empty)) {
            if (replayed != null) {
                replayed.scan(STATEMENTS, this::sort);
                replayed.scan(REQUESTS, sorting::put);
            }
        }
    }

    private static @Nullable Database openIfPossible(Path folder) {
        try {
            return new Database(folder, Database.Mode.SALVAGE);
        } catch (DamagedHistoryException e) {
            return null;
        }
    }

    private static List<Path> files(Path folder, String ending) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(ending)).toList();
        }
    }

    /** Testimony has rank 0, and becomes the greatest unsigned number. */
    private void sort(byte[] key, byte[] row) {
        try {
            Archive.Stored statement = Archive.Stored.CODEC.decode(row);
            byte[] place = ByteBuffer.allocate(Integer.BYTES + Hash.BYTES)
                    .putInt(statement.rank() - 1)
                    .put(key, key.length - Hash.BYTES, Hash.BYTES)
                    .array();
            sorting.put(Keys.join(SORTED, place), statement.bytes().toByteArray());
        } catch (IllegalArgumentException unreadable) {
            // Like one in a damaged block.
        }
    }

    public long countStatements() {
        AtomicLong count = new AtomicLong();
        sorted.scan(SORTED, (key, bytes) -> count.incrementAndGet());
        return count.get();
    }

    /** Gives the statements by their rank, with testimony last. */
    public void readStatements(Consumer<List<ByteString>> action) {
        List<ByteString> some = new ArrayList<>();
        sorted.scan(SORTED, (key, bytes) -> {
            some.add(ByteString.ofOwned(bytes));
            if (some.size() == STATEMENTS_AT_ONCE) {
                action.accept(List.copyOf(some));
                some.clear();
            }
        });
        action.accept(List.copyOf(some));
    }

    /**
     * Copies what can be read of some tables, and returns whether that was all. The other store shows the rows once it is opened again.
     *
     * @param to has committed these tables empty, so that their shapes can be compared
     */
    public boolean copy(List<String> tables, DiskStore to) {
        Batch batch = new Batch(to.database());
        sorted.scan(REQUESTS, batch::put);
        boolean isWhole = true;
        for (String table : tables) {
            isWhole &= read(table, to.database().get(Keys.ofShape(table)), batch::put);
        }
        batch.write();
        return isWhole;
    }

    /** Whether a row of a summary table can be read here, and is not that of another store. */
    public boolean contradicts(DiskStore other, String table) {
        List<Boolean> equal = new ArrayList<>();
        boolean unused = read(
                table,
                other.database().get(Keys.ofShape(table)),
                (key, row) -> equal.add(Arrays.equals(row, other.database().get(key))));
        return equal.contains(false);
    }

    private boolean read(String table, byte @Nullable [] shape, BiConsumer<byte[], byte[]> action) {
        try {
            byte[] format = source == null ? null : source.get(Keys.FORMAT);
            if (source != null
                    && format != null
                    && Keys.number(format) < DiskStore.FORMAT
                    && source.get(Keys.ofShape(table)) == null) {
                return true; // an earlier release never had this table
            }
            if (source == null || !Arrays.equals(source.get(Keys.ofShape(table)), shape)) {
                return false;
            }
            source.scan(Keys.ofHistory(table), action);
            source.scan(Keys.ofSummary(table), action);
            return true;
        } catch (DamagedHistoryException e) {
            return false;
        }
    }

    @Override
    public void close() {
        sorted.close();
        if (source != null && ownsSource) {
            source.close();
        }
    }
}
