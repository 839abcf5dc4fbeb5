package io.omerta.node.host;

/** Port: takes the messages of a machine to others. Called from the host's thread only; must not block. */
public interface Carrier {
    /** Whether there is a peer of this number. */
    boolean isPeer(int to);

    /**
     * Sends a message, or drops it.
     *
     * @param payload the carrier's to keep
     */
    void send(int to, byte[] payload);
}
