package io.omerta.protocol.v3.node;

/** The roles in which a node signs statements by itself. */
public enum Role {
    /** Repeats, releases and top-ups. */
    PAYER,
    /** Testimony. */
    WITNESS,
    /** Seals. */
    STEWARD
}
