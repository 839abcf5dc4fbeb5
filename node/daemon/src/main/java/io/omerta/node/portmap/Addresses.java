package io.omerta.node.portmap;

import java.net.Inet4Address;
import java.net.InetAddress;

/** What a router's external address is good for. */
final class Addresses {
    private Addresses() {}

    static boolean isUnicast(InetAddress address) {
        int first = Byte.toUnsignedInt(address.getAddress()[0]);
        return address instanceof Inet4Address && first != 0 && first < 224 && !address.isLoopbackAddress();
    }

    /** Also 100.64.0.0/10 of carrier-grade NAT and 192.0.0.0/24 of DS-Lite. */
    static boolean isPrivate(InetAddress address) {
        byte[] bytes = address.getAddress();
        return address.isSiteLocalAddress()
                || address.isLinkLocalAddress()
                || (bytes[0] == 100 && (bytes[1] & 0xc0) == 64)
                || (bytes[0] == (byte) 192 && bytes[1] == 0 && bytes[2] == 0);
    }
}
