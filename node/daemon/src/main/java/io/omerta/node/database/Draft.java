package io.omerta.node.database;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.WriteBatchWithIndex;

/**
 * A database with the first changes of its next commit. One input can change every unsealed slot, and must still be one commit. So the
 * tables put here what would fill the heap. For one thread at a time.
 */
final class Draft implements AutoCloseable {
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Row(byte[] key, byte[] value) {}

    private final Database database;

    /** Null while there are no changes, since a batch never gives its memory back. */
    private @Nullable WriteBatchWithIndex batch;

    Draft(Database database) {
        this.database = database;
    }

    boolean isEmpty() {
        return batch == null;
    }

    void add(Changes changes) {
        if (!changes.all().isEmpty()) {
            database.run(rocks -> {
                if (batch == null) {
                    batch = new WriteBatchWithIndex(true);
                }
                Database.fill(batch, changes);
            });
        }
    }

    byte @Nullable [] get(byte[] key) {
        WriteBatchWithIndex drafted = batch;
        return drafted == null
                ? database.get(key)
                : database.call(rocks -> {
                    try (ReadOptions options = new ReadOptions()) {
                        return drafted.getFromBatchAndDB(rocks, options, key);
                    }
                });
    }

    /** The first rows whose keys have a prefix, in their order, from a key on. */
    List<Row> page(byte[] prefix, byte[] from, int rowsMax) {
        List<Row> page = new ArrayList<>();
        database.run(rocks -> {
            try (Slice bound = new Slice(Keys.end(prefix));
                    ReadOptions options = new ReadOptions().setFillCache(false).setIterateUpperBound(bound);
                    RocksIterator stored = rocks.newIterator(options);
                    RocksIterator rows = batch == null ? stored : batch.newIteratorWithBase(stored, options)) {
                for (rows.seek(from); page.size() < rowsMax && rows.isValid(); rows.next()) {
                    page.add(new Row(rows.key(), rows.value()));
                }
                rows.status();
            }
        });
        return page;
    }

    /** Writes all changes together, these last. */
    void write(Changes last) {
        WriteBatchWithIndex drafted = batch;
        if (drafted == null) {
            database.write(last);
        } else {
            add(last);
            database.write(drafted);
            close();
        }
    }

    /** Drops the changes. */
    @Override
    public void close() {
        if (batch != null) {
            batch.close();
            batch = null;
        }
    }
}
