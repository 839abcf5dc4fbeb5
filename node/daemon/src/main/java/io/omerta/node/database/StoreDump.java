package io.omerta.node.database;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A store as bytes, for a backup: each row's key and value after their lengths. A first byte says whether it has all tables. */
public final class StoreDump {
    private static final byte WHOLE = 1;
    private static final byte PART = 2;

    /** Ends a scan early. */
    private static final class TooLong extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private StoreDump() {}

    /** Empty if it would be longer than so many bytes. The journal's entries that are on their way are left out. */
    public static Optional<byte[]> whole(DiskStore store, long bytesMax) {
        return of(store, WHOLE, Stream.of(Keys.HISTORIES, Keys.SUMMARIES), bytesMax);
    }

    /** Only some tables, from which a store must be rebuilt. */
    public static Optional<byte[]> part(DiskStore store, List<String> tables, long bytesMax) {
        return of(
                store,
                PART,
                tables.stream().flatMap(table -> Stream.of(Keys.ofHistory(table), Keys.ofSummary(table))),
                bytesMax);
    }

    private static Optional<byte[]> of(DiskStore store, byte kind, Stream<byte[]> prefixes, long bytesMax) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(kind);
        try {
            Stream.concat(Stream.of(Keys.FORMAT, Keys.SHAPES), prefixes)
                    .forEach(prefix -> store.database().scan(prefix, (key, value) -> {
                        if (out.size() + (long) key.length + value.length > bytesMax) {
                            throw new TooLong();
                        }
                        out.writeBytes(ByteBuffer.allocate(2 * Integer.BYTES)
                                .putInt(key.length)
                                .putInt(value.length)
                                .array());
                        out.writeBytes(key);
                        out.writeBytes(value);
                    }));
        } catch (TooLong e) {
            return Optional.empty();
        }
        return Optional.of(out.toByteArray());
    }

    /**
     * Gives a node without a store that of a dump.
     *
     * @throws IOException if the bytes are no dump
     */
    public static void restore(byte[] dump, Path nodeFolder) throws IOException {
        ByteBuffer in = ByteBuffer.wrap(dump);
        byte kind = in.hasRemaining() ? in.get() : 0;
        if (kind != WHOLE && kind != PART) {
            throw new IOException("the backup's history is of a later version; upgrade omerta");
        }
        Path folder = kind == WHOLE ? DiskStore.folderIn(nodeFolder) : new StoreFolders(nodeFolder).old();
        try (Database database = new Database(folder, Database.Mode.WRITE)) {
            Batch batch = new Batch(database);
            while (in.hasRemaining()) {
                int keyBytes = length(in);
                int valueBytes = length(in);
                batch.put(take(in, keyBytes), take(in, valueBytes));
            }
            batch.write();
            database.sync();
        }
    }

    private static int length(ByteBuffer in) throws IOException {
        return ByteBuffer.wrap(take(in, Integer.BYTES)).getInt();
    }

    private static byte[] take(ByteBuffer in, int length) throws IOException {
        if (length < 0 || length > in.remaining()) {
            throw new IOException("the backup's history is damaged; use another backup of any age");
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
