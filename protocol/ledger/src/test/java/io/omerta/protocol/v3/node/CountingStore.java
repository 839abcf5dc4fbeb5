package io.omerta.protocol.v3.node;

import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.v3.store.Table;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Counts the accesses to history tables, which on a live node go to the disk. */
final class CountingStore implements Store {
    final HeapStore heap = new HeapStore();
    final HeapStore backlogs = new HeapStore();
    long accesses;

    @Override
    public <K, V> Map<K, V> summary(String name, Codec<K> keys, Codec<V> rows) {
        return heap.summary(name, keys, rows);
    }

    @Override
    public <K, V> Map<K, V> backlog(String name, Codec<K> keys, Codec<V> rows) {
        return backlogs.backlog(name, keys, rows);
    }

    @Override
    public <K, V> Table<K, V> history(String name, Codec<K> keys, Codec<V> rows) {
        Table<K, V> table = heap.history(name, keys, rows);
        return new Table<>() {
            @Override
            public @Nullable V get(K key) {
                accesses++;
                return table.get(key);
            }

            @Override
            public void put(K key, V value) {
                accesses++;
                table.put(key, value);
            }

            @Override
            public void remove(K key) {
                accesses++;
                table.remove(key);
            }

            @Override
            public void forEach(Consumer<V> action) {
                table.forEach(value -> {
                    accesses++;
                    action.accept(value);
                });
            }
        };
    }
}
