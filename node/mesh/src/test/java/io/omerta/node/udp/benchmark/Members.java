package io.omerta.node.udp.benchmark;

import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.identity.Identity;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.link.LinkListener;
import io.omerta.node.mesh.MeshSettings;
import io.omerta.node.noise.StaticKey;
import io.omerta.node.udp.UdpMesh;
import io.omerta.node.udp.UdpSettings;
import io.omerta.protocol.crypto.KeyPair;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;

/** Members of one network, on the loopback interface. */
final class Members {
    static final NetworkKey NETWORK = new NetworkKey(new byte[32]);

    private static final PeerId FIRST = identity(1).peerId();

    private Members() {}

    /** The first of a {@link #pair}. */
    static PeerId first() {
        return FIRST;
    }

    static Identity identity(int number) {
        byte[] secret = ByteBuffer.allocate(32).putInt(number).array();
        return new Identity(KeyPair.ofPrivateKey(secret), StaticKey.ofPrivateKey(secret));
    }

    static UdpMesh open(int number, List<BootstrapPeer> bootstrap) throws IOException {
        InetSocketAddress loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        UdpSettings settings = new UdpSettings(loopback, bootstrap, null, MeshSettings.DEFAULT);
        return UdpMesh.open(identity(number), NETWORK, settings, new Silent());
    }

    /** Two members that are connected, and know how long datagrams between them may be. */
    static UdpMesh[] pair() throws Exception {
        UdpMesh first = open(1, List.of());
        UdpMesh second = open(2, List.of(new BootstrapPeer("", "127.0.0.1", first.port())));
        while (second.status().get().peers().stream().noneMatch(peer -> peer.connected())) {
            Thread.sleep(10);
        }
        Thread.sleep(500);
        return new UdpMesh[] {first, second};
    }

    private static final class Silent implements LinkListener {
        @Override
        public void received(PeerId from, byte[] message) {}

        @Override
        public void joined(PeerId peer) {}

        @Override
        public void left(PeerId peer) {}
    }
}
