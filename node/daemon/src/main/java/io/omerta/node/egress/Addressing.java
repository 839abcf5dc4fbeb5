package io.omerta.node.egress;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;

/** IPv4 addresses as numbers and otherwise. */
public final class Addressing {
    private Addressing() {}

    static int number(byte[] octets) {
        return ByteBuffer.wrap(octets).getInt();
    }

    static InetAddress address(int number) {
        try {
            return InetAddress.getByAddress(
                    ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
        } catch (UnknownHostException e) {
            throw new IllegalStateException("four octets are an address", e);
        }
    }

    /** Whether an address of either version can be reached from everywhere. */
    public static boolean isPublic(InetAddress address) {
        byte[] octets = address.getAddress();
        return octets.length == Integer.BYTES ? Network.isPublic(number(octets)) : (octets[0] & 0xE0) == 0x20;
    }

    /** An address as people write it. */
    public static String text(int number) {
        return (number >>> 24) + "." + (number >>> 16 & 255) + "." + (number >>> 8 & 255) + "." + (number & 255);
    }
}
