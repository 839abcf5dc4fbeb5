package io.omerta.node.service;

import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.mesh.MeshSettings;
import io.omerta.node.relay.RelayLimits;
import io.omerta.node.udp.UdpSettings;
import io.omerta.protocol.peer.PeerLimits;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/** What the parts of a node are told of its configuration. */
final class NodeSettings {
    /** Of the heap that a node is started with, 384 MiB. */
    private static final long CHAINS_MEMORY_MAX = 80 << 20;

    private static final long GOSSIP_BYTES_MAX = 32 << 20;
    private static final int GOSSIP_ITEMS_MAX = 20_000;
    private static final long PROOF_BYTES_PER_DAY = 512 << 10;
    private static final long IDLE_BYTES_MAX = 4 << 20;

    /** Each record of a head is a block for ever, and only sessions of version 1 draw witnesses from them. */
    private static final long METERED_HEAD_MILLIS = 7 * 86_400_000L;

    private static final int METERED_HEADS_PER_HOUR = 8;

    private NodeSettings() {}

    /** @param isMetered whether the sessions that begin are of version 2 */
    static PeerLimits ofPeer(NodeConfig config, boolean isMetered) {
        PeerLimits usual = PeerLimits.DEFAULT;
        return new PeerLimits(
                usual.sessions().withIdleBytes(IDLE_BYTES_MAX),
                usual.gossip().keeping(GOSSIP_ITEMS_MAX, GOSSIP_BYTES_MAX, PROOF_BYTES_PER_DAY),
                config.get(ConfigKey.KEEPALIVE_MILLIS),
                config.get(ConfigKey.COMPARISON_MILLIS),
                config.get(ConfigKey.REQUEST_MILLIS),
                isMetered ? METERED_HEAD_MILLIS : usual.headMillis(),
                isMetered ? METERED_HEADS_PER_HOUR : usual.headsPerHour(),
                usual.peersMax(),
                MeshSettings.DEFAULT.connectionsMax(), // or those of neighbours would displace each other
                usual.chainBytesMax(),
                usual.fetchesMax(),
                true,
                CHAINS_MEMORY_MAX);
    }

    static UdpSettings ofMesh(NodeConfig config, NodeFolder folder) {
        return new UdpSettings(
                new InetSocketAddress(config.get(ConfigKey.LISTEN_ADDRESS), config.get(ConfigKey.LISTEN_PORT)),
                bootstrap(config, folder),
                folder.peers(),
                MeshSettings.DEFAULT
                        .advertising(config.get(ConfigKey.ADVERTISE))
                        .seeking(config.get(ConfigKey.NEIGHBOURS))
                        .relaying(ofRelay(config)));
    }

    /** Whom the node asks first: as it is configured, and as it was invited. */
    static List<BootstrapPeer> bootstrap(NodeConfig config, NodeFolder folder) {
        List<BootstrapPeer> bootstrap = new ArrayList<>(config.get(ConfigKey.BOOTSTRAP));
        bootstrap.addAll(folder.introduced());
        return bootstrap;
    }

    static RelayLimits ofRelay(NodeConfig config) {
        RelayLimits usual = RelayLimits.DEFAULT;
        return new RelayLimits(
                config.get(ConfigKey.RELAY),
                usual.peersMax(),
                usual.routesPerPeer(),
                config.get(ConfigKey.RELAY_RATE),
                config.get(ConfigKey.RELAY_QUOTA),
                usual.reservation());
    }
}
