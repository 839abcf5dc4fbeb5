package io.omerta.node.udp;

import io.omerta.protocol.wire.PeerId;

/** Is given the messages of tunnels. Called from one thread at a time; must not block. */
@FunctionalInterface
public interface TunnelHandler {
    /**
     * A message arrived.
     *
     * @param message belongs to the handler; its first octet says nothing
     * @param roundTripNanos of the path to the peer, as far as is known
     */
    void received(PeerId from, byte[] message, long roundTripNanos);
}
