package io.omerta.protocol.v3.store;

import io.omerta.protocol.wire.ByteString;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One node's table, as a choice among the values that any node has had for each key. */
final class SharedTable<K, V> implements Table<K, V> {
    /** A row with more values than this differs from node to node, and sharing it would only keep garbage alive. */
    private static final int VERSIONS_MAX = 4;

    private static final byte ABSENT = 0;
    private static final byte PRIVATE = -1;

    private record Row<V>(int number, List<V> versions) {}

    /** What the tables of one name share. */
    static final class Rows<K, V> {
        private final Map<K, Row<V>> byKey = new LinkedHashMap<>();
    }

    private final Rows<K, V> rows;
    private final Map<K, V> unshared = new LinkedHashMap<>();

    /** By the number of a row: absent, private, or one more than the index of its version. */
    private byte[] choices = new byte[0];

    SharedTable(Rows<K, V> rows) {
        this.rows = rows;
    }

    SharedTable<K, V> copy() {
        SharedTable<K, V> copy = new SharedTable<>(rows);
        copy.unshared.putAll(unshared);
        copy.choices = choices.clone();
        return copy;
    }

    @Override
    public @Nullable V get(K key) {
        Row<V> row = rows.byKey.get(key);
        if (row == null || row.number >= choices.length || choices[row.number] == ABSENT) {
            return null;
        }
        return choices[row.number] == PRIVATE ? unshared.get(key) : row.versions.get(choices[row.number] - 1);
    }

    @Override
    public void put(K key, V value) {
        Row<V> row = rows.byKey.computeIfAbsent(key, unused -> new Row<>(rows.byKey.size(), new ArrayList<>(1)));
        int version = row.versions.indexOf(value);
        if (version < 0 && row.versions.size() < VERSIONS_MAX) {
            version = row.versions.size();
            row.versions.add(value);
        }
        choose(key, row, version < 0 ? PRIVATE : (byte) (version + 1));
        if (version < 0) {
            unshared.put(key, value);
        }
    }

    @Override
    public void remove(K key) {
        Row<V> row = rows.byKey.get(key);
        if (row != null) {
            choose(key, row, ABSENT);
        }
    }

    private void choose(K key, Row<V> row, byte choice) {
        if (row.number >= choices.length) {
            choices = Arrays.copyOf(choices, row.number + row.number / 2 + 16);
        }
        if (choices[row.number] == PRIVATE && choice != PRIVATE) {
            unshared.remove(key);
        }
        choices[row.number] = choice;
    }

    /** Siblings that have chosen alike are equal, whatever their rows hold. */
    @Override
    public Object likeness() {
        return unshared.isEmpty() ? List.of(rows, ByteString.of(Arrays.copyOf(choices, rows.byKey.size()))) : this;
    }

    @Override
    public void forEach(Consumer<V> action) {
        // The action may add rows to a sibling.
        for (K key : List.copyOf(rows.byKey.keySet())) {
            V value = get(key);
            if (value != null) {
                action.accept(value);
            }
        }
    }
}
