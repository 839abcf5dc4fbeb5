package io.omerta.protocol.v3.statement;

/** Why a node has not taken a statement. A refused statement changes nothing. */
public enum Refusal {
    /** The bytes are no statement, or no message. */
    MALFORMED,
    /** It is longer than any statement may be. */
    OVERSIZED,
    /** It is bound to another network. */
    FOREIGN,
    /** A signature is false, or it breaks a rule of its kind. */
    INVALID,
    /** The node holds it already. */
    REPLAYED,
    /** It has left the waiting room before all that it names had arrived, or before it was due. A foreign lock ends here. */
    INCOMPLETE,
    /** It came from an unlisted neighbour, and today's share of those is used up. */
    UNLISTED,
    /** It came from an unlisted neighbour that sends too much, or has just sent forgeries. */
    TOO_FAST,
    /** The message has a format version that this release does not read. */
    OTHER_VERSION
}
