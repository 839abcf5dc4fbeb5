package io.omerta.node.mesh;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.link.AddressText;
import io.omerta.protocol.wire.PeerId;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What it takes to reach peers behind routers: knowing what stands before this node, having relays that others can use to
 * reach it, and a {@link HolePuncher} to each peer.
 */
final class Traversal {
    /** The first of the sockets that a {@link HolePuncher} opens. */
    static final int FIRST_SOCKET = 3;

    private static final long SECOND = 1_000_000_000L;
    private static final long HURRIED = SECOND / 4;
    private static final int CHECK_SOCKET = 2;
    private static final int CALLERS = 2;
    private static final int LOCAL_MAX = 8;
    private static final int ENTRY_POINTS = 3;
    private static final int ENTRY_ADDRESSES = 4;

    /** How many of its own neighbours a node asks for a route when a peer's relays do not help. */
    private static final int MUTUAL_ASKED = 3;

    /** With no more neighbours than this, each new one may be the only link to a missing member. */
    private static final int FEW_NEIGHBOURS = 8;

    private static final long HURRY = 10 * SECOND;

    private final MeshContext context;
    private final Neighbourhood neighbourhood;
    private final Connections connections;
    private final RelayDesk desk;
    private final RelayClient client;
    private final NatDetector ipv4;
    private final NatDetector ipv6;
    private List<InetSocketAddress> local = List.of();
    private long wakeAt;
    private long hurriedUntil;

    Traversal(MeshContext context, Connections connections, Neighbourhood neighbourhood, long now) {
        this.context = context;
        this.neighbourhood = neighbourhood;
        this.connections = connections;
        this.desk = new RelayDesk(context, connections.all());
        this.client = new RelayClient(context, connections.all(), neighbourhood);
        this.ipv4 = new NatDetector(now);
        this.ipv6 = new NatDetector(now);
    }

    RelayDesk desk() {
        return desk;
    }

    private NatDetector detection(InetSocketAddress address) {
        return address.getAddress() instanceof Inet4Address ? ipv4 : ipv6;
    }

    /** The addresses of this machine, with the port of the mesh. */
    void setLocal(List<InetSocketAddress> addresses) {
        local = List.copyOf(addresses);
    }

    void networkChanged(long now) {
        ipv4.reset();
        ipv6.reset();
        hurriedUntil = now + HURRY;
        wakeAt = now;
    }

    /** A peer at an address sees this node at another one. */
    void observed(InetSocketAddress by, InetSocketAddress seen, long now) {
        if (Addresses.isGlobal(by) && !StandIn.is(seen)) {
            detection(seen).observed(by, seen, now);
        }
    }

    /** A member has sent something from an address to which nothing was sent. */
    void reachedUnasked(InetSocketAddress from, long now) {
        if (Addresses.isGlobal(from)) {
            detection(from).reachedUnasked(now);
        }
    }

    /** A member calls because this node asked for it. */
    void called(InetSocketAddress from, long token, long now) {
        if (Addresses.isGlobal(from) && !context.contacts.hasPort(from)) {
            detection(from).called(token, context.contacts.hasHost(from), now);
        }
    }

    /** Whether others need no relay to reach this node, as far as it knows. */
    boolean isReachable(long now) {
        return !context.settings.advertised().isEmpty() || ipv4.isReachable(local, now) || ipv6.isReachable(local, now);
    }

    /** Whether this node seems to have one family of addresses only; others may have only the other one. */
    private boolean hasOneFamily(long now) {
        return has(ipv4, true, now) != has(ipv6, false, now);
    }

    private boolean has(NatDetector family, boolean isIpv4, long now) {
        return family.isSeen(now)
                || local.stream()
                        .anyMatch(address ->
                                Addresses.isGlobal(address) && address.getAddress() instanceof Inet4Address == isIpv4);
    }

    /** The relays through which others can reach this node. */
    List<PeerId> relays(long now) {
        return client.relays(now);
    }

    boolean hasRoute(Connection to) {
        return context.routes.leadTo(to.peer);
    }

