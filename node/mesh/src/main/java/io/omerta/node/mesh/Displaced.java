package io.omerta.node.mesh;

import io.omerta.node.transfer.SequenceWindow;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Which messages came from the peers that had to make room. One that is back within a minute repeats those for which it has no
 * receipt, and they must not be given out again.
 */
final class Displaced {
    /** Each takes a kibibyte. */
    private static final int PEERS_MAX = 4096;

    private record Received(long incarnation, SequenceWindow messages) {}

    private final Map<PeerId, Received> byPeer = new LinkedHashMap<>();

    /** A connection is forgotten. */
    void add(Connection connection) {
        SequenceWindow messages = connection.inbox.givenOut();
        if (messages.highest() < 0) {
            return;
        }
        byPeer.put(connection.peer, new Received(connection.incarnation(), messages));
        if (byPeer.size() > PEERS_MAX) {
            byPeer.remove(byPeer.keySet().iterator().next());
        }
    }

    /** A connection has a session, in which nothing was read yet: tells it what the same life of its peer has sent before. */
    void remind(Connection connection) {
        Received before = byPeer.remove(connection.peer);
        if (before != null && before.incarnation == connection.incarnation()) {
            connection.inbox.goOnFrom(before.messages);
        }
    }
}
