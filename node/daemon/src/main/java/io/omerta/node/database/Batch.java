package io.omerta.node.database;

/** Writes any number of rows to a database, a bounded number at a time. */
final class Batch {
    private static final int BYTES_MAX = 1 << 20;

    private final Database database;
    private Changes changes = new Changes();
    private long bytes;

    Batch(Database database) {
        this.database = database;
    }

    void put(byte[] key, byte[] value) {
        changes.put(key, value);
        bytes += key.length + value.length;
        if (bytes > BYTES_MAX) {
            write();
        }
    }

    /** Must follow the last row. */
    void write() {
        database.write(changes);
        changes = new Changes();
        bytes = 0;
    }
}
