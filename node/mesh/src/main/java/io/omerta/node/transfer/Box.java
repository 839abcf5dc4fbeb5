package io.omerta.node.transfer;

/** The unfinished messages of one peer in one direction. */
public sealed interface Box permits Inbox, Outbox {
    /** The memory that they take. */
    int heldBytes();

    /** For how long the oldest has been there; 0 if there is none. */
    long waitedNanos(long now);

    /** Drops them; they are lost as on any path. */
    void giveUp();
}
