package io.omerta.sim.network;

import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** Receives messages of one kind, at every node. */
@API(status = API.Status.STABLE)
public interface MessageHandler {
    /**
     * A message has arrived in full.
     *
     * @param to node it arrived at
     * @param from node that sent it
     * @param payload word given at sending
     * @param sizeBytes size given at sending
     * @param body object given at sending, or null
     */
    void onMessage(int to, int from, long payload, int sizeBytes, @Nullable Object body);

    /**
     * What the second copy of a message carries that the network has duplicated: the same object, unless receivers may
     * change it.
     */
    default @Nullable Object copied(@Nullable Object body) {
        return body;
    }

    /** The network has duplicated a message: before {@code send} returns, or later if the message had to wait. */
    default void onDuplicated(int to, int from, long payload) {}

    /**
     * A message will not arrive. For models of connections, whose sender learns of a failure; a model of datagrams
     * leaves this alone. Called at the moment of the drop, for a drop at sending before {@code send} returns.
     */
    default void onDropped(int to, int from, long payload, DropReason reason) {}
}
