package io.omerta.node.udp;

import io.omerta.protocol.wire.PeerId;
import java.nio.ByteBuffer;

/** Is given datagrams of the bulk channel. Called from one thread at a time; must not block. */
@FunctionalInterface
public interface BulkHandler {
    /**
     * A datagram arrived.
     *
     * @param content valid during the call
     */
    void received(PeerId from, int channel, ByteBuffer content);
}
