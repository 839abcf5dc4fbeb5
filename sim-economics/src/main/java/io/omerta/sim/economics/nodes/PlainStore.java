package io.omerta.sim.economics.nodes;

import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.v3.store.Table;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** For a part that is built once and never restarts: every table is new, and is shared with nobody. */
final class PlainStore implements Store {
    private record Rows<K, V>(Map<K, V> rows) implements Table<K, V> {
        @Override
        public @Nullable V get(K key) {
            return rows.get(key);
        }

        @Override
        public void put(K key, V value) {
            rows.put(key, value);
        }

        @Override
        public void remove(K key) {
            rows.remove(key);
        }

        @Override
        public void forEach(Consumer<V> action) {
            rows.values().forEach(action);
        }
    }

    @Override
    public <K, V> Table<K, V> history(String name, Codec<K> keys, Codec<V> rows) {
        return new Rows<>(new LinkedHashMap<>());
    }

    @Override
    public <K, V> Map<K, V> summary(String name, Codec<K> keys, Codec<V> rows) {
        return new LinkedHashMap<>();
    }
}
