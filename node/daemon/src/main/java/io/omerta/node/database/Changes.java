package io.omerta.node.database;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Rows that are written together or not at all. */
final class Changes {
    /** @param value null to remove the row */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Change(byte[] key, byte @Nullable [] value) {}

    private final List<Change> all = new ArrayList<>();

    Changes put(byte[] key, byte[] value) {
        all.add(new Change(key, value));
        return this;
    }

    void remove(byte[] key) {
        all.add(new Change(key, null));
    }

    List<Change> all() {
        return all;
    }
}
