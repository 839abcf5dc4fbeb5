package io.omerta.node.host;

import io.omerta.protocol.host.Rejection;

/** Is told what becomes of a machine; changes nothing. Must not block. */
public interface HostListener {
    /** The machine emitted an event. Called from the host's thread. */
    default void emitted(String event, byte[] detail) {}

    /** The host refused something. Called from any thread. */
    default void rejected(Rejection rejection) {}

    /**
     * The machine runs no more, though nobody has asked for that: its journal cannot be written, or it has failed. Called
     * from one of the host's threads.
     */
    default void failed(Throwable cause) {}
}
