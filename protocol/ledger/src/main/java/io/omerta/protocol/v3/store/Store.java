package io.omerta.protocol.v3.store;

import java.util.Map;

/**
 * Port: all that a node must still know after a restart. A node that is built on a used store goes on where the last one stopped.
 *
 * <p>Keys and values are immutable, and each name has one type of key and one of value. A store on disk writes them with their
 * {@link Codec}s. It must commit the changes of one call of the node together, and before the messages of that call leave:
 * a witness that forgets its testimony may testify twice.
 */
public interface Store {
    /** A table that grows with the history. It need not fit the heap, and a start does not read it. */
    <K, V> Table<K, V> history(String name, Codec<K> keys, Codec<V> rows);

    /**
     * A table of what is open, or with a row for each account. It is in the heap, and iterates in the order of insertion,
     * also after a restart.
     */
    <K, V> Map<K, V> summary(String name, Codec<K> keys, Codec<V> rows);

    /**
     * A {@link #summary} that changes with time alone, and whose last changes a crash may take back without harm. A store on disk writes
     * them with other changes, so that an idle node writes nothing.
     */
    default <K, V> Map<K, V> lazySummary(String name, Codec<K> keys, Codec<V> rows) {
        return summary(name, keys, rows);
    }

    /** A {@link #summary} whose keys follow from the statements, so that all nodes have nearly the same. A simulation shares them. */
    default <K, V> Map<K, V> commonSummary(String name, Codec<K> keys, Codec<V> rows) {
        return summary(name, keys, rows);
    }

    /**
     * A {@link #commonSummary} of what is unsealed, which need not fit the heap. A start does not read it. Its entries cannot be set,
     * and only its iterator may change it during an iteration.
     */
    default <K, V> Map<K, V> backlog(String name, Codec<K> keys, Codec<V> rows) {
        return commonSummary(name, keys, rows);
    }
}
