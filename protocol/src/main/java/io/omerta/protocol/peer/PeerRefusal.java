package io.omerta.protocol.peer;

/** Why a peer did nothing about what another one sent. None of it is a fault of the node. */
public enum PeerRefusal {
    /** It is empty, of an unknown kind or too long. */
    NO_FRAME("no frame"),
    /** It is of somebody whom the transport cannot name. */
    UNKNOWN_SENDER("unknown sender"),
    /** A member list that is malformed or forged, or that this peer may not sign; the detail tells which. */
    MEMBER_LIST("member list not taken");

    private final String label;

    PeerRefusal(String label) {
        this.label = label;
    }

    /** Name for people. */
    public String label() {
        return label;
    }
}
