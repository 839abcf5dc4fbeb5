package io.omerta.node.mesh;

import io.omerta.protocol.wire.PeerId;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Why a member is probably not connected.
 *
 * @param peer null for bootstrap addresses at which no known member has answered
 * @param tried where this node has sent hellos
 */
public record Obstacle(@Nullable PeerId peer, Cause cause, List<Tried> tried) {
    /** An address that does not answer. */
    public record Tried(InetSocketAddress address, long silentNanos, TcpOutcome tcp) {}

    /** The most specific explanation that the evidence allows. */
    public enum Cause {
        /** The member said goodbye. */
        STOPPED,
        /** A relay has spent its quota for one of the two. */
        RELAY_QUOTA,
        /** The member has a current announcement, but no neighbour of this node provides a route to it. */
        NO_RELAY,
        /** This computer has no network address. */
        NO_NETWORK,
        /** Only private addresses are known. */
        PRIVATE_ADDRESSES,
        /** All public addresses are of an IP version that this computer lacks. */
        OTHER_IP_VERSION,
        /** A program accepts TCP there, but completes no handshake. */
        NO_HANDSHAKE,
        /** TCP is refused and UDP is silent. */
        PORT_CLOSED,
        /** Nothing answers: a NAT, a firewall, a changed address or a computer that is off. */
        NO_ANSWER
    }

    public Obstacle {
        tried = List.copyOf(tried);
    }
}