    /**
     * Asks one of a peer's relays for a route to it, or neighbours where it is if a message waits; gives how many relays it has.
     *
     * @param turn another one each time; one that this node does not reach is passed over
     */
    int seek(Connection wanted, int turn, long now) {
        if (wanted.outbox.queuedBytes() > 0) {
            neighbourhood.ask(wanted.peer, now);
        }
        List<PeerId> relays = new ArrayList<>(neighbourhood.relaysOf(wanted.peer));
        relays.remove(context.identity.peerId());
        for (int i = 0; i < relays.size(); i++) {
            Connection relay = connections.find(relays.get((turn + i) % relays.size()));
            if (relay != null && relay.isDirect()) {
                client.connect(relay, wanted.peer, now);
                break;
            }
        }
        if (turn >= Math.max(1, relays.size()) && neighbourhood.book().get(wanted.peer) != null) {
            // The peer does the same. Asking makes each a guest, so the later request to a common neighbour succeeds.
            client.preferred(connections.reached()).stream()
                    .filter(neighbour -> neighbour != wanted && neighbour.isDirect())
                    .limit(MUTUAL_ASKED)
                    .forEach(neighbour -> client.connect(neighbour, wanted.peer, now));
        }
        return relays.size();
    }

    /** A peer has connected. */
    void joined(long now) {
        if (connections.reached().size() <= FEW_NEIGHBOURS) {
            connections.all().values().forEach(connection -> connection.passage.seekBy(now + SECOND));
        }
    }

    /**
     * Where a peer may try to reach this node, and what stands before it.
     *
     * @param assumeSymmetric whether to take the symmetric role in a port search if the NAT type is unknown
     */
    Control offer(byte type, int attempt, boolean assumeSymmetric, long now) {
        NatType nat = ipv4.type(local, now);
        if (assumeSymmetric && nat == NatType.UNKNOWN && ipv4.isSeen(now) && ipv4.agreed(now) == null) {
            nat = NatType.SYMMETRIC;
        }
        List<InetSocketAddress> addresses = Stream.of(
                        ipv4.candidates(now),
                        ipv6.candidates(now),
                        local.subList(0, Math.min(LOCAL_MAX, local.size())),
                        neighbourhood.announced())
                .flatMap(List::stream)
                .distinct()
                .limit(Control.ADDRESSES_MAX)
                .toList();
        return Control.of(type, attempt, nat.number() << Byte.SIZE | ipv4.portStep(now), addresses);
    }

    /** Whether peers see this node's own port number, which speaks against a symmetric NAT. */
    boolean keepsPort(long now) {
        return !local.isEmpty()
                && ipv4.candidates(now).stream()
                        .allMatch(seen -> seen.getPort() == local.get(0).getPort());
    }

    /** Public neighbours first. Others fill up, because a small network cannot tell a public member from one behind a NAT. */
    List<BootstrapPeer> entryPoints(List<BootstrapPeer> bootstrap) {
        List<Connection> direct = client.preferred(connections.reached()).stream()
                .filter(Connection::isDirect)
                .toList();
        boolean hasPublic = direct.stream()
                .anyMatch(peer ->
                        client.seemsPublic(peer) && entries(peer).findAny().isPresent());
        return Stream.concat(
                        direct.stream().limit(ENTRY_POINTS).flatMap(this::entries),
                        hasPublic
                                ? Stream.empty()
                                : BootstrapPeer.inherited(bootstrap, context.identity.peerId()).stream())
                .toList();
    }

    /** With its LAN address, since the newcomer may be behind the same router. */
    private Stream<BootstrapPeer> entries(Connection peer) {
        List<InetSocketAddress> addresses = Stream.concat(
                        neighbourhood.seeds().stream()
                                .filter(seed -> seed.belongsTo(peer.peer))
                                .map(Seed::address),
                        peer.reachability.overUdp().stream())
                .distinct()
                .limit(ENTRY_ADDRESSES)
                .toList();
        return addresses.stream().noneMatch(Addresses::isGlobal)
                ? Stream.empty()
                : addresses.stream()
                        .map(address ->
                                BootstrapPeer.parse(ShortPeerId.of(peer.peer).hex() + "@" + AddressText.of(address)));
    }

    List<InetSocketAddress> local() {
        return local;
    }

