package io.omerta.node.portmap;

import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * What came of asking the router for a port.
 *
 * @param publicAddress present only if the state is {@link State#MAPPED}. It is the router's claim: only a peer that connects proves it
 * @param detail what was opened, or why nothing was
 * @param remedy the owner's next step; empty if there is none
 */
public record PortMapping(State state, Optional<InetSocketAddress> publicAddress, String detail, String remedy) {
    static final PortMapping PENDING =
            new PortMapping(State.PENDING, Optional.empty(), "asking the router for a port", "");

    /** The failures are ordered from the least to the most informative. */
    public enum State {
        /** The first attempt has not ended. */
        PENDING,
        /** The router forwards a port of a public address. */
        MAPPED,
        /** This computer has no IPv4 default gateway. */
        NO_GATEWAY,
        /** The router answers none of the protocols. */
        NO_ANSWER,
        /** The router refuses, or its answers are invalid. */
        REFUSED,
        /** The router has no public address itself. */
        DOUBLE_NAT
    }

    /** The detail and the remedy in one line. */
    public String describe() {
        return remedy.isEmpty() ? detail : detail + "; " + remedy;
    }
}
