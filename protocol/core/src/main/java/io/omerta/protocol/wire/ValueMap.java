package io.omerta.protocol.wire;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Values by key, in the canonical order of the keys. Kept as sorted arrays and searched by halving: a hash table would let
 * a peer choose keys that collide.
 */
public final class ValueMap extends Value {
    final Value[] keys;
    final Value[] values;

    /**
     * @param keys in strictly rising order; owned by this value from now on
     * @param values of the keys, in the same order; owned by this value from now on
     */
    ValueMap(Value[] keys, Value[] values) {
        super(Kind.MAP, 1 + Tag.lengthBytes(keys.length), joined(keys, values));
        this.keys = keys;
        this.values = values;
    }

    /** A map that was read, and is thus known to be within the limits; see {@link #encodedBytes} and {@link #depth}. */
    ValueMap(Value[] keys, Value[] values, int encodedBytes, int depth) {
        super(Kind.MAP, encodedBytes, depth);
        this.keys = keys;
        this.values = values;
    }

    private static Value[] joined(Value[] keys, Value[] values) {
        Value[] parts = Arrays.copyOf(keys, keys.length + values.length);
        System.arraycopy(values, 0, parts, keys.length, values.length);
        return parts;
    }

    /** @throws IllegalArgumentException if the map would exceed {@link Limits} */
    public static ValueMap of(Map<? extends Value, ? extends Value> entries) {
        TreeMap<Value, Value> sorted = new TreeMap<>(entries);
        return new ValueMap(
                sorted.keySet().toArray(Value[]::new), sorted.values().toArray(Value[]::new));
    }

    public int size() {
        return keys.length;
    }

    /** The value of a key, or null if there is no such key. */
    public @Nullable Value get(Value key) {
        int index = Arrays.binarySearch(keys, key);
        return index < 0 ? null : values[index];
    }

    /** The keys in canonical order, unmodifiable. */
    public List<Value> keys() {
        return Collections.unmodifiableList(Arrays.asList(keys));
    }

    /** The values in the order of their keys, unmodifiable. */
    public List<Value> values() {
        return Collections.unmodifiableList(Arrays.asList(values));
    }

    @Override
    public boolean equals(Object other) {
        return this == other
                || (other instanceof ValueMap that && areAllEqual(keys, that.keys) && areAllEqual(values, that.values));
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(keys) + Arrays.hashCode(values);
    }

    @Override
    public String toString() {
        StringJoiner entries = new StringJoiner(", ", "{", "}");
        for (int i = 0; i < keys.length; i++) {
            entries.add(keys[i] + ": " + values[i]);
        }
        return entries.toString();
    }
}
