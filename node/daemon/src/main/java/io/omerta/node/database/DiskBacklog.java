package io.omerta.node.database;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.v3.store.Table;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A backlog table. Its rows are filed like those of a {@link DiskSummary}, but are found by an index on the disk and not kept in the heap. */
final class DiskBacklog<K, V> extends AbstractMap<K, V> {
    /** @param insertions the number of the next row */
    record Extent(int size, long insertions) {}

    private final String name;
    private final Pairs<K, V> pairs;
    private final DiskTable<Long, Entry<K, V>> rows;
    private final Table<K, Long> numbers;
    private final Table<String, Extent> extents;
    private Extent extent = new Extent(0, 0);

    /** A table without an extent is new, or a summary of a format before 6. Its index is written with the next commit. */
    DiskBacklog(
            String name,
            Pairs<K, V> pairs,
            DiskTable<Long, Entry<K, V>> rows,
            Table<K, Long> numbers,
            Table<String, Extent> extents) {
        this.name = name;
        this.pairs = pairs;
        this.rows = rows;
        this.numbers = numbers;
        this.extents = extents;
        Extent stored = extents.get(name);
        if (stored == null) {
            rows.rows().forEachRemaining(row -> index(pairs.key(row.value()), Keys.number(row.key())));
        } else {
            extent = stored;
        }
    }

    private void index(K key, long number) {
        numbers.put(key, number);
        resize(1, number + 1);
    }

    private void resize(int growth, long insertions) {
        extent = new Extent(extent.size() + growth, insertions);
        extents.put(name, extent);
    }

    @SuppressWarnings("unchecked") // a name has one type
    private @Nullable Long numberOf(Object key) {
        return extent.size() == 0 ? null : numbers.get((K) key);
    }

    private Entry<K, V> row(long number) {
        Entry<K, V> row = rows.get(number);
        if (row == null) {
            throw pairs.database().damaged("the table " + name + " lacks a row of its index", null);
        }
        return row;
    }

    @Override
    public boolean containsKey(Object key) {
        return numberOf(key) != null;
    }

    @Override
    public @Nullable V get(Object key) {
        Long number = numberOf(key);
        return number == null ? null : row(number).getValue();
    }

    /** An equal value is no change, so an idle node writes nothing. */
    @Override
    public @Nullable V put(K key, V value) {
        Long number = numberOf(key);
        V old = number == null ? null : row(number).getValue();
        if (number == null) {
            number = extent.insertions();
            index(key, number);
        }
        if (!value.equals(old)) {
            rows.put(number, new SimpleImmutableEntry<>(key, value));
        }
        return old;
    }

    @Override
    public @Nullable V remove(Object key) {
        Long number = numberOf(key);
        if (number == null) {
            return null;
        }
        Entry<K, V> row = row(number);
        rows.remove(number);
        numbers.remove(row.getKey());
        resize(-1, extent.insertions());
        return row.getValue();
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return extent.size();
            }

            @Override
            public Iterator<Entry<K, V>> iterator() {
                return new Entries();
            }
        };
    }

    private final class Entries implements Iterator<Entry<K, V>> {
        private final Iterator<Draft.Row> all = rows.rows();
        private @Nullable Entry<K, V> last;

        @Override
        public boolean hasNext() {
            return all.hasNext();
        }

        @Override
        public Entry<K, V> next() {
            Entry<K, V> row = pairs.decode(all.next().value());
            last = row;
            return row;
        }

        @Override
        public void remove() {
            DiskBacklog.this.remove(requireNonNull(last).getKey());
        }
    }
}
