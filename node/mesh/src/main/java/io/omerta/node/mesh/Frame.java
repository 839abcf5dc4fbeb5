package io.omerta.node.mesh;

/** First octet of each part of a sealed datagram. */
final class Frame {
    /** The rest of the datagram is zeros. */
    static final byte PADDING = 0;

    /** Eight bytes that are to be returned in a {@link #PONG}. */
    static final byte PING = 1;

    /** Eight bytes of a ping, and the address from which it came. */
    static final byte PONG = 2;

    /** A piece of a message. */
    static final byte PIECE = 3;

    /** What has arrived of messages. */
    static final byte RECEIPTS = 4;

    /** Reserved for older versions; the rest of the datagram is ignored. */
    static final byte BULK = 5;

    /** The sender goes away. */
    static final byte GOODBYE = 6;

    /** When another node of the receiver's identity began, eight bytes, and where it is. */
    static final byte TWIN = 7;

    private Frame() {}
}
