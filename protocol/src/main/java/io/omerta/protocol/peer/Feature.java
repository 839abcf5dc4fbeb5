package io.omerta.protocol.peer;

/** An optional part of the protocol. A link uses it once both ends have offered it. */
public enum Feature {
    /** Most statements are announced with the next greeting, not at once. */
    LAZY_ANNOUNCEMENTS(0),
    /** A chain head is sent when it changes and every ten minutes, and is not forwarded. */
    QUIET_CHAINS(1),
    /** Neighbours compare the signed member list. */
    MEMBER_LISTS(2);

    private final int bit;

    Feature(int bit) {
        this.bit = bit;
    }

    /** Its bit in a {@link Frame.Kind#FEATURES} frame. */
    int mask() {
        return 1 << bit;
    }
}
