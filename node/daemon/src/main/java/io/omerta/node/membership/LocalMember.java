package io.omerta.node.membership;

import io.omerta.node.config.NodeConfig;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.folder.PeerNames;
import io.omerta.node.identity.Identity;
import io.omerta.node.mesh.MeshStatus;
import io.omerta.node.neighbours.Company;
import io.omerta.node.neighbours.Connectivity;
import io.omerta.node.neighbours.NeighbourTerms;
import io.omerta.node.neighbours.Neighbours;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.peer.LiveLedger;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.udp.UdpMesh;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A running node as a member of its network. Parts get it while the node opens, so their constructors may ask only for what was opened
 * before them.
 */
public interface LocalMember {
    PeerId peerId();

    Identity identity();

    NodeFolder folder();

    NodeConfig config();

    /** What the owner calls the peers. */
    PeerNames names();

    LivePeer peer();

    /** Looks at the peer between two inputs. */
    <T> T look(Function<Peer, T> question);

    /** @throws NodeRefusedException if the peer has no room for it */
    default void command(Input.Command input) {
        if (!peer().command(input)) {
            throw new NodeRefusedException("the node is too busy to take a command; try again in a moment");
        }
    }

    LiveLedger ledger();

    /** Whether the node was imported and lacks its network's base. It has no ledger until then. */
    boolean awaitsBase();

    /** For whom the node waits, with the next step; empty unless it {@link #awaitsBase}. */
    Optional<String> baseWarning();

    /** @throws NodeRefusedException starting with the outcome, if the node lacks its base */
    default void requireLedger(String outcome) {
        baseWarning().ifPresent(warning -> {
            throw new NodeRefusedException(outcome + ", because " + warning);
        });
    }

    UdpMesh mesh();

    /** How the mesh is now. */
    MeshStatus meshStatus();

    /** All of whom the node has heard, neighbours or not. */
    List<PeerId> members();

    Connectivity connectivity();

    Neighbours neighbours();

    default List<PeerId> connected() {
        return neighbours().connected();
    }

    default boolean isConnected(PeerId other) {
        return neighbours().areConnected(other);
    }

    /** Looks for a peer, and keeps it as a neighbour. */
    default void call(PeerId other) {
        Company.call(mesh(), other);
    }

    NeighbourTerms neighbourTerms();

    /** What to tell the owner if most peers have another time. The node then signs no payment or lock. */
    Optional<String> wrongClock();

    NetworkAccess access();

    default Admissions admissions() {
        return new Admissions(this);
    }

    StewardPolicy policy();
}
