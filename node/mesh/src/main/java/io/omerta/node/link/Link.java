package io.omerta.node.link;

import io.omerta.protocol.wire.PeerId;

/**
 * Carries messages between peers. What arrives is authentic and whole, but a message may be lost, overtaken or, after a
 * restart, arrive long after it was sent; nothing arrives twice.
 */
public interface Link extends AutoCloseable {
    /**
     * Sends a message, or drops it if the peer cannot be reached or too much is waiting for it. Never blocks, and may be
     * called from any thread.
     *
     * @param to peer
     * @param message at most {@link #messageBytesMax} bytes; the caller does not change them afterwards
     */
    void send(PeerId to, byte[] message);

    /** Length of the longest message, at least 1 MiB. */
    int messageBytesMax();

    /** Stops taking and giving messages; what waits is dropped. */
    @Override
    void close();
}
