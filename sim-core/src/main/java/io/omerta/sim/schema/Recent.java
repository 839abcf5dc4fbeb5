package io.omerta.sim.schema;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What took long to make while a scenario was read, for its next reading: there is one for every point of a sweep, replication of a
 * swarm and run of a hunt. Only what was asked for last is kept. Safe for use by several threads.
 *
 * @param <K> all that a value is made from
 * @param <V> immutable
 */
public final class Recent<K, V> {
    private final int most;
    private final Map<K, V> values = new LinkedHashMap<>();

    /** @param most values that are kept */
    public Recent(int most) {
        this.most = most;
    }

    /** What was kept for a key; null if nothing is. */
    public synchronized @Nullable V find(K key) {
        V value = values.remove(key);
        if (value != null) {
            values.put(key, value);
        }
        return value;
    }

    /** Keeps a value, and gives it back. */
    public synchronized V keep(K key, V value) {
        values.remove(key);
        values.put(key, value);
        if (values.size() > most) {
            values.remove(values.keySet().iterator().next());
        }
        return value;
    }
}
