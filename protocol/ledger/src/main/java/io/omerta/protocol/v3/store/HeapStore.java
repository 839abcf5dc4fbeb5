package io.omerta.protocol.v3.store;

import static java.util.Objects.requireNonNull;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A store in the heap. The nodes of a simulation hold nearly the same history, so {@link #sibling siblings} keep one copy of equal
 * rows, and each adds a byte for a row. Siblings belong to one thread.
 */
public final class HeapStore implements Store {
    private final Map<String, SharedTable.Rows<?, ?>> shared;
    private final Map<String, SharedSummary.Rows<?, ?>> sharedSummaries;
    private final Map<String, SharedTable<?, ?>> histories = new LinkedHashMap<>();
    private final Map<String, Map<?, ?>> summaries = new LinkedHashMap<>();

    public HeapStore() {
        this(new LinkedHashMap<>(), new LinkedHashMap<>());
    }

    private HeapStore(
            Map<String, SharedTable.Rows<?, ?>> shared, Map<String, SharedSummary.Rows<?, ?>> sharedSummaries) {
        this.shared = shared;
        this.sharedSummaries = sharedSummaries;
    }

    /** An empty store for another node. */
    public HeapStore sibling() {
        return new HeapStore(shared, sharedSummaries);
    }

    /** A backup: a sibling with the present content. */
    public HeapStore copy() {
        HeapStore copy = sibling();
        copy.replace(this, this);
        return copy;
    }

    /** Puts copies of a sibling's tables in place of this store's, for each name that {@code model} has. No node may be running on it. */
    public void replace(HeapStore sibling, HeapStore model) {
        model.histories
                .keySet()
                .forEach(name -> histories.put(
                        name, requireNonNull(sibling.histories.get(name)).copy()));
        model.summaries.keySet().forEach(name -> {
            Map<?, ?> table = requireNonNull(sibling.summaries.get(name));
            summaries.put(
                    name, table instanceof SharedSummary<?, ?> common ? common.copy() : new LinkedHashMap<>(table));
        });
    }

    /** The rows that a store on disk would keep in the heap. */
    public int summaryRows() {
        return summaries.values().stream().mapToInt(Map::size).sum();
    }

    @Override
    @SuppressWarnings("unchecked") // a name has one type
    public <K, V> Table<K, V> history(String name, Codec<K> keys, Codec<V> rows) {
        SharedTable.Rows<?, ?> common = shared.computeIfAbsent(name, unused -> new SharedTable.Rows<>());
        return (Table<K, V>) histories.computeIfAbsent(name, unused -> new SharedTable<>(common));
    }

    @Override
    @SuppressWarnings("unchecked") // a name has one type
    public <K, V> Map<K, V> summary(String name, Codec<K> keys, Codec<V> rows) {
        return (Map<K, V>) summaries.computeIfAbsent(name, unused -> new LinkedHashMap<>());
    }

    @Override
    @SuppressWarnings("unchecked") // a name has one type
    public <K, V> Map<K, V> commonSummary(String name, Codec<K> keys, Codec<V> rows) {
        SharedSummary.Rows<?, ?> common = sharedSummaries.computeIfAbsent(name, unused -> new SharedSummary.Rows<>());
        return (Map<K, V>) summaries.computeIfAbsent(name, unused -> new SharedSummary<>(common));
    }
}
