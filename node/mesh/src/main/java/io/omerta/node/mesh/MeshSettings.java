package io.omerta.node.mesh;

import io.omerta.node.relay.RelayLimits;
import java.net.InetSocketAddress;
import java.util.List;

/**
 * Bounds of a mesh.
 *
 * @param advertised addresses at which others can reach this node, beside those that they see themselves
 * @param neighbours with how many peers to stay connected of its own accord
 * @param connectionsMax how many peers are known as connections, reachable or not
 * @param halfOpenMax how many handshakes of others may be unfinished
 * @param handshakesPerSecond how many handshakes of others are computed, some 0.7 ms each, and ten times that in a program that has just begun
 * @param handshakesPerSecondPerPrefix the same for one network of /24 (IPv4) or /56 (IPv6)
 * @param datagramBytesMax longest datagram that is accepted
 * @param relay what is carried for peers that cannot reach each other
 */
public record MeshSettings(
        List<InetSocketAddress> advertised,
        int neighbours,
        int connectionsMax,
        int halfOpenMax,
        int handshakesPerSecond,
        int handshakesPerSecondPerPrefix,
        int datagramBytesMax,
        RelayLimits relay) {
    /** 1,452 bytes are what Ethernet carries beside the headers of IPv6 and UDP. */
    public static final MeshSettings DEFAULT = new MeshSettings(List.of(), 64, 1024, 1024, 60, 30, 1452);

    public MeshSettings {
        advertised = List.copyOf(advertised);
        if (neighbours < 0
                || connectionsMax < 1
                || halfOpenMax < 1
                || handshakesPerSecond < 1
                || handshakesPerSecondPerPrefix < 1) {
            throw new IllegalArgumentException("a mesh needs room for at least one peer and one handshake a second");
        }
        if (datagramBytesMax < Datagram.BYTES_SAFE || datagramBytesMax > Datagram.BYTES_MAX) {
            throw new IllegalArgumentException("datagrams have from " + Datagram.BYTES_SAFE + " to "
                    + Datagram.BYTES_MAX + " bytes, but " + datagramBytesMax + " were given");
        }
    }

    /** With the usual limits for relaying. */
    public MeshSettings(
            List<InetSocketAddress> advertised,
            int neighbours,
            int connectionsMax,
            int halfOpenMax,
            int handshakesPerSecond,
            int handshakesPerSecondPerPrefix,
            int datagramBytesMax) {
        this(
                advertised,
                neighbours,
                connectionsMax,
                halfOpenMax,
                handshakesPerSecond,
                handshakesPerSecondPerPrefix,
                datagramBytesMax,
                RelayLimits.DEFAULT);
    }

    /** The same bounds with other ones for relaying. */
    public MeshSettings relaying(RelayLimits limits) {
        return new MeshSettings(
                advertised,
                neighbours,
                connectionsMax,
                halfOpenMax,
                handshakesPerSecond,
                handshakesPerSecondPerPrefix,
                datagramBytesMax,
                limits);
    }

    /** The same bounds with another number of neighbours. */
    public MeshSettings seeking(int neighbourCount) {
        return new MeshSettings(
                advertised,
                neighbourCount,
                connectionsMax,
                halfOpenMax,
                handshakesPerSecond,
                handshakesPerSecondPerPrefix,
                datagramBytesMax,
                relay);
    }

    /** The same bounds with other addresses. */
    public MeshSettings advertising(List<InetSocketAddress> addresses) {
        return new MeshSettings(
                addresses,
                neighbours,
                connectionsMax,
                halfOpenMax,
                handshakesPerSecond,
                handshakesPerSecondPerPrefix,
                datagramBytesMax,
                relay);
    }
}
