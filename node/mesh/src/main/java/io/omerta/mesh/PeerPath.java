package io.omerta.mesh;

import io.omerta.node.mesh.MeshStatus;
import io.omerta.protocol.wire.PeerId;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * How a connected peer is reached.
 *
 * @param address the peer's address, if the path is direct
 * @param relay the member that forwards the traffic, if the path is relayed
 * @param roundTrip smoothed over recent messages
 */
@API(status = API.Status.STABLE)
public record PeerPath(Kind kind, Optional<InetSocketAddress> address, Optional<PeerId> relay, Duration roundTrip) {
    /** In the order of preference. */
    @API(status = API.Status.STABLE)
    public enum Kind {
        UDP,
        TCP,
        RELAYED
    }

    static PeerPath of(MeshStatus.Peer peer) {
        Kind kind = peer.tcp() ? Kind.TCP : peer.path() == null ? Kind.RELAYED : Kind.UDP;
        return new PeerPath(
                kind,
                Optional.ofNullable(peer.path()),
                Optional.ofNullable(peer.relay()),
                Duration.ofNanos(peer.roundTripNanos()));
    }
}
