package io.omerta.node.mesh;

/** How the latest TCP connection to an address ended. */
public enum TcpOutcome {
    /** None has ended yet, or it carried a session. */
    NONE,
    /** The address did not answer, or there is no route to it. */
    SILENT,
    /** A computer or router is there, but nothing listens on the port. */
    REFUSED,
    /** A program accepted the connection, but completed no handshake. */
    NO_HANDSHAKE
}
