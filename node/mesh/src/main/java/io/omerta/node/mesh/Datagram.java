package io.omerta.node.mesh;

/** Layout of the datagrams of wire version 4; numbers are most significant byte first. See {@code docs/wire.md}. */
final class Datagram {
    /** "OMR" and the version. */
    static final int MAGIC = 0x4f4d5204;

    /** The initiator knows the responder's key: IKpsk2, first message. */
    static final byte HELLO = 1;

    /** IKpsk2, second message. */
    static final byte ANSWER = 2;

    /** The initiator does not know the responder's key: XXpsk0, first message. */
    static final byte STRANGER_HELLO = 3;

    /** XXpsk0, second message. */
    static final byte STRANGER_ANSWER = 4;

    /** XXpsk0, third message. */
    static final byte STRANGER_FINISH = 5;

    static final byte COOKIE = 6;
    static final byte DATA = 7;

    /** A route of eight bytes, and a datagram that a relay carries on it. */
    static final byte RELAYED = 8;

    /** A token that the receiver has asked to be called with. */
    static final byte CALL = 9;

    /** As {@link #DATA}, sealed by AES-GCM: only to peers that have sent one. */
    static final byte QUICK_DATA = 10;

    static final int TYPE_AT = 4;
    static final int HEADER_BYTES = 5;
    static final int INDEX_BYTES = 4;
    static final int MAC_BYTES = 16;

    /** Header and route of {@link #RELAYED}. */
    static final int ROUTE_HEADER_BYTES = HEADER_BYTES + Long.BYTES;

    /** Header, receiver's index and counter of {@link #DATA}. */
    static final int DATA_HEADER_BYTES = HEADER_BYTES + INDEX_BYTES + Long.BYTES;

    /** Both hellos have this length, and no answer is longer: nobody can make a node send more than he sends. */
    static final int HELLO_BYTES = 257;

    /** What every path carries. */
    static final int BYTES_SAFE = 1200;

    static final int BYTES_MAX = 65_507;

    private Datagram() {}
}
