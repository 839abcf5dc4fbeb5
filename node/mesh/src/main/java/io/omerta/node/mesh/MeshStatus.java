package io.omerta.node.mesh;

import io.omerta.node.relay.RelayStatus;
import io.omerta.protocol.wire.PeerId;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A mesh at one moment.
 *
 * @param peers all that are connected or looked for
 * @param announced where this node tells others that it is
 * @param drops how many datagrams were ignored for which reason
 * @param ipv4 what stands between this node and others that use IPv4
 * @param ipv6 the same for IPv6
 * @param relays through whom others can reach this node if they cannot do so directly
 * @param relay what this node carries for others
 * @param sent what it has sent since its start
 */
public record MeshStatus(
        List<Peer> peers,
        List<InetSocketAddress> announced,
        Map<Drop, Long> drops,
        NatStatus ipv4,
        NatStatus ipv6,
        List<PeerId> relays,
        RelayStatus relay,
        Sent sent) {
    /** Datagrams and their payload, without IP and UDP headers. */
    public record Sent(long datagrams, long bytes) {}

    /**
     * A peer.
     *
     * @param connected whether it can be reached
     * @param path where it is or was; null if that is a route through a relay
     * @param relay who carries what is sent to it, or null if it is reached directly
     * @param usedUpRelay who has stopped carrying for it because a member's bytes are used up; null if that is not why it is silent
     * @param silentNanos since when nothing came from it
     * @param roundTripNanos to it and back
     * @param queuedBytes what waits for it
     * @param tcp whether the path is a TCP connection
     */
    public record Peer(
            PeerId peer,
            boolean connected,
            @Nullable InetSocketAddress path,
            @Nullable PeerId relay,
            @Nullable PeerId usedUpRelay,
            long silentNanos,
            long roundTripNanos,
            int queuedBytes,
            boolean tcp) {}

    public MeshStatus {
        peers = List.copyOf(peers);
        announced = List.copyOf(announced);
        relays = List.copyOf(relays);
    }
}
