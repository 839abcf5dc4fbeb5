package io.omerta.node.udp;

import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.mesh.MeshSettings;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a node listens and whom it asks first.
 *
 * @param bind address and port; the address that stands for all of them is IPv4 and IPv6, port 0 is any free one
 * @param bootstrap members to begin with
 * @param peersFile where to remember other members, so that the next start does not depend on those; null to forget them
 * @param tcp whether to accept TCP connections at the same port number
 */
public record UdpSettings(
        InetSocketAddress bind,
        List<BootstrapPeer> bootstrap,
        @Nullable Path peersFile,
        MeshSettings mesh,
        boolean tcp) {
    public UdpSettings {
        bootstrap = List.copyOf(bootstrap);
    }

    /** Accepts TCP too. */
    public UdpSettings(
            InetSocketAddress bind, List<BootstrapPeer> bootstrap, @Nullable Path peersFile, MeshSettings mesh) {
        this(bind, bootstrap, peersFile, mesh, true);
    }

    /** Listens on all addresses. */
    public static UdpSettings onPort(int port, List<BootstrapPeer> bootstrap) {
        return new UdpSettings(new InetSocketAddress(port), bootstrap, null, MeshSettings.DEFAULT);
    }
}
