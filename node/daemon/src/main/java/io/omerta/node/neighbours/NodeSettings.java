package io.omerta.node.neighbours;

import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.mesh.MeshSettings;
import io.omerta.node.relay.RelayLimits;
import io.omerta.node.udp.UdpSettings;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/** What the parts of a node are told of its configuration. */
public final class NodeSettings {
    private NodeSettings() {}

    public static UdpSettings ofMesh(NodeConfig config, NodeFolder folder) {
        return new UdpSettings(
                new InetSocketAddress(config.get(ConfigKey.LISTEN_ADDRESS), config.get(ConfigKey.LISTEN_PORT)),
                bootstrap(config, folder),
                folder.peers(),
                MeshSettings.DEFAULT
                        .advertising(config.get(ConfigKey.ADVERTISE))
                        .seeking(config.get(ConfigKey.NEIGHBOURS))
                        .relaying(ofRelay(config)),
                config.get(ConfigKey.LISTEN_TCP) && !httpHasMeshPort(config));
    }

    /** The status page keeps its TCP port if that has the mesh's number. */
    static boolean httpHasMeshPort(NodeConfig config) {
        int port = config.get(ConfigKey.LISTEN_PORT);
        return port != 0
                && config.get(ConfigKey.HTTP)
                        .filter(http -> http.getPort() == port)
                        .isPresent();
    }

    /** Whom the node asks first: as it is configured, and as it was invited. */
    public static List<BootstrapPeer> bootstrap(NodeConfig config, NodeFolder folder) {
        List<BootstrapPeer> bootstrap = new ArrayList<>(config.get(ConfigKey.BOOTSTRAP));
        bootstrap.addAll(folder.introduced());
        return bootstrap;
    }

    public static RelayLimits ofRelay(NodeConfig config) {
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
