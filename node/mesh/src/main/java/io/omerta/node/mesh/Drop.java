package io.omerta.node.mesh;

/** Why a datagram was ignored, for the counters of an operator. */
public enum Drop {
    /** It has no form of this version. */
    MALFORMED,
    /** Whoever sent it does not know the network's key: a scanner, or a node of another network. */
    FOREIGN,
    /** A handshake without the cookie that is demanded under load; it was told the cookie. */
    WITHOUT_COOKIE,
    /** Too many handshakes, from everywhere or from one network. */
    TOO_MANY_HANDSHAKES,
    /** A handshake that does not prove an identity. */
    NOT_PROVED,
    /** It belongs to no session or handshake that is known: often what was under way when a side began anew. */
    UNKNOWN_SESSION,
    /** Its number was seen before. */
    REPLAYED,
    /** It was not sealed with the session's key. */
    FORGED,
    /** There is no room for one more peer, or for the unfinished messages of one. */
    NO_ROOM
}
