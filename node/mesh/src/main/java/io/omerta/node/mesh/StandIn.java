package io.omerta.node.mesh;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Addresses that stand for ways which are no address on the network, so that sessions, challenges and everything else need
 * not tell them from one: a route through a relay, a peer as seen from another socket of this node, or a TCP connection. They lie in
 * 100::/64, where nothing else can be (RFC 6666). The port is 1 for a route, and otherwise the number of the socket or connection.
 */
final class StandIn {
    private static final long PREFIX = 0x0100L << 48;
    private static final int ROUTE = 1;

    /** Above the numbers of all UDP sockets. */
    static final int FIRST_TCP = 1024;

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

    /** A TCP connection. It carries the subnet of the other end, so that limits by subnet hold for TCP too. */
    static InetSocketAddress ofTcp(int number, InetSocketAddress peer) {
        ByteBuffer subnet = Addresses.prefix(peer);
        return address(
                ByteBuffer.allocate(2 * Long.BYTES)
                        .putLong(PREFIX)
                        .put((byte) subnet.remaining())
                        .put(subnet),
                number);
    }

    static boolean isTcp(@Nullable InetSocketAddress address) {
        return address != null && address.getPort() >= FIRST_TCP && is(address);
    }

    static ByteBuffer tcpSubnet(InetSocketAddress standIn) {
        byte[] ip = standIn.getAddress().getAddress();
        return ByteBuffer.wrap(ip, Long.BYTES + 1, ip[Long.BYTES]).slice();
    }

    /** The number of the socket, or 0 if an address is not as seen from one. */
    static int socket(@Nullable InetSocketAddress address) {
        return address == null || address.getPort() == ROUTE || isTcp(address) || !is(address) ? 0 : address.getPort();
    }

    /** The address behind a socket's stand-in; any other address is returned as it is. */
    static InetSocketAddress real(InetSocketAddress address) {
        if (socket(address) == 0) {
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
