package io.omerta.node.database;

import io.omerta.protocol.v3.store.Codec;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;

/** The stored values of a table that keeps the order of insertion: the key's length, the key and the row. */
record Pairs<K, V>(Database database, Codec<K> keys, Codec<V> values) {
    static int rowStart(byte[] pair) {
        return Integer.BYTES + ByteBuffer.wrap(pair).getInt();
    }

    byte[] encode(Map.Entry<K, V> pair) {
        byte[] key = keys.encode(pair.getKey());
        byte[] value = values.encode(pair.getValue());
        return ByteBuffer.allocate(Integer.BYTES + key.length + value.length)
                .putInt(key.length)
                .put(key)
                .put(value)
                .array();
    }

    K key(byte[] pair) {
        return Section.decode(keys, Arrays.copyOfRange(pair, Integer.BYTES, rowStart(pair)), database);
    }

    V value(byte[] pair) {
        return Section.decode(values, Arrays.copyOfRange(pair, rowStart(pair), pair.length), database);
    }

    Map.Entry<K, V> decode(byte[] pair) {
        return Map.entry(key(pair), value(pair));
    }
}
