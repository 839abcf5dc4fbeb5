package io.omerta.node.relay;

/** Why a relay does not carry something. */
public enum Refusal {
    /** Its operator does not want it to relay. */
    OFF(0),
    /** It cannot be reached by everybody itself. */
    NOT_REACHABLE(1),
    /** It has no room for another peer or route. */
    FULL(2),
    /** The other peer has not asked it to relay, or is not connected with it. */
    NOT_RESERVED(3),
    /** The peer has used up what it may have carried until its reservation ends. */
    QUOTA(4),
    /** The time of the reservation is over. */
    EXPIRED(5);

    private final int number;

    Refusal(int number) {
        this.number = number;
    }

    /** What stands for it on the wire. */
    public int number() {
        return number;
    }
}
