package io.omerta.node.database;

import io.omerta.protocol.v3.store.Codec;

/** The rows of one table in the database, and its changes since the last commit. */
interface Section {
    /** Adds the changes, and forgets them. */
    void moveChangesTo(Changes changes);

    /** Bytes that pass their checksum and are no row were written by another program, or damaged in memory. */
    static <T> T decode(Codec<T> codec, byte[] bytes, Database source) {
        try {
            return codec.decode(bytes);
        } catch (IllegalArgumentException e) {
            throw source.damaged(String.valueOf(e.getMessage()), e);
        }
    }
}
