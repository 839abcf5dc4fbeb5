package io.omerta.node.mesh;

/** What a received datagram proves about its sender. */
public enum Arrival {
    /** Nothing: it was dropped. */
    DROPPED,
    /** It was accepted, but may be a replay. */
    PLAUSIBLE,
    /** It was new and decrypted in a session. */
    AUTHENTIC
}
