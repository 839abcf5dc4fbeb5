package io.omerta.node.udp;

import io.omerta.protocol.wire.PeerId;
import java.util.function.Consumer;

/** Answers requests of peers. Called from one thread at a time; must not block. */
@FunctionalInterface
public interface RequestHandler {
    /**
     * A peer asks.
     *
     * @param answer takes the answer, now or later, from any thread; who asked has stopped waiting some time later
     */
    void requested(PeerId from, byte[] content, Consumer<byte[]> answer);
}
