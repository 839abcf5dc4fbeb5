package io.omerta.node.mesh;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.omerta.protocol.wire.PeerId;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds peers: from given addresses, and by passing on signed announcements of where everybody is. */
final class Neighbourhood {
    private static final long SECOND = 1_000_000_000L;

    private static final long RENEWAL = 3_600 * SECOND;

    /** A larger jump of the calendar may make others ignore the current announcement. */
    private static final long JUMP_MILLIS = 120_000;

    /** After a change of address, observations settle before they are announced. */
    private static final long SETTLING = SECOND;

    /** How many neighbours are asked at once where a peer is. */
    private static final int ASKED = 3;

    private final MeshContext context;
    private final Connections connections;
    private final PeerBook book;
    private final AnnouncementRelay forwarding;
    private final NeighbourSearch search;
    private final Acquaintances acquaintances;
    private final OwnAddresses addresses;
    private final List<Seed> seeds = new ArrayList<>();
    private List<InetSocketAddress> announced = List.of();
    private List<InetSocketAddress> local = List.of();
    private List<PeerId> relays = List.of();
    private @Nullable Announcement own;
    private long announcedAt;
    private long announceAt;

    Neighbourhood(MeshContext context, Connections connections) {
        this.context = context;
        this.connections = connections;
        this.book = new PeerBook(context, peer -> {
            Connection connection = connections.get(peer);
            return connection != null && connection.isMet();
        });
        this.forwarding = new AnnouncementRelay(context, connections);
        this.search = new NeighbourSearch(context, connections, book);
        this.acquaintances = new Acquaintances(context, connections, book);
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
        removeSeeds(seed::repeats);
        seeds.add(seed);
    }

    void removeSeeds(Predicate<Seed> which) {
        seeds.stream().filter(which).forEach(Seed::end);
        seeds.removeIf(which);
    }

    List<Seed> seeds() {
        return Collections.unmodifiableList(seeds);
    }

    void setLocal(List<InetSocketAddress> local, long now) {
        this.local = List.copyOf(local);
        addresses.setLocal(local);
        announceIfChanged(now);
    }

    void mapped(List<InetSocketAddress> forwarded, long now) {
        addresses.mapped(forwarded);
        if (!addresses.toAnnounce().equals(announced)) {
            announceAt = now;
        }
    }

    void hurry(long now) {
        seeds.forEach(seed -> seed.hurry(now));
    }

    void tick(long now) {
        seeds.forEach(seed -> seed.tick(now, connections.all(), local));
        acquaintances.tick(now);
        search.tick(now);
        forwarding.tick(now);
        if (now >= announceAt || hasClockJumped(now)) {
            announcedAt = now;
            announceAt = now + RENEWAL;
            announced = addresses.toAnnounce();
            own = Announcement.issue(
                    context.identity.signer(),
                    context.identity.machineKey().publicKey(),
                    announced,
                    relays,
                    context.stamp(),
                    context.surroundings.epochMillis());
            forwarding.forwardNow(List.of(own), null, now);
        }
    }

    /** The calendar may jump: the machine has slept, or its clock was set. */
    private boolean hasClockJumped(long now) {
        long ageMillis = own == null
                ? 0
                : context.surroundings.epochMillis() - (own.expiresAtMillis() - Announcement.LIFETIME_MILLIS);
        return Math.abs(ageMillis - (now - announcedAt) / 1_000_000) > JUMP_MILLIS;
    }

    long wakeAt() {
        return seeds.stream().mapToLong(Seed::wakeAt).reduce(Math.min(announceAt, search.wakeAt()), Math::min);
    }

    /** A peer says where this node is. When that makes a difference, the others are told. */
    void observed(Connection by, InetSocketAddress from, InetSocketAddress address, long now) {
        addresses.observed(by.peer, from, address, now);
        announceIfChanged(now);
    }

    void observedOverTcp(InetSocketAddress address, long now) {
        addresses.observedOverTcp(address, now);
        announceIfChanged(now);
    }

    private void announceIfChanged(long now) {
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

    /** Tells a peer of others: first of those who can be reached, since it tries them in this order. */
    void greet(Connection connection, long now) {
        Map<PeerId, Announcement> others = new LinkedHashMap<>();
        for (Connection other : Crowding.mixed(connections.reached(), context)) {
            if (other != connection && others.size() < PeerBook.SAMPLE) {
                others.computeIfAbsent(other.peer, book::get);
            }
        }
        List<Announcement> greeting = new ArrayList<>(others.values());
        greeting.addAll(book.drawn(PeerBook.SAMPLE - others.size(), peer -> !others.containsKey(peer)));
        if (own != null) {
            greeting.add(own);
        }
        AnnouncementRelay.send(connection, greeting, now);
    }

    /** Asks some neighbours where a peer is, if that is not known. */
    void ask(PeerId wanted, long now) {
        if (book.get(wanted) == null) {
            Crowding.mixed(connections.reached(), context).stream()
                    .limit(ASKED)
                    .forEach(neighbour -> neighbour.tell(Control.of(Control.WHERE, 0, 0, wanted), now));
        }
    }

    /** A neighbour asks where a peer is. */
    void asked(Connection by, PeerId wanted, long now) {
        Announcement announcement = book.get(wanted);
        if (announcement != null && by.announcements.take(NANOSECONDS.toMillis(now))) {
            AnnouncementRelay.send(by, List.of(announcement), now);
        }
    }

    /** Takes announcements, looks for peers that are new and passes on what is. */
    void learn(byte[] encoded, Connection from, long now) {
        List<Announcement> changes = new ArrayList<>();
        for (Announcement announcement : decode(encoded)) {
            boolean isRenewal = announcement.renews(book.get(announcement.peer()));
            if (!from.announcements.take(NANOSECONDS.toMillis(now)) || !book.learn(announcement)) {
                continue;
            }
            if (isRenewal) {
                forwarding.forwardLater(announcement, from.peer, now);
            } else {
                changes.add(announcement);
            }
            Connection known = connections.get(announcement.peer());
            if (known != null) {
                known.announced(announcement, announcement.expiresAtMillis());
            }
        }
        if (!changes.isEmpty()) {
            search.heardOf(changes, now);
            forwarding.forwardNow(changes, from, now);
        }
    }

    private List<Announcement> decode(byte[] encoded) {
        List<Announcement> announcements = PeerBook.decode(encoded);
        if (announcements == null) {
            context.drop(Drop.MALFORMED);
            return List.of();
        }
        return announcements;
    }

    byte[] remember() {
        return PeerBook.encode(acquaintances.best());
    }

    boolean isRemembered(byte[] remembered) {
        return acquaintances.isAsGood(Objects.requireNonNullElse(PeerBook.decode(remembered), List.of()));
    }

    /** Takes what {@link #remember} gave in an earlier life. */
    void recall(byte[] remembered) {
        List<Announcement> stored = decode(remembered);
        stored.forEach(book::learn);
        acquaintances.recall(stored);
    }
}
