package io.omerta.protocol.crypto;

import java.util.LinkedHashMap;
import java.util.Map;

/** A bounded map that forgets what has not been used for longest. */
public final class RecentlyUsed<K, V> extends LinkedHashMap<K, V> {
    private static final long serialVersionUID = 1;

    private final int capacity;

    /** @param capacity entries at most, at least 1 */
    public RecentlyUsed(int capacity) {
        super(16, 0.75f, true);
        if (capacity < 1) {
            throw new IllegalArgumentException("capacity must be at least 1, but was " + capacity);
        }
        this.capacity = capacity;
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > capacity;
    }
}
