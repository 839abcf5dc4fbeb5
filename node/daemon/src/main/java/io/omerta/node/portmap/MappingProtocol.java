package io.omerta.node.portmap;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;

/** One way to ask one gateway to forward to one local port. */
interface MappingProtocol {
    /** The lease that is asked for, and so the time that a mapping outlives a node that was killed. */
    int LEASE_SECONDS = 3_600;

    enum Transport {
        UDP,
        TCP
    }

    /** An external address and port, granted for some time. */
    record Lease(InetAddress address, int port, long seconds) {}

    String name();

    /** Creates or renews a mapping. The router may grant another port than the suggested one. */
    Lease map(Transport transport, int suggestedPort) throws MappingException;

    void release(Transport transport, Lease lease) throws MappingException;

    /** Reads an address of 4 or 16 bytes. */
    static InetAddress address(ByteBuffer from, int at, int length) {
        byte[] bytes = new byte[length];
        from.get(at, bytes);
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
