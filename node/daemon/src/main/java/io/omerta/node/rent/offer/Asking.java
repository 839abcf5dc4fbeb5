package io.omerta.node.rent.offer;

import io.omerta.protocol.wire.PeerId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Port: asks another node and gives its answer, or fails in time. */
@FunctionalInterface
public interface Asking {
    CompletableFuture<byte[]> ask(PeerId peer, byte[] question, Duration patience);
}
