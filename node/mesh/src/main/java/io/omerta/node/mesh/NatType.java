package io.omerta.node.mesh;

/** What stands between a node and the Internet, by what it lets in (RFC 4787, sections 4 and 5, in the older words). */
public enum NatType {
    /** Not known yet. */
    UNKNOWN(0),
    /** Nothing: the address is the node's own, and everybody reaches it. */
    PUBLIC(1),
    /** One outside port for all, open to everybody. */
    FULL_CONE(2),
    /** One outside port for all, open to addresses that were sent to. */
    ADDRESS_RESTRICTED(3),
    /** One outside port for all, open to addresses and ports that were sent to. */
    PORT_RESTRICTED(4),
    /** Another outside port for each that is sent to. */
    SYMMETRIC(5);

    private final int number;

    NatType(int number) {
        this.number = number;
    }

    /** What stands for it on the wire. */
    int number() {
        return number;
    }
}
