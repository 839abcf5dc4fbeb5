package io.omerta.node.database;

import io.omerta.node.store.JournalException;
import io.omerta.protocol.v3.store.Codec;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.ToIntFunction;

/**
 * The shape in which a table's rows are on the disk. Rows of another shape could decode without an error and mean something else, so
 * they are converted if the codec {@linkplain Codec#replacing knows them}, and refused otherwise.
 *
 * <p>A table may not fit the heap, so it is converted in batches. Until the last, the stored shape is the earlier one, a zero, and the
 * last converted key.
 *
 * @param prefix of the table's keys in the database
 * @param rowStart where the row begins in a stored value
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record StoredShape(Database database, String table, Codec<?> keys, byte[] prefix, ToIntFunction<byte[]> rowStart) {
    private static final int BATCH_ROWS = 4_096;

    /**
     * Returns the codec of the stored rows: the given one, unless the store is only read and has earlier rows.
     *
     * @param descriptions takes the shape of a new table
     */
    <V> Codec<V> open(Codec<V> rows, Changes descriptions) {
        byte[] stored = database.get(Keys.ofShape(table));
        if (stored == null) {
            descriptions.put(Keys.ofShape(table), of(rows));
            return rows;
        } else if (Arrays.equals(stored, of(rows))) {
            return rows;
        }
        for (Codec<V> earlier : rows.earlier()) {
            byte[] begun = Keys.join(of(earlier), new byte[1]);
            if (Arrays.equals(stored, of(earlier))) {
                return database.isWritable() ? convert(earlier, rows, prefix) : earlier;
            } else if (Keys.begins(stored, begun) && database.isWritable()) {
                // The least key after the last converted one.
                return convert(earlier, rows, Arrays.copyOfRange(stored, begun.length, stored.length + 1));
            } else if (Keys.begins(stored, begun)) {
                throw JournalException.ofHistory(
                        "the history is being converted for this version; try again when \"omerta node start\" has done that",
                        true,
                        null);
            }
        }
        throw JournalException.ofHistory(
                "a later version has written the table " + table + " of the history; upgrade omerta", false, null);
    }

    private byte[] of(Codec<?> rows) {
        return (keys.shape() + " " + rows.shape()).getBytes(StandardCharsets.UTF_8);
    }

    private <V> Codec<V> convert(Codec<V> earlier, Codec<V> rows, byte[] from) {
        Changes batch = new Changes();
        database.scan(prefix, from, (key, value) -> {
            int start = rowStart.applyAsInt(value);
            V row = Section.decode(earlier, Arrays.copyOfRange(value, start, value.length), database);
            batch.put(key, Keys.join(Arrays.copyOf(value, start), rows.encode(row)));
            if (batch.all().size() == BATCH_ROWS) {
                database.write(batch.put(Keys.ofShape(table), Keys.join(Keys.join(of(earlier), new byte[1]), key)));
                batch.all().clear();
            }
        });
        database.write(batch.put(Keys.ofShape(table), of(rows)));
        return rows;
    }
}
