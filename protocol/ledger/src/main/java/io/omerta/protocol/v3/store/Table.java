package io.omerta.protocol.v3.store;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Rows of a {@link Store} that are read one at a time. */
public interface Table<K, V> {
    @Nullable
    V get(K key);

    void put(K key, V value);

    void remove(K key);

    /** Reads the whole table in a repeatable order. The action must not change this table. */
    void forEach(Consumer<V> action);

    /** A cheap key for grouping tables. Those with equal keys have equal rows; others may have them too. */
    default Object likeness() {
        return this;
    }
}
