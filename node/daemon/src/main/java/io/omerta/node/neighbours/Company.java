package io.omerta.node.neighbours;

import io.omerta.node.host.Recurring;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.udp.UdpMesh;
import io.omerta.protocol.wire.PeerId;
import java.time.Duration;
import java.util.List;

/**
 * Makes neighbours of the witnesses, whose testimony makes payments firm. Among the neighbours that
 * the mesh draws in a large network there may be none.
 */
public final class Company {
    private static final Duration FIRST = Duration.ofSeconds(3);
    private static final Duration PERIOD = Duration.ofSeconds(30);

    private Company() {}

    public static Recurring keep(LivePeer peer, UdpMesh mesh, Neighbours neighbours) {
        return new Recurring("company", FIRST, PERIOD, () -> {
            var unused = peer.look(known -> {
                List<PeerId> needed = known.ledger().neededPeers();
                needed.stream().filter(other -> !neighbours.areConnected(other)).forEach(other -> call(mesh, other));
                return needed;
            });
        });
    }

    /** Whoever is asked something is looked for, and stays a neighbour. */
    public static void call(UdpMesh mesh, PeerId peer) {
        var unused = mesh.request(peer, new byte[0], PERIOD);
    }
}
