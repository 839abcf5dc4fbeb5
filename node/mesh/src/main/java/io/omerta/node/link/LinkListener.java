package io.omerta.node.link;

import io.omerta.protocol.wire.PeerId;
import java.net.InetSocketAddress;

/** Is told what a {@link Link} brings. Called from one thread at a time; must not block. */
public interface LinkListener {
    /**
     * A message arrived.
     *
     * @param from peer that has proved to hold this key
     * @param message belongs to the listener
     */
    void received(PeerId from, byte[] message);

    /** A peer's clock and this one's are hours apart, so that they cannot have anything to do with each other. */
    default void clocksDiffer(PeerId peer) {}

    /** This machine cannot send to addresses of IPv6. */
    default void lacksIpv6() {}

    /** The name of a host where a peer is to be asked cannot be looked up; that is tried again. */
    default void hostUnknown(String host) {}

    /**
     * A peer says that another node has this one's identity, too: there are two copies of its keys.
     *
     * @param beganMillis when that one began, since 1970
     */
    default void anotherSelf(PeerId by, long beganMillis, InetSocketAddress where) {}

    /** Two nodes run under the identity of a peer; both have been told. */
    default void twins(PeerId peer, InetSocketAddress earlier, InetSocketAddress later) {}

    /** A peer has become reachable, directly or through others. */
    void joined(PeerId peer);

    /** A peer has been silent for so long that it counts as gone; the link goes on trying to reach it. */
    void left(PeerId peer);
}
