package io.omerta.node.mesh;

import io.omerta.protocol.crypto.RecentlyUsed;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Map;
import java.util.function.BiConsumer;

/** Passes on each IPv4 address at which a peer says that it sees this node, also those that {@link OwnAddresses} does not believe. */
final class Sightings {
    private static final int NETWORKS_MAX = 64;
    private static final int IPV4_PREFIX_BYTES = 3;

    private final Map<String, InetAddress> early = new RecentlyUsed<>(NETWORKS_MAX);
    private BiConsumer<String, InetAddress> listener = early::put;

    /** Only a peer on a direct path of IPv4 can see such an address. */
    void add(InetSocketAddress observer, InetSocketAddress seen) {
        ByteBuffer network = Addresses.prefix(observer);
        if (seen.getAddress() instanceof Inet4Address && network.remaining() == IPV4_PREFIX_BYTES) {
            byte[] prefix = new byte[IPV4_PREFIX_BYTES];
            network.get(prefix);
            listener.accept(HexFormat.of().formatHex(prefix), seen.getAddress());
        }
    }

    void tell(BiConsumer<String, InetAddress> newListener) {
        listener = newListener;
        early.forEach(newListener);
        early.clear();
    }
}
