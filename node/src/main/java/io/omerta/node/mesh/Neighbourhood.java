package io.omerta.node.mesh;

import io.omerta.protocol.wire.PeerId;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds peers: from given addresses, and by passing on signed announcements of where everybody is. */
final class Neighbourhood {
    private static final long SECOND = 1_000_000_000L;

    /** How often this node announces itself anew; an announcement holds six times as long. */
    private static final long RENEWAL = 600 * SECOND;

    /** After a change of address, observations settle before they are announced. */
    private static final long SETTLING = SECOND;

    private static final int FANOUT = 8;

    private final MeshContext context;
    private final Function<PeerId, @Nullable Connection> find;
    private final Map<PeerId, Connection> connections;
    private final PeerBook book;
    private final OwnAddresses addresses;
    private final List<Seed> seeds = new ArrayList<>();
    private List<InetSocketAddress> announced = List.of();
    private List<PeerId> relays = List.of();
    private @Nullable Announcement own;
    private long announceAt;

    /**
     * @param find gives the connection to a peer, a new one if it is known where the peer may be
     * @param connections all there are
     */
    Neighbourhood(
            MeshContext context, Function<PeerId, @Nullable Connection> find, Map<PeerId, Connection> connections) {
        this.context = context;
        this.find = find;
        this.connections = connections;
        this.book = new PeerBook(context, peer -> {
            Connection connection = connections.get(peer);
            return connection != null && connection.path() != null;
        });
        this.addresses = new OwnAddresses(context.settings.advertised());
    }

    PeerBook book() {
        return book;
    }

    /** Where this node tells others that it is. */
    List<InetSocketAddress> announced() {
        return announced;
    }

    void add(Seed seed) {
        seeds.removeIf(known -> known.address().equals(seed.address()));
        seeds.add(seed);
    }

    void hurry(long now) {
        seeds.forEach(seed -> seed.hurry(now));
    }

    void tick(long now) {
        seeds.forEach(seed -> seed.tick(now, connections));
        if (now >= announceAt) {
            announceAt = now + RENEWAL;
            announced = addresses.toAnnounce();
            own = Announcement.issue(
                    context.identity.signer(),
                    context.identity.machineKey().publicKey(),
                    announced,
                    relays,
                    context.stamp(),
                    context.surroundings.epochMillis());
            spread(List.of(own), null, now);
        }
    }

    long wakeAt() {
        return seeds.stream().mapToLong(Seed::wakeAt).reduce(announceAt, Math::min);
    }

    /** A peer says where this node is. When that makes a difference, the others are told. */
    void observed(Connection by, InetSocketAddress from, InetSocketAddress address, long now) {
        addresses.observed(by.peer, from, address, now);
        if (!addresses.toAnnounce().equals(announced)) {
            announceAt = Math.min(announceAt, now + SETTLING);
        }
    }

    /** Others can reach this node through these relays. When they change, the others are told. */
    void relayedBy(List<PeerId> newRelays, long now) {
        if (!newRelays.equals(relays)) {
            relays = newRelays;
            announceAt = Math.min(announceAt, now);
        }
    }

    /** The relays through which a peer says that it can be reached. */
    List<PeerId> relaysOf(PeerId peer) {
        Announcement announcement = book.get(peer);
        return announcement == null ? List.of() : announcement.relays();
    }

    /** Whether a peer says that it is at addresses of IPv4 and of IPv6 on the Internet. */
    boolean hasBothFamilies(PeerId peer) {
        Announcement announcement = book.get(peer);
        return announcement != null
                && announcement.addresses().stream()
                                .filter(Addresses::isGlobal)
                                .map(address -> address.getAddress() instanceof Inet4Address)
                                .distinct()
                                .count()
                        == 2;
    }

    /** A peer is connected from some address. */
    void reached(PeerId peer, InetSocketAddress path) {
        seeds.forEach(seed -> seed.reached(peer, path));
    }

    void joined(Connection connection, long now) {
        List<Announcement> greeting = new ArrayList<>(book.sample());
        if (own != null) {
            greeting.add(own);
        }
        send(connection, greeting, now);
    }

    /**
     * Takes announcements, looks for peers that are new and passes on what is.
     *
     * @param from who sent them, or null
     */
    void learn(byte[] encoded, @Nullable Connection from, long now) {
        List<Announcement> received = PeerBook.decode(encoded);
        if (received == null) {
            context.drop(Drop.MALFORMED);
            return;
        }
        List<Announcement> news = received.stream()
                .filter(announcement -> from == null || from.announcements.take(now))
                .filter(book::learn)
                .toList();
        for (Announcement announcement : news) {
            Connection known = connections.get(announcement.peer());
            if (known != null) {
                known.announced(announcement);
            } else if (connections.size() < context.settings.neighbours()) {
                lookFor(announcement.peer(), from != null, now);
            }
        }
        if (!news.isEmpty()) {
            spread(news, from, now);
        }
    }

    /**
     * Begins to look for a peer.
     *
     * @param mutual whether the peer probably learns of this node now, too: then the one with the lower key begins, since one
     *     handshake is enough
     */
    private void lookFor(PeerId peer, boolean mutual, long now) {
        Connection connection = find.apply(peer);
        if (connection != null && mutual && context.identity.peerId().compareTo(peer) > 0) {
            connection.lookLater(now + SETTLING);
        }
    }

    private void spread(List<Announcement> news, @Nullable Connection except, long now) {
        List<Connection> others = new ArrayList<>(connections.values());
        others.removeIf(connection -> connection == except || !connection.isUp());
        int count = Math.min(FANOUT, others.size());
        for (int i = 0; i < count; i++) {
            Collections.swap(others, i, i + (int) Long.remainderUnsigned(context.randomLong(), others.size() - i));
            send(others.get(i), news, now);
        }
    }

    private static void send(Connection to, List<Announcement> announcements, long now) {
        to.send(MessageKind.encode(MessageKind.ANNOUNCEMENTS, PeerBook.encode(announcements)), now);
    }

    byte[] remember() {
        return PeerBook.encode(book.sample());
    }
}
