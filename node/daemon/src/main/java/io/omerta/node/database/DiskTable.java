package io.omerta.node.database;

import io.omerta.protocol.v3.store.Table;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A table on the disk. The heap holds only its last changes, and what the cache keeps. */
final class DiskTable<K, V> implements Table<K, V>, Section {
    /** Further changes of one commit wait in the {@link Draft}. */
    static final int CHANGES_MAX = 8_192;

    private static final int PAGE_ROWS = 256;

    /**
     * How a table is stored.
     *
     * @param prefix of its keys in the database
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Layout<K, V>(
            byte[] prefix, Function<K, byte[]> key, Function<V, byte[]> encode, Function<byte[], V> decode) {}

    private final Draft draft;
    private final RowCache cache;
    private final Layout<K, V> layout;

    /** Empty for a removed row. Replaced at each commit, since clearing costs as much as the largest commit ever did. */
    private Map<K, Optional<V>> changed = new LinkedHashMap<>();

    DiskTable(Draft draft, RowCache cache, Layout<K, V> layout) {
        this.draft = draft;
        this.cache = cache;
        this.layout = layout;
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
            byte[] bytes = draft.get(keyOf(key));
            row = bytes == null
                    ? new RowCache.Row(null, 0)
                    : new RowCache.Row(layout.decode().apply(bytes), bytes.length);
            cache.put(this, key, row);
        }
        return (V) row.value();
    }

    @Override
    public void put(K key, V value) {
        change(key, Optional.of(value));
    }

    @Override
    public void remove(K key) {
        change(key, Optional.empty());
    }

    private void change(K key, Optional<V> row) {
        changed.put(key, row);
        if (changed.size() == CHANGES_MAX) {
            moveChangesToDraft();
        }
    }

    @Override
    public void forEach(Consumer<V> action) {
        rows().forEachRemaining(row -> action.accept(layout.decode().apply(row.value())));
    }

    /** In the order of the encoded keys, whether the rows are committed or not. Meanwhile only rows that it has given may change. */
    Iterator<Draft.Row> rows() {
        moveChangesToDraft();
        return new Iterator<>() {
            private List<Draft.Row> page = draft.page(layout.prefix(), layout.prefix(), PAGE_ROWS);
            private int given;

            @Override
            public boolean hasNext() {
                if (given == PAGE_ROWS) {
                    page = draft.page(layout.prefix(), Keys.join(page.getLast().key(), new byte[1]), PAGE_ROWS);
                    given = 0;
                }
                return given < page.size();
            }

            @Override
            public Draft.Row next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                return page.get(given++);
            }
        };
    }

    private void moveChangesToDraft() {
        Changes changes = new Changes();
        moveChangesTo(changes);
        draft.add(changes);
    }

    @Override
    public void moveChangesTo(Changes changes) {
        if (changed.isEmpty()) {
            return;
        }
        changed.forEach((key, row) -> {
            if (row.isPresent()) {
                byte[] bytes = layout.encode().apply(row.get());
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
        return Keys.join(layout.prefix(), layout.key().apply(key));
    }
}
