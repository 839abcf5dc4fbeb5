package io.omerta.node.mesh;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Addresses that stand for ways which are no address on the network, so that sessions, challenges and everything else need
 * not tell them from one: a route through a relay, or a peer as seen from another socket of this node. They lie in 100::/64,
 * where nothing else can be (RFC 6666); the port is 1 for a route, and the socket's number otherwise.
 */
final class StandIn {
    private static final long PREFIX = 0x0100L << 48;
    private static final int ROUTE = 1;

    private StandIn() {}

    static boolean is(InetSocketAddress address) {
        return !(address.getAddress() instanceof Inet4Address)
                && ByteBuffer.wrap(address.getAddress().getAddress()).getLong() == PREFIX;
    }

    static InetSocketAddress ofRoute(long route) {
        return address(ByteBuffer.allocate(2 * Long.BYTES).putLong(PREFIX).putLong(route), ROUTE);
    }

    static boolean isRoute(@Nullable InetSocketAddress address) {
        return address != null && address.getPort() == ROUTE && is(address);
    }

    static long route(InetSocketAddress standIn) {
        return ByteBuffer.wrap(standIn.getAddress().getAddress()).getLong(Long.BYTES);
    }

    /** A peer at an IPv4 address, as seen from a socket with a number greater than 1. */
    static InetSocketAddress ofSocket(int socket, InetSocketAddress peer) {
        ByteBuffer ip = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(PREFIX)
                .putShort((short) 0)
                .putShort((short) peer.getPort())
                .put(peer.getAddress().getAddress());
        return address(ip, socket);
    }

    /** The number of the socket, or 0 if an address is not as seen from one. */
    static int socket(@Nullable InetSocketAddress address) {
        return address == null || address.getPort() == ROUTE || !is(address) ? 0 : address.getPort();
    }

    /** Where a peer really is; not for routes. */
    static InetSocketAddress real(InetSocketAddress address) {
        if (!is(address)) {
            return address;
        }
        ByteBuffer ip = ByteBuffer.wrap(address.getAddress().getAddress()).position(Long.BYTES + Short.BYTES);
        int port = Short.toUnsignedInt(ip.getShort());
        return address(ip.slice(), port);
    }

    private static InetSocketAddress address(ByteBuffer ip, int port) {
        byte[] bytes = new byte[ip.capacity()];
        ip.get(0, bytes);
        try {
            return new InetSocketAddress(InetAddress.getByAddress(bytes), port);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("an address of " + bytes.length + " bytes is one", e);
        }
    }
}
