package io.omerta.node.database;

import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Table;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A history table. The heap holds only its changes since the last commit, and what the cache keeps. */
final class DiskTable<K, V> implements Table<K, V>, Section {
    private final Database database;
    private final RowCache cache;
    private final byte[] prefix;
    private final Codec<K> keys;
    private final Codec<V> rows;

    /** Empty for a removed row. Replaced at each commit, since clearing costs as much as the largest commit ever did. */
    private Map<K, Optional<V>> changed = new LinkedHashMap<>();

    DiskTable(Database database, RowCache cache, String name, Codec<K> keys, Codec<V> rows) {
        this.database = database;
        this.cache = cache;
        this.prefix = Keys.ofHistory(name);
        this.keys = keys;
        this.rows = rows;
    }

    @Override
    @SuppressWarnings("unchecked") // the cache has only what this table has put there
    public @Nullable V get(K key) {
        Optional<V> fresh = changed.get(key);
        if (fresh != null) {
            return fresh.orElse(null);
        }
        RowCache.Row row = cache.get(this, key);
        if (row == null) {
            byte[] bytes = database.get(keyOf(key));
            row = bytes == null ? new RowCache.Row(null, 0) : new RowCache.Row(decode(bytes), bytes.length);
            cache.put(this, key, row);
        }
        return (V) row.value();
    }

    @Override
    public void put(K key, V value) {
        changed.put(key, Optional.of(value));
    }

    @Override
    public void remove(K key) {
        changed.put(key, Optional.empty());
    }

    /** In the order of the encoded keys, whether the rows are committed or not. */
    @Override
    public void forEach(Consumer<V> action) {
        NavigableMap<byte[], Optional<V>> fresh = new TreeMap<>(Arrays::compareUnsigned);
        changed.forEach((key, row) -> fresh.put(keyOf(key), row));
        database.scan(prefix, (key, bytes) -> {
            boolean isReplaced = fresh.containsKey(key);
            Map<byte[], Optional<V>> due = fresh.headMap(key, true);
            due.values().forEach(row -> row.ifPresent(action));
            due.clear();
            if (!isReplaced) {
                action.accept(decode(bytes));
            }
        });
        fresh.values().forEach(row -> row.ifPresent(action));
    }

    @Override
    public void moveChangesTo(Changes changes) {
        if (changed.isEmpty()) {
            return;
        }
        changed.forEach((key, row) -> {
            if (row.isPresent()) {
                byte[] bytes = rows.encode(row.get());
                changes.put(keyOf(key), bytes);
                cache.put(this, key, new RowCache.Row(row.get(), bytes.length));
            } else {
                changes.remove(keyOf(key));
                cache.put(this, key, new RowCache.Row(null, 0));
            }
        });
        changed = new LinkedHashMap<>();
    }

    private byte[] keyOf(K key) {
        return Keys.join(prefix, keys.encode(key));
    }

    private V decode(byte[] bytes) {
        return Section.decode(rows, bytes, database);
    }
}
