package io.omerta.protocol.v3.exchange;

/** How soon all nodes need a statement. It matters only in a network with {@link Batching}. */
public enum Urgency {
    /** It changes no decision of a node that is no party to it, so it may wait for a batch. */
    ROUTINE,
    /** Its parties wait for it, but lose nothing if it is late. It is pushed at once. */
    AWAITED,
    /** Somebody may lose by not knowing it. It is pushed at once, and announced within half a minute. */
    CRITICAL
}
