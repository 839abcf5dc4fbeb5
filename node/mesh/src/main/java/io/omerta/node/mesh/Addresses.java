package io.omerta.node.mesh;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Addresses as bytes: length of the IP address (4 or 16), the IP address, the port. */
public final class Addresses {
    private static final int IPV4_BYTES = 4;
    private static final int IPV6_BYTES = 16;
    private static final int IPV4_PREFIX_BYTES = 3;
    private static final int IPV6_PREFIX_BYTES = 7;

    private Addresses() {}

    static byte[] encode(InetSocketAddress address) {
        byte[] ip = address.getAddress().getAddress();
        return ByteBuffer.allocate(1 + ip.length + Short.BYTES)
                .put((byte) ip.length)
                .put(ip)
                .putShort((short) address.getPort())
                .array();
    }

    /** Reads an address from the beginning of what is left, or gives null if there is none that can be sent to. */
    static @Nullable InetSocketAddress decode(ByteBuffer from) {
        if (!from.hasRemaining()) {
            return null;
        }
        int length = from.get();
        if ((length != IPV4_BYTES && length != IPV6_BYTES) || from.remaining() < length + Short.BYTES) {
            return null;
        }
        byte[] ip = new byte[length];
        from.get(ip);
        int port = Short.toUnsignedInt(from.getShort());
        try {
            InetAddress address = InetAddress.getByAddress(ip);
            return port == 0 || address.isAnyLocalAddress() || address.isMulticastAddress()
                    ? null
                    : new InetSocketAddress(address, port);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("an address of " + length + " bytes is one", e);
        }
    }

    /** Whether an address can be one on the Internet: not of this machine, a private network or a provider's inner one. */
    public static boolean isGlobal(InetSocketAddress address) {
        InetAddress ip = address.getAddress();
        byte[] bytes = ip.getAddress();
        boolean inner = bytes.length == IPV4_BYTES
                ? bytes[0] == 100 && (bytes[1] & 0xc0) == 64 // 100.64.0.0/10, RFC 6598
                : (bytes[0] & 0xfe) == 0xfc || StandIn.is(address); // fc00::/7, RFC 4193
        return !inner && !ip.isLoopbackAddress() && !ip.isLinkLocalAddress() && !ip.isSiteLocalAddress();
    }

    /** The network that an address belongs to, as far as one party usually has all of it: /24, or /56 of IPv6. */
    public static ByteBuffer prefix(InetSocketAddress address) {
        if (StandIn.isTcp(address)) {
            return StandIn.tcpSubnet(address);
        }
        byte[] ip = address.getAddress().getAddress();
        return ByteBuffer.wrap(Arrays.copyOf(ip, ip.length == IPV4_BYTES ? IPV4_PREFIX_BYTES : IPV6_PREFIX_BYTES));
    }
}
