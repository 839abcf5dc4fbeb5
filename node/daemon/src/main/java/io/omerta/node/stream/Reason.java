package io.omerta.node.stream;

/** Why a stream was reset. Its place in the list is its code on the wire. */
public enum Reason {
    /** Answers a reset, so that it need not be repeated. */
    CONFIRMED,
    /** Nobody listens there. */
    REFUSED,
    /** The consumer does not let its machine go there. */
    FORBIDDEN,
    /** There is no way there, or no answer in time. */
    UNREACHABLE,
    /** There are too many streams already. */
    TOO_MANY,
    /** The other side does not know the stream, or has lost it. */
    LOST,
    /** Whoever used it has given it up. */
    ABORTED;

    private static final Reason[] ALL = values();

    /** The reason of a code; one that is not known here counts as lost. */
    static Reason of(int code) {
        return code >= 0 && code < ALL.length ? ALL[code] : LOST;
    }
}
