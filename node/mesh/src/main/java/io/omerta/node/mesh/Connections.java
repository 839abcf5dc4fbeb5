package io.omerta.node.mesh;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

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

    /** For how long a peer that was never met is looked for after it was wanted: its messages are given up by then. */
    private static final long WANTED = 120_000_000_000L;

    /** Peers of which nothing is known that begin to be looked for, in a second. */
    private static final int UNKNOWN_PER_SECOND = 64;

    private final Backlog incoming = new Backlog(INCOMING_BYTES_MAX);
    private final Backlog outgoing = new Backlog(OUTGOING_BYTES_MAX);
    private final Displaced displaced = new Displaced();
    private final MeshContext context;
    private final Agenda agenda;
    private final Function<PeerId, Connection> begin;
    private final Function<PeerId, @Nullable Announcement> announcement;
    private final Map<PeerId, Connection> byPeer = new LinkedHashMap<>();
    private final Map<InetSocketAddress, Connection> byPath = new HashMap<>();
    private final TokenBucket unknown;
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
        this.unknown = new TokenBucket(UNKNOWN_PER_SECOND, NANOSECONDS.toMillis(agenda.now()));
    }

    /** All there are, at any time. */
    Map<PeerId, Connection> all() {
        return Collections.unmodifiableMap(byPeer);
    }

    /** A copy, for those who may change what there is meanwhile. */
    List<Connection> snapshot() {
        return List.copyOf(byPeer.values());
    }

    /** Those that can be reached. */
    List<Connection> reached() {
        return byPeer.values().stream().filter(Connection::isUp).toList();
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
        Connection connection = byPeer.get(peer);
        Announcement announced = connection == null ? announcement.apply(peer) : null;
        if (announced != null) {
            connection = place(announced, announced.expiresAtMillis());
        }
        if (connection != null) {
            connection.want(agenda.now() + WANTED);
        }
        return connection;
    }

    /** The same, and a new one also if neighbours can be asked where the peer is; no neighbour gives way to that. */
    @Nullable
    Connection findOrAsk(PeerId peer) {
        Connection connection = find(peer);
        if (connection != null || !mayAskFor(peer)) {
            return connection;
        }
        getOrBegin(peer, null);
        return find(peer);
    }

    private boolean mayAskFor(PeerId peer) {
        int reached = reached().size();
        return reached > 0
                && reached < context.settings.connectionsMax()
                && !peer.equals(context.identity.peerId())
                && unknown.take(NANOSECONDS.toMillis(agenda.now()));
    }

    /** Looks for a peer where it has said that it is, until a time in milliseconds since 1970, whenever the statement ends. */
    void lookFor(Announcement announced, long untilMillis) {
        Connection connection = place(announced, untilMillis);
        if (connection != null) {
            connection.want(agenda.now() + (untilMillis - context.surroundings.epochMillis()) * 1_000_000);
        }
    }

    private @Nullable Connection place(Announcement announced, long untilMillis) {
        Connection connection = getOrBegin(announced.peer(), null);
        if (connection != null) {
            connection.announced(announced, untilMillis);
            wake(connection);
        }
        return connection;
    }

    /** Looks no longer for a peer that was never met, unless a message waits for it. */
    void giveUp(PeerId peer) {
        Connection connection = byPeer.get(peer);
        if (connection != null && !connection.isMet() && connection.outbox.queuedBytes() == 0) {
            forget(connection);
        }
    }

    /** Lets each connection do what is due, and gives when the next one has something to do. */
    long tick(long now) {
        long next = Long.MAX_VALUE;
        for (Connection connection : snapshot()) {
            if (connection.isFutile(now)) {
                forget(connection);
                continue;
            }
            if (connection.wakeAt(now) <= now) {
                connection.tick(now);
            }
            next = Math.min(next, connection.wakeAt(now));
        }
        return next;
    }

    /** Gives a session that its peer has proved to hold to the connection with that peer. */
    void adopt(Session session, InetSocketAddress from) {
        if (!context.rule.admits(session.peer, session.keyId) && !hasRoomToBar(session.peer)) {
            context.release(session.localIndex);
            context.drop(Drop.FOREIGN);
            return;
        }
        Connection connection = getOrBegin(session.peer, from);
        if (connection == null) {
            Connection visitor = begin.apply(session.peer);
            visitor.turnAway(session, from);
            firstMessage = Math.max(firstMessage, visitor.nextMessage());
            context.drop(Drop.NO_ROOM);
            return;
        }
        connection.adopt(session, from, agenda.now());
        displaced.remind(connection);
        wake(connection);
    }

    /** A refused handshake displaces nobody, nor ends a connection under a better key. */
    private boolean hasRoomToBar(PeerId peer) {
        Connection known = byPeer.get(peer);
        return known == null ? byPeer.size() < context.settings.connectionsMax() : !known.isUp();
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
