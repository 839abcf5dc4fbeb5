package io.omerta.sim.network.host;

import io.omerta.protocol.wire.StructuralHash;
import java.nio.charset.StandardCharsets;

/** A word that stands for bytes in the trace. Tells contents apart; no protection against someone who wants a collision. */
final class ContentHash {
    private ContentHash() {}

    static long of(byte[] bytes) {
        return new StructuralHash().add(bytes).high();
    }

    static long of(String text) {
        return of(text.getBytes(StandardCharsets.UTF_8));
    }
}
