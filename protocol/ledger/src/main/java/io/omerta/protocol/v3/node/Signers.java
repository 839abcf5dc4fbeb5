package io.omerta.protocol.v3.node;

import io.omerta.protocol.wire.PeerId;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Counts each signer's statements of one day, so that a member that exhausts the node stands out. Old ones that were fetched are left
 * out, since a node that catches up takes years of honest statements in a day.
 */
final class Signers {
    private final Map<PeerId, Integer> counts = new LinkedHashMap<>();
    private long day;

    void count(PeerId signer, long nowMillis) {
        long today = Math.floorDiv(nowMillis, Millis.DAY);
        if (today != day) {
            day = today;
            counts.clear();
        }
        counts.merge(signer, 1, Integer::sum);
    }

    Map<PeerId, Integer> counts() {
        return Collections.unmodifiableMap(counts);
    }
}
