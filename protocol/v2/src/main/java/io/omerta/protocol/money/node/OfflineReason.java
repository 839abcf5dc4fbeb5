package io.omerta.protocol.money.node;

/** Why a node confirms no payments. */
public enum OfflineReason {
    /** No neighbour has sent anything for five minutes. */
    NO_NEIGHBOUR,
    /** It has neighbours, but none that it trusts or that is on the member list. */
    NO_KNOWN_NEIGHBOUR,
    /** Its clock differs by more than a minute from the median of its known neighbours. */
    CLOCK
}
