package io.omerta.protocol.v3.node;

import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.wire.Hash;
import java.util.ArrayList;
import java.util.List;

/** Splits ids among as few testimonies or seals as can hold them. */
final class Batches {
    private Batches() {}

    static List<List<Hash>> of(List<Hash> ids) {
        List<List<Hash>> batches = new ArrayList<>();
        for (int start = 0; start < ids.size(); start += Reader.IDS_MAX) {
            batches.add(ids.subList(start, Math.min(ids.size(), start + Reader.IDS_MAX)));
        }
        return batches;
    }
}
