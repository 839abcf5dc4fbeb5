package io.omerta.node.mesh;

import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** What a connection tells the mesh. */
interface MessageHandler {
    /** A message arrived; its first octet is its {@link MessageKind}. */
    void received(Connection from, byte[] message);

    void joined(Connection connection);

    void left(Connection connection);

    /** A peer is to be told of others without joining: it has begun another life before it was missed, or there is no room for it. */
    void needsOthers(Connection connection);

    /** A connection uses another path. */
    void moved(Connection connection, @Nullable InetSocketAddress before, InetSocketAddress after);

    /**
     * A peer says from which address this node's datagrams come.
     *
     * @param from where the peer is
     */
    void observed(Connection by, InetSocketAddress from, InetSocketAddress address);
}
