package io.omerta.protocol.v3.exchange;

import io.omerta.protocol.wire.PeerId;

/** Port: the links to a node's neighbours. A link keeps the order of its messages, and may lose some. No method may call the node. */
public interface Transport {
    void send(PeerId neighbour, Message message);

    /**
     * The node has been offered all that this neighbour held when their reconciliation began.
     *
     * @param isComplete whether it has also taken it all
     */
    default void reconciled(PeerId neighbour, boolean isComplete) {}

    /**
     * A reconciliation has ended early: the link is down, the neighbour has not answered for two and a half minutes, or its answers led
     * nowhere. Each reconciliation ends with this call or with {@link #reconciled}.
     */
    default void reconciliationFailed(PeerId neighbour) {}
}