    void received(Connection from, Control control, long now) {
        switch (control.type()) {
            case Control.RESERVE -> desk.reserve(from, now);
            case Control.CONNECT -> desk.connect(from, control.peer(), now);
            case Control.RESERVED -> client.reserved(from, control.detail(), now);
            case Control.REFUSED -> client.refused(from, control, now);
            case Control.ROUTE -> client.joined(from, control.number(), control.peer(), now);
            case Control.CLOSED -> client.closed(from, control, now);
            case Control.CHECK -> check(from, control.number(), now);
            case Control.CALL -> {
                if (from.favours.take(NANOSECONDS.toMillis(now))
                        && control.addresses().size() == 1) {
                    call(control.addresses().get(0), 0, control.number());
                }
            }
            default -> from.passage.received(control, now);
        }
        wakeAt = now;
    }

    /** A peer wants to know whether others reach it: from another port of this node, and from somebody else's address. */
    private void check(Connection from, long token, long now) {
        InetSocketAddress address = from.path();
        if (address == null || !from.isDirect() || !from.favours.take(NANOSECONDS.toMillis(now))) {
            return;
        }
        call(address, CHECK_SOCKET, token);
        List<Connection> others = new ArrayList<>(connections.all().values());
        others.removeIf(other -> other == from || !other.isDirect());
        context.drawn(CALLERS, others)
                .forEach(caller -> caller.tell(Control.of(Control.CALL, token, 0, List.of(address)), now));
    }

    /** One short datagram, for a longer message: nobody can have somebody else flooded with these. */
    private void call(InetSocketAddress address, int socket, long token) {
        if (Addresses.isGlobal(address)) {
            byte[] call = encodeCall(context.secrets(), token);
            if (socket == 0) {
                context.send(address, call, call.length);
            } else {
                context.count(call.length);
                context.effects.sendFrom(socket, address, call, call.length);
                context.effects.closeSocket(socket);
            }
        }
    }

    static byte[] encodeCall(NetworkSecrets secrets, long token) {
        int codeAt = Datagram.HEADER_BYTES + Long.BYTES;
        byte[] call = ByteBuffer.allocate(codeAt + Datagram.MAC_BYTES)
                .putInt(Datagram.MAGIC)
                .put(Datagram.CALL)
                .putLong(token)
                .array();
        secrets.sign(call, codeAt);
        return call;
    }

    void tick(long now) {
        desk.tick(now);
        client.tick(isReachable(now), hasOneFamily(now), now);
        boolean guessing = false;
        wakeAt = context.beatAfter(now, now < hurriedUntil ? HURRIED : SECOND);
        for (Connection connection : connections.snapshot()) {
            connection.passage.tick(now);
            guessing |= connection.passage.usesSockets();
            wakeAt = Math.min(wakeAt, connection.passage.wakeAt());
        }
        if (!guessing && !context.sockets.isEmpty()) {
            closeSockets();
        }
        checkFilter(ipv4, true, now);
        checkFilter(ipv6, false, now);
    }

    long wakeAt() {
        return wakeAt;
    }

    private void closeSockets() {
        TreeSet<Integer> unused = new TreeSet<>(context.sockets);
        connections.all().values().forEach(connection -> unused.remove(StandIn.socket(connection.path())));
        unused.forEach(context.effects::closeSocket);
        context.sockets.removeAll(unused);
    }

    /** Asks a peer to have this node called, if it is not known what is let in. */
    private void checkFilter(NatDetector detection, boolean isIpv4, long now) {
        if (!detection.wantsCheck(now)) {
            return;
        }
        List<Connection> able = new ArrayList<>(connections.all().values());
        able.removeIf(connection -> {
            InetSocketAddress path = connection.path();
            return path == null
                    || !connection.isDirect()
                    || !Addresses.isGlobal(path)
                    || path.getAddress() instanceof Inet4Address != isIpv4;
        });
        if (!able.isEmpty()) {
            long token = context.randomLong();
            detection.checking(token, now);
            context.drawn(1, able).get(0).tell(Control.of(Control.CHECK, token, 0), now);
        }
    }

    NatStatus status(boolean ofIpv4, long now) {
        return (ofIpv4 ? ipv4 : ipv6).status(local, now);
    }
}
