package io.omerta.protocol.v3.node;

import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.wire.Hash;
import java.util.ArrayList;
import java.util.List;

/** Splits ids among as few statements as can hold them. */
final class Batches {
    private Batches() {}

    static List<List<Hash>> of(List<Hash> ids) {
        return of(ids, Reader.IDS_MAX);
    }

    static List<List<Hash>> of(List<Hash> ids, int idsMax) {
        List<List<Hash>> batches = new ArrayList<>();
        for (int start = 0; start < ids.size(); start += idsMax) {
            batches.add(ids.subList(start, Math.min(ids.size(), start + idsMax)));
        }
        return batches;
    }
}
