package io.omerta.node.mesh;

import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps up the number of neighbours. Only those who can be reached count, and those who are being tried; these give way to
 * others slowly, since each try sends datagrams to wherever a name has said.
 */
final class NeighbourSearch {
    private static final long SECOND = 1_000_000_000L;
    private static final long ROUND = 10 * SECOND;

    /** Enough to get through two routers by a relay. */
    private static final long TRY = 30 * SECOND;

    /** Of two that learn of each other at once, the one with the higher key waits so long: one handshake is enough. */
    private static final long COURTESY = SECOND;

    private final MeshContext context;
    private final Connections connections;
    private final PeerBook book;

    /** Those who have not answered yet, and since when; the longest first. */
    private final Map<PeerId, Long> tried = new LinkedHashMap<>();

    private long roundAt;

    NeighbourSearch(MeshContext context, Connections connections, PeerBook book) {
        this.context = context;
        this.connections = connections;
        this.book = book;
    }

    /** Tries the first of some peers that are new, as far as there is room. */
    void heardOf(List<Announcement> news, long now) {
        int room = room();
        for (int i = 0; i < news.size() && room > 0; i++) {
            PeerId peer = news.get(i).peer();
            Connection connection = connections.get(peer) == null ? begin(peer, now) : null;
            if (connection != null) {
                room--;
                if (context.identity.peerId().compareTo(peer) > 0) {
                    connection.lookLater(now + COURTESY);
                }
            }
        }
    }

    private @Nullable Connection begin(PeerId peer, long now) {
        Connection connection = connections.find(peer);
        if (connection != null) {
            tried.put(peer, now);
        }
        return connection;
    }

    private int room() {
        tried.keySet().removeIf(peer -> {
            Connection connection = connections.get(peer);
            return connection == null || connection.isMet() || book.get(peer) == null;
        });
        return lacking() - tried.size();
    }

    private int lacking() {
        return Math.min(context.settings.neighbours(), context.settings.connectionsMax())
                - connections.reached().size();
    }

    void tick(long now) {
        if (now < roundAt) {
            return;
        }
        roundAt = now + ROUND;
        int room = room();
        if (lacking() > 0) {
            tryOthers(room, now);
        }
        tried.keySet().forEach(connections::find); // they are still wanted
    }

    private void tryOthers(int room, long now) {
        List<Announcement> others = book.drawn(Math.max(1, room), peer -> connections.get(peer) == null);
        if (room > 0 || (!others.isEmpty() && giveUpOne(now))) {
            others.forEach(other -> begin(other.peer(), now));
        }
    }

    private boolean giveUpOne(long now) {
        Map.Entry<PeerId, Long> longest = tried.entrySet().iterator().next();
        if (now - longest.getValue() < TRY) {
            return false;
        }
        connections.giveUp(longest.getKey());
        tried.remove(longest.getKey());
        return true;
    }

    long wakeAt() {
        return roundAt;
    }
}
