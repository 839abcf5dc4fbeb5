package io.omerta.node.rent.consumer;

import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.mesh.MeshStatus;
import io.omerta.node.udp.UdpMesh;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Why a peer cannot be reached, as far as the mesh knows it, in words. */
public final class Obstacles {
    private Obstacles() {}

    /** An empty text if nothing is known. Not to be called on the mesh's thread. */
    public static String of(UdpMesh mesh, PeerId peer) {
        return mesh
                .status()
                .thenApply(MeshStatus::peers)
                .orTimeout(1, TimeUnit.SECONDS)
                .exceptionally(busy -> List.of())
                .join()
                .stream()
                .filter(each -> each.peer().equals(peer))
                .map(MeshStatus.Peer::usedUpRelay)
                .filter(Objects::nonNull)
                .findFirst()
                .map(relay -> "the relay " + ShortPeerId.of(relay)
                        + " has reached its hourly limit for this member (its operator can raise relay.per_hour)")
                .orElse("");
    }
}
