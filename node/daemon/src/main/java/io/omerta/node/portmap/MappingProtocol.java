package io.omerta.node.portmap;

import io.omerta.node.portmap.Requests.Request;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;

/** One way to ask one gateway to forward to one local port. */
interface MappingProtocol {
    /** The lease that is asked for, and so the time that a mapping outlives a node that was killed. */
    int LEASE_SECONDS = 3_600;

    enum Transport {
        UDP,
        TCP
    }

    /**
     * An external address and port, granted for some time.
     *
     * @param denied whether the router, asked afterwards, says that it has no such mapping
     */
    record Lease(InetAddress address, int port, long seconds, boolean denied) {
        Lease(InetAddress address, int port, long seconds) {
            this(address, port, seconds, false);
        }
    }

    String name();

    /**
     * Creates or renews a mapping, and records in {@link Requests} what it asks for. The router may grant another port than the
     * suggested one. Once cancelled, it asks for no more.
     */
    Lease map(Transport transport, int suggestedPort, BooleanSupplier cancelled) throws MappingException;

    /** Returns only if the request has left nothing open. */
    void release(Request request) throws MappingException;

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
