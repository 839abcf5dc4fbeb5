package io.omerta.node.database;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The rows of all history tables that were used last, decoded. Taking one statement reads the same few rows many times. */
final class RowCache {
    /** Holds the rows of a busy day, which its seal reads again. */
    private static final long HEAP_BYTES_MAX = 64 << 20;

    /** @param value null if the table has no such row */
    record Row(@Nullable Object value, int encodedBytes) {
        /** An estimate, on the high side. */
        long heapBytes() {
            return 160 + 3L * encodedBytes;
        }
    }

    private record Place(Section table, Object key) {
        @Override
        @SuppressWarnings("ReferenceEquality") // a table is one object
        public boolean equals(@Nullable Object other) {
            return other instanceof Place that && table == that.table && key.equals(that.key);
        }

        @Override
        public int hashCode() {
            return table.hashCode() + key.hashCode();
        }
    }

    private final Map<Place, Row> rows = new LinkedHashMap<>(16, 0.75f, true);
    private long heapBytes;

    @Nullable
    Row get(Section table, Object key) {
        return rows.get(new Place(table, key));
    }

    void clear() {
        rows.clear();
        heapBytes = 0;
    }

    void put(Section table, Object key, Row row) {
        Row old = rows.put(new Place(table, key), row);
        heapBytes += row.heapBytes() - (old == null ? 0 : old.heapBytes());
        for (Iterator<Row> oldest = rows.values().iterator(); heapBytes > HEAP_BYTES_MAX; oldest.remove()) {
            heapBytes -= oldest.next().heapBytes();
        }
    }
}
