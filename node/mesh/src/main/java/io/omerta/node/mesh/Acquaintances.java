package io.omerta.node.mesh;

import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The peers that a node has met, in this life or an earlier one. Where they were is worth a try however old it is: who has
 * invited the node may have gone, and then nobody else tells it.
 */
final class Acquaintances {
    /** While the node is alone, it asks the ones of earlier lives without end; this long beyond. */
    private static final long ASKING_MILLIS = 3_600_000;

    private static final long ROUND = 60_000_000_000L;

    private final MeshContext context;
    private final Connections connections;
    private final PeerBook book;
    private List<Announcement> earlier = List.of();
    private long roundAt;

    Acquaintances(MeshContext context, Connections connections, PeerBook book) {
        this.context = context;
        this.connections = connections;
        this.book = book;
    }

    /** The ones to store: those who need no relay first, and of those the ones that were heard last. */
    List<Announcement> best() {
        List<Connection> met = new ArrayList<>(connections.all().values());
        met.removeIf(connection -> !connection.isMet() || connection.isUp());
        met.sort(Comparator.comparingLong(Connection::receivedAt).reversed());
        met.addAll(0, Crowding.mixed(connections.reached(), context));
        Map<PeerId, Announcement> best = new LinkedHashMap<>();
        met.forEach(connection -> best.computeIfAbsent(connection.peer, book::latest));
        earlier.forEach(announcement -> best.putIfAbsent(announcement.peer(), announcement));
        return best.values().stream()
                .sorted(Comparator.comparing(
                        announcement -> !announcement.relays().isEmpty()))
                .limit(PeerBook.SAMPLE)
                .toList();
    }

    /** Whether what was stored serves as well as {@link #best}: renewals change no address, and among many peers any will do. */
    boolean isAsGood(List<Announcement> stored) {
        Set<PeerId> peers = new HashSet<>();
        for (Announcement announcement : stored) {
            Announcement latest = book.latest(announcement.peer());
            if (latest != null && !latest.renews(announcement)) {
                return false;
            }
            peers.add(announcement.peer());
        }
        long reached = connections.reached().stream()
                .filter(connection -> peers.contains(connection.peer))
                .count();
        return (peers.size() == PeerBook.SAMPLE && 2 * reached >= PeerBook.SAMPLE)
                || best().stream().allMatch(announcement -> peers.contains(announcement.peer()));
    }

    /** Takes what {@link #best} gave in an earlier life, and begins to look for them. */
    void recall(List<Announcement> stored) {
        earlier = stored.stream()
                .filter(announcement ->
                        !announcement.peer().equals(context.identity.peerId()) && announcement.isTrue(context.verifier))
                .toList();
        ask();
    }

    void tick(long now) {
        if (now >= roundAt) {
            roundAt = now + ROUND;
            if (connections.reached().isEmpty()) {
                ask();
            }
        }
    }

    private void ask() {
        long untilMillis = context.surroundings.epochMillis() + ASKING_MILLIS;
        for (Announcement announcement : earlier) {
            Announcement later = book.latest(announcement.peer());
            connections.lookFor(later == null ? announcement : later, untilMillis);
        }
    }
}
