package io.omerta.node.mesh;

import io.omerta.protocol.wire.PeerId;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The peers that are connected or looked for, of which there is a bounded number. */
final class Connections {
    private final MeshContext context;
    private final Agenda agenda;
    private final Function<PeerId, Connection> begin;
    private final Function<PeerId, @Nullable Announcement> announcement;
    private final Map<PeerId, Connection> byPeer = new LinkedHashMap<>();
    private final Map<InetSocketAddress, Connection> byPath = new HashMap<>();
    private long firstMessage;

    /**
     * @param begin begins to look for a peer
     * @param announcement what a peer has said of where it is
     */
    Connections(
            MeshContext context,
            Agenda agenda,
            Function<PeerId, Connection> begin,
            Function<PeerId, @Nullable Announcement> announcement) {
        this.context = context;
        this.agenda = agenda;
        this.begin = begin;
        this.announcement = announcement;
    }

    /** All there are, at any time. */
    Map<PeerId, Connection> all() {
        return Collections.unmodifiableMap(byPeer);
    }

    /** A copy, for those who may change what there is meanwhile. */
    List<Connection> snapshot() {
        return List.copyOf(byPeer.values());
    }

    @Nullable
    Connection get(PeerId peer) {
        return byPeer.get(peer);
    }

    /**
     * The number with which the messages of a new connection begin. Its peer may be one that had to make room: that still knows
     * the numbers of before, and would take new messages with them for repetitions.
     */
    long firstMessage() {
        return firstMessage;
    }

    /** Whose path an address is. */
    @Nullable
    Connection at(InetSocketAddress address) {
        return byPath.get(address);
    }

    /** A connection uses another path. */
    void moved(Connection connection, @Nullable InetSocketAddress before, InetSocketAddress after) {
        if (before != null) {
            byPath.remove(before, connection);
        }
        byPath.put(after, connection);
    }

    /** The connection to a peer, a new one if there is none, or null if there is no room. */
    private @Nullable Connection getOrBegin(PeerId peer) {
        Connection known = byPeer.get(peer);
        if (known != null) {
            return known;
        }
        if (byPeer.size() >= context.settings.connectionsMax()) {
            Connection silent = byPeer.values().stream()
                    .filter(connection -> !connection.isUp())
                    .min(Comparator.comparingLong(Connection::receivedAt))
                    .orElse(null);
            if (silent == null) {
                return null;
            }
            firstMessage = Math.max(firstMessage, silent.nextMessage());
            silent.close(false);
            byPeer.remove(silent.peer);
            byPath.values().remove(silent);
        }
        Connection connection = begin.apply(peer);
        byPeer.put(peer, connection);
        return connection;
    }

    /** The connection to a peer, a new one if it is known where the peer may be, or null. */
    @Nullable
    Connection find(PeerId peer) {
        Connection known = byPeer.get(peer);
        Announcement announced = announcement.apply(peer);
        if (known != null || announced == null) {
            return known;
        }
        Connection connection = getOrBegin(peer);
        if (connection != null) {
            connection.announced(announced);
            wake(connection);
        }
        return connection;
    }

    /** Gives a session that its peer has proved to hold to the connection with that peer. */
    void adopt(Session session, InetSocketAddress from) {
        Connection connection = getOrBegin(session.peer);
        if (connection == null) {
            context.release(session.localIndex);
            context.drop(Drop.NO_ROOM);
            return;
        }
        connection.adopt(session, from, agenda.now());
        wake(connection);
    }

    /** Lets the mesh wake when a connection has something to do. */
    void wake(Connection connection) {
        agenda.wakeBy(connection.wakeAt(agenda.now()));
    }

    /** Ends all. */
    void close() {
        byPeer.values().forEach(connection -> connection.close(true));
        byPeer.clear();
    }
}
