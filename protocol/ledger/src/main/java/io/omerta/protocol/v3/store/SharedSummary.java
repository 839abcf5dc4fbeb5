package io.omerta.protocol.v3.store;

import static java.util.Objects.requireNonNull;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One node's summary, as a column of a table that all nodes share. A thousand hash tables do not fit the processor's cache, but one
 * does. It iterates in the order of this node's insertions. Its entries cannot be set.
 */
final class SharedSummary<K, V> extends AbstractMap<K, V> {
    /** The number of no row. It closes the ring of a node's rows. */
    private static final int END = 0;

    private static final class Row<K, V> {
        final K key;
        final int number;
        int holders;

        /** What any node has put last. The others soon put the same, and then keep no copy. */
        V newest;

        Row(K key, int number, V value) {
            this.key = key;
            this.number = number;
            this.newest = value;
        }
    }

    /** What the summaries of one name share: the keys that any of them holds. */
    static final class Rows<K, V> {
        private final Map<K, Row<K, V>> byKey = new LinkedHashMap<>();
        private final List<Row<K, V>> byNumber = new ArrayList<>();
        private final Queue<Integer> unused = new ArrayDeque<>();

        private Row<K, V> get(int number) {
            return byNumber.get(number - 1);
        }

        private Row<K, V> add(K key, V value) {
            Row<K, V> row = new Row<>(key, unused.isEmpty() ? byNumber.size() + 1 : unused.remove(), value);
            if (row.number > byNumber.size()) {
                byNumber.add(row);
            } else {
                byNumber.set(row.number - 1, row);
            }
            byKey.put(key, row);
            return row;
        }

        private void release(Row<K, V> row) {
            if (--row.holders == 0) {
                byKey.remove(row.key);
                unused.add(row.number);
            }
        }
    }

    private final Rows<K, V> rows;

    // By the number of a row: its value at this node, and its neighbours in the order of insertion.
    private @Nullable Object[] values = new Object[1];
    private int[] before = new int[1];
    private int[] after = new int[1];
    private int size;

    SharedSummary(Rows<K, V> rows) {
        this.rows = rows;
    }

    SharedSummary<K, V> copy() {
        SharedSummary<K, V> copy = new SharedSummary<>(rows);
        copy.values = values.clone();
        copy.before = before.clone();
        copy.after = after.clone();
        copy.size = size;
        for (int number = after[END]; number != END; number = after[number]) {
            rows.get(number).holders++;
        }
        return copy;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public boolean containsKey(Object key) {
        return get(key) != null;
    }

    @Override
    public @Nullable V get(Object key) {
        Row<K, V> row = rows.byKey.get(key);
        return row == null ? null : valueOf(row);
    }

    @SuppressWarnings("unchecked") // only put writes values
    private @Nullable V valueOf(Row<K, V> row) {
        return row.number < values.length ? (V) values[row.number] : null;
    }

    @Override
    public @Nullable V put(K key, V value) {
        Row<K, V> row = rows.byKey.get(key);
        if (row == null) {
            row = rows.add(key, requireNonNull(value));
        } else if (!value.equals(row.newest)) {
            row.newest = value;
        }
        V old = valueOf(row);
        if (old == null) {
            append(row);
        }
        values[row.number] = row.newest;
        return old;
    }

    private void append(Row<K, V> row) {
        if (row.number >= values.length) {
            int length = row.number + row.number / 2 + 4;
            values = Arrays.copyOf(values, length);
            before = Arrays.copyOf(before, length);
            after = Arrays.copyOf(after, length);
        }
        link(before[END], row.number);
        link(row.number, END);
        row.holders++;
        size++;
    }

    @Override
    public @Nullable V remove(Object key) {
        Row<K, V> row = rows.byKey.get(key);
        V old = row == null ? null : valueOf(row);
        if (row != null && old != null) {
            values[row.number] = null;
            link(before[row.number], after[row.number]);
            rows.release(row);
            size--;
        }
        return old;
    }

    private void link(int first, int second) {
        after[first] = second;
        before[second] = first;
    }

    @Override
    public void clear() {
        while (size > 0) {
            remove(rows.get(after[END]).key);
        }
    }

    /** Equal rows of two nodes are mostly one object, so this reads little but the two columns. */
    @Override
    public boolean equals(@Nullable Object other) {
        if (other instanceof SharedSummary<?, ?> that && rows == that.rows) {
            int length = Math.min(values.length, that.values.length);
            return size == that.size
                    && Arrays.equals(values, 0, length, that.values, 0, length)
                    && Arrays.stream(values, length, values.length).allMatch(Objects::isNull);
        }
        return super.equals(other);
    }

    @Override
    public int hashCode() {
        return super.hashCode();
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return size;
            }

            @Override
            public Iterator<Entry<K, V>> iterator() {
                return new Entries();
            }
        };
    }

    private final class Entries implements Iterator<Entry<K, V>> {
        private int next = after[END];
        private @Nullable K last;

        @Override
        public boolean hasNext() {
            return next != END;
        }

        @Override
        public Entry<K, V> next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            Row<K, V> row = rows.get(next);
            next = after[next];
            last = row.key;
            return Map.entry(row.key, requireNonNull(valueOf(row), "the summary was changed during an iteration"));
        }

        @Override
        public void remove() {
            SharedSummary.this.remove(requireNonNull(last));
        }
    }
}
