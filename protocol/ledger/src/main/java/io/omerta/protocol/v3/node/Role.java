package io.omerta.protocol.v3.node;

/** The roles in which a node signs statements by itself. */
public enum Role {
    /** Repeats, releases and top-ups. */
    PAYER,
    /** Testimony and sign-offs. */
    WITNESS,
    /** Seals, openings, and the change of key after concurrent ones. */
    STEWARD
}
