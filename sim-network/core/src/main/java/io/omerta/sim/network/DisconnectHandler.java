package io.omerta.sim.network;

import org.apiguardian.api.API;

/** Told when a connection of the reliable transport has ended, as a socket's error would tell a node. */
@FunctionalInterface
@API(status = API.Status.STABLE)
public interface DisconnectHandler {
    enum Reason {
        /** The peer crashed. */
        RESET,
        /** The peer was down when the node tried to connect. */
        REFUSED,
        /** The node gave up retransmitting. */
        TIMED_OUT,
        /** Too many of the node's messages were waiting. */
        OVERFLOW
    }

    /** A step of {@code node}. Its last messages to the peer may be lost; its next one opens a new connection. */
    void onDisconnect(int node, int peer, Reason reason);
}
