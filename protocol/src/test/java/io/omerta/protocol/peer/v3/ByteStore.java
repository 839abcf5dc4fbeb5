package io.omerta.protocol.peer.v3;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.v3.store.Table;
import io.omerta.protocol.wire.ByteString;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A store that keeps nothing but bytes, and decodes a row each time that it is read. */
final class ByteStore implements Store {
    /** What some stores have been asked. */
    static final class Use {
        final Set<String> opened = new TreeSet<>();
        final Set<String> written = new TreeSet<>();
        long historyReads;
        long historyScans;
    }

    private final Map<String, Map<ByteString, byte[]>> tables = new LinkedHashMap<>();

    /** Of the rows of each table that an earlier program has written, until it is opened. */
    final Map<String, String> earlierShapes = new LinkedHashMap<>();

    private final Use use;

    ByteStore(Use use) {
        this.use = use;
    }

    ByteStore copy() {
        ByteStore copy = new ByteStore(use);
        tables.forEach((name, table) -> copy.tables.put(name, new LinkedHashMap<>(table)));
        copy.earlierShapes.putAll(earlierShapes);
        return copy;
    }

    /** As a host copies tables for a rebuild. */
    ByteStore copyOf(List<String> names) {
        ByteStore copy = copy();
        copy.tables.keySet().retainAll(names);
        return copy;
    }

    void put(String table, byte[] key, byte[] row) {
        tables.computeIfAbsent(table, unused -> new LinkedHashMap<>()).put(ByteString.ofOwned(key), row);
    }

    @Override
    public <K, V> Map<K, V> summary(String name, Codec<K> keys, Codec<V> rows) {
        use.opened.add(name);
        Map<ByteString, byte[]> table = tables.computeIfAbsent(name, unused -> new LinkedHashMap<>());
        String shape = earlierShapes.remove(name);
        if (shape != null && !shape.equals(rows.shape())) {
            Codec<V> earlier = rows.earlier().stream()
                    .filter(codec -> codec.shape().equals(shape))
                    .findAny()
                    .orElseThrow(() -> new AssertionError("no codec reads " + name + " as " + shape));
            table.replaceAll((key, row) -> rows.encode(earlier.decode(row)));
        }
        return new View<>(name, table, keys, rows);
    }

    @Override
    public <K, V> Table<K, V> history(String name, Codec<K> keys, Codec<V> rows) {
        Map<K, V> view = summary(name, keys, rows);
        return new Table<>() {
            @Override
            public @Nullable V get(K key) {
                use.historyReads++;
                return view.get(key);
            }

            @Override
            public void put(K key, V value) {
                view.put(key, value);
            }

            @Override
            public void remove(K key) {
                view.remove(key);
            }

            @Override
            public void forEach(Consumer<V> action) {
                use.historyScans++;
                view.values().forEach(action);
            }
        };
    }

    private final class View<K, V> extends AbstractMap<K, V> {
        private final String name;
        private final Map<ByteString, byte[]> table;
        private final Codec<K> keys;
        private final Codec<V> rows;

        View(String name, Map<ByteString, byte[]> table, Codec<K> keys, Codec<V> rows) {
            this.name = name;
            this.table = table;
            this.keys = keys;
            this.rows = rows;
        }

        @SuppressWarnings("unchecked")
        private ByteString bytesOf(Object key) {
            return ByteString.ofOwned(keys.encode((K) key));
        }

        private @Nullable V rowOf(byte @Nullable [] bytes) {
            return bytes == null ? null : rows.decode(bytes);
        }

        @Override
        public boolean containsKey(Object key) {
            return table.containsKey(bytesOf(key));
        }

        @Override
        public @Nullable V get(Object key) {
            return rowOf(table.get(bytesOf(key)));
        }

        @Override
        public @Nullable V put(K key, V value) {
            byte[] bytes = rows.encode(value);
            assertEquals(key, keys.decode(keys.encode(key)), name);
            assertEquals(value, rows.decode(bytes), name);
            use.written.add(name);
            return rowOf(table.put(bytesOf(key), bytes));
        }

        @Override
        public @Nullable V remove(Object key) {
            return rowOf(table.remove(bytesOf(key)));
        }

        @Override
        public Set<Entry<K, V>> entrySet() {
            return new AbstractSet<>() {
                @Override
                public int size() {
                    return table.size();
                }

                @Override
                public Iterator<Entry<K, V>> iterator() {
                    return new Rows();
                }
            };
        }

        private final class Rows implements Iterator<Entry<K, V>> {
            private final Iterator<Entry<ByteString, byte[]>> stored =
                    table.entrySet().iterator();

            @Override
            public boolean hasNext() {
                return stored.hasNext();
            }

            @Override
            @SuppressWarnings("serial")
            public Entry<K, V> next() {
                Entry<ByteString, byte[]> row = stored.next();
                return new SimpleEntry<>(keys.decode(row.getKey().toByteArray()), rows.decode(row.getValue())) {
                    @Override
                    public V setValue(V value) {
                        put(getKey(), value);
                        return super.setValue(value);
                    }
                };
            }

            @Override
            public void remove() {
                stored.remove();
            }
        }
    }
}
