package io.omerta.node.portmap;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** A router as this computer reaches it. Every call is bounded in time and memory. Gateways are equal if both addresses are. */
interface Gateway {
    record Reply(int status, String body) {}

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Datagram(InetAddress sender, byte[] content) {}

    InetAddress address();

    /** This computer's address on the router's network. */
    InetAddress localAddress();

    /** Sends a datagram to the port of PCP and NAT-PMP, a few times if no answer comes. */
    Optional<ByteBuffer> exchange(byte[] request, Predicate<ByteBuffer> isAnswer);

    /** The router's answers to an SSDP search, and one of another device that claims to be the target. */
    List<Datagram> search(String target);

    /** A POST, or a GET if the body is empty. Redirects are not followed. */
    Reply http(URI uri, Map<String, String> headers, String body) throws IOException;
}
