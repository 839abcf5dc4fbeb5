package io.omerta.node.database;

import static java.util.Objects.requireNonNull;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A summary table, which is all in the heap. On disk a row is filed under the number of its insertion, so the order survives. */
final class DiskSummary<K, V> extends AbstractMap<K, V> {
    private final Pairs<K, V> pairs;
    private final byte[] prefix;
    private final Map<K, Row> rows = new LinkedHashMap<>();
    private List<Row> changed = new ArrayList<>();
    private long insertions;

    /** Reads the table. */
    DiskSummary(String name, Pairs<K, V> pairs) {
        this.pairs = pairs;
        this.prefix = Keys.ofSummary(name);
        pairs.database().scan(prefix, (place, bytes) -> {
            Row row = new Row(Keys.number(place), pairs.key(bytes), pairs.value(bytes));
            row.isStored = true;
            rows.put(row.key, row);
            insertions = row.number + 1;
        });
    }

    /** See {@link Section}. A row that has come and gone since the last commit is never written. */
    void moveChangesTo(Changes changes) {
        if (changed.isEmpty()) {
            return;
        }
        for (Row row : changed) {
            if (!row.isRemoved) {
                changes.put(Keys.join(prefix, row.number), pairs.encode(row));
            } else if (row.isStored) {
                changes.remove(Keys.join(prefix, row.number));
            }
            row.isStored = true;
            row.isChanged = false;
        }
        changed = new ArrayList<>();
    }

    @Override
    public boolean containsKey(Object key) {
        return rows.containsKey(key);
    }

    @Override
    public @Nullable V get(Object key) {
        Row row = rows.get(key);
        return row == null ? null : row.value;
    }

    @Override
    public @Nullable V put(K key, V value) {
        Row row = rows.get(key);
        if (row != null) {
            return row.setValue(value);
        }
        row = new Row(insertions++, key, value);
        rows.put(key, row);
        row.touch();
        return null;
    }

    @Override
    public @Nullable V remove(Object key) {
        Row row = rows.remove(key);
        return row == null ? null : row.drop();
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return rows.size();
            }

            @Override
            public Iterator<Entry<K, V>> iterator() {
                return new Entries();
            }
        };
    }

    private final class Entries implements Iterator<Entry<K, V>> {
        private final Iterator<Row> all = rows.values().iterator();
        private @Nullable Row last;

        @Override
        public boolean hasNext() {
            return all.hasNext();
        }

        @Override
        public Entry<K, V> next() {
            Row row = all.next();
            last = row;
            return row;
        }

        @Override
        public void remove() {
            all.remove();
            requireNonNull(last).drop();
        }
    }

    private final class Row implements Entry<K, V> {
        final long number;
        final K key;
        V value;
        boolean isStored;
        boolean isChanged;
        boolean isRemoved;

        Row(long number, K key, V value) {
            this.number = number;
            this.key = key;
            this.value = value;
        }

        void touch() {
            if (!isChanged) {
                isChanged = true;
                changed.add(this);
            }
        }

        V drop() {
            isRemoved = true;
            touch();
            return value;
        }

        @Override
        public K getKey() {
            return key;
        }

        @Override
        public V getValue() {
            return value;
        }

        /** An equal value is no change, so an idle node writes nothing. */
        @Override
        public V setValue(V next) {
            V old = value;
            if (!next.equals(old)) {
                value = next;
                touch();
            }
            return old;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Entry<?, ?> that && key.equals(that.getKey()) && value.equals(that.getValue());
        }

        @Override
        public int hashCode() {
            return Objects.hashCode(key) ^ Objects.hashCode(value);
        }
    }
}
