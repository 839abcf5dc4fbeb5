package io.omerta.node.mesh;

import io.omerta.protocol.wire.PeerId;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The peers that are connected or looked for, of which there is a bounded number. */
final class Connections {
    private static final long INCOMING_BYTES_MAX = 48 << 20;
    private static final long OUTGOING_BYTES_MAX = 80 << 20;

    private final Backlog incoming = new Backlog(INCOMING_BYTES_MAX);
    private final Backlog outgoing = new Backlog(OUTGOING_BYTES_MAX);
    private final Displaced displaced = new Displaced();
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

    /**
     * The connection to a peer, a new one if there is none, or null if there is no room.
     *
     * @param from where the peer is, or null if this node looks for it
     */
    private @Nullable Connection getOrBegin(PeerId peer, @Nullable InetSocketAddress from) {
        Connection known = byPeer.get(peer);
        if (known != null) {
            return known;
        }
        if (byPeer.size() >= context.settings.connectionsMax()) {
            Connection other = Crowding.givingWay(byPeer.values(), from);
            if (other == null) {
                return null;
            }
            forget(other);
        }
        Connection connection = begin.apply(peer);
        byPeer.put(peer, connection);
        return connection;
    }

    private void forget(Connection connection) {
        firstMessage = Math.max(firstMessage, connection.nextMessage());
        displaced.add(connection);
        connection.giveWay();
        incoming.forget(connection.inbox);
        outgoing.forget(connection.outbox);
        byPeer.remove(connection.peer);
        byPath.values().remove(connection);
    }

    /** The connection to a peer, a new one if it is known where the peer may be, or null. */
    @Nullable
    Connection find(PeerId peer) {
        Connection known = byPeer.get(peer);
        Announcement announced = announcement.apply(peer);
        if (known != null || announced == null) {
            return known;
        }
        Connection connection = getOrBegin(peer, null);
        if (connection != null) {
            connection.announced(announced);
            wake(connection);
        }
        return connection;
    }

    /** Gives a session that its peer has proved to hold to the connection with that peer. */
    void adopt(Session session, InetSocketAddress from) {
        Connection connection = getOrBegin(session.peer, from);
        if (connection == null) {
            context.release(session.localIndex);
            context.drop(Drop.NO_ROOM);
            return;
        }
        connection.adopt(session, from, agenda.now());
        displaced.remind(connection);
        wake(connection);
    }

    /** Something was done to a connection: keeps its messages within bounds, and lets the mesh wake when it has to. */
    void wake(Connection connection) {
        int emptied = incoming.look(connection.inbox, agenda.now()) + outgoing.look(connection.outbox, agenda.now());
        for (int i = 0; i < emptied; i++) {
            context.drop(Drop.NO_ROOM);
        }
        agenda.wakeBy(connection.wakeAt(agenda.now()));
    }

    /** Ends all. */
    void close() {
        byPeer.values().forEach(connection -> connection.close(true));
        byPeer.clear();
    }
}
