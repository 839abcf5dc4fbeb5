package io.omerta.node.mesh;

import io.omerta.protocol.wire.PeerId;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** What a {@link MeshCore} wants done. It must not be called from within these methods. */
public interface MeshEffects {
    /** Send a datagram: the first {@code length} bytes of the array, which is used again afterwards. */
    void send(InetSocketAddress to, byte[] datagram, int length);

    /**
     * Send a datagram from another port than usual, opening it if it is not. What arrives there goes to {@link
     * MeshCore#receive(long, int, InetSocketAddress, byte[], int)}.
     *
     * @param socket number of the port, from 2 on
     */
    void sendFrom(int socket, InetSocketAddress to, byte[] datagram, int length);

    /**
     * Send a datagram on the TCP connection with an address, or drop it if that is full. What arrives there goes to {@link
     * MeshCore#receiveTcp}, and the connection's end to {@link MeshCore#tcpClosed}. A host without TCP does nothing.
     *
     * @param connect whether to open the connection if there is none
     */
    default void sendTcp(InetSocketAddress to, boolean connect, byte[] datagram, int length) {}

    /** Close such a port, after what was sent from it. */
    void closeSocket(int socket);

    /** A message arrived; the array is the receiver's. */
    void received(PeerId from, byte[] message);

    /**
     * A message of a tunnel arrived, with an octet before it that is the mesh's; the array is the receiver's.
     *
     * @param roundTripNanos of the path to the peer, as far as is known
     */
    default void tunnelled(PeerId from, byte[] message, long roundTripNanos) {}

    /**
     * A peer asks for something.
     *
     * @param request to be given with the answer
     */
    void requested(PeerId from, long request, byte[] content);

    /**
     * A request of this node is settled.
     *
     * @param content the answer; null if there was none in time
     */
    void responded(long request, byte @Nullable [] content);

    /** A member's clock and this node's are hours apart, so that one of them takes the other for nobody. */
    void clocksDiffer(PeerId peer);

    /**
     * A peer says that another node has this one's identity, too.
     *
     * @param beganMillis when that one began, since 1970
     */
    default void anotherSelf(PeerId by, long beganMillis, InetSocketAddress where) {}

    /** Two nodes run under the identity of a peer; both have been told. */
    default void twins(PeerId peer, InetSocketAddress earlier, InetSocketAddress later) {}

    /** A peer can be reached. */
    void joined(PeerId peer);

    /** A peer has said good-bye, or has been silent for too long; it is still being looked for. */
    void left(PeerId peer);
}
