package io.omerta.node.mesh;

import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.identity.Identity;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.relay.RelayLimits;
import io.omerta.protocol.wire.PeerId;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One node's part of the mesh. It does nothing of its own accord: a host brings datagrams, commands and the time, in
 * nanoseconds from any beginning and never backwards, and wakes it at {@link #wakeAt}. With the same calls and the same {@link
 * Surroundings} it has the same effects. Not for use by several threads.
 */
public final class MeshCore {
    private final MeshContext context;
    private final Agenda agenda;
    private final Connections connections;
    private final Responder responder;
    private final Neighbourhood neighbourhood;
    private final Traversal traversal;
    private final Requests requests;
    private final Delivery delivery;
    private final Intake intake;

    /** @param now time at which it begins */
    public MeshCore(
            Identity identity,
            NetworkKey network,
            MeshSettings settings,
            Surroundings surroundings,
            MeshEffects effects,
            long now) {
        this.context = new MeshContext(identity, network, settings, surroundings, effects);
        this.requests = new Requests(surroundings.epochMillis());
        this.agenda = new Agenda(now);
        this.connections = new Connections(context, agenda, this::begin, this::announcement);
        this.responder = new Responder(context, connections.all(), now);
        this.neighbourhood = new Neighbourhood(context, connections);
        this.traversal = new Traversal(context, connections, neighbourhood, now);
        this.delivery = new Delivery(context, agenda, connections, neighbourhood, traversal, requests);
        this.intake = new Intake(context, agenda, connections, responder, traversal);
    }

    private Connection begin(PeerId peer) {
        return new Connection(context, delivery, traversal, peer, connections.firstMessage(), agenda.now());
    }

    private @Nullable Announcement announcement(PeerId peer) {
        return neighbourhood.book().get(peer);
    }

    /**
     * Begins to look for a member of the network at an address.
     *
     * @param expected whether a peer that answers there is the one meant
     */
    public void bootstrap(long time, InetSocketAddress address, Predicate<PeerId> expected) {
        bootstrap(time, address, expected, 0);
    }

    /** The same for one of several addresses of a member. They start in the order of their rank, from 0, until one answers. */
    public void bootstrap(long time, InetSocketAddress address, Predicate<PeerId> expected, int rank) {
        agenda.advance(time);
        neighbourhood.add(new Seed(context, address, expected, rank, time));
        agenda.wakeNow();
    }

    /** Stops looking at an address that was given to {@link #bootstrap} with an equal predicate. */
    public void forget(InetSocketAddress address, Predicate<PeerId> expected) {
        neighbourhood.removeSeeds(seed -> seed.is(address, expected));
    }

    /** Tells a listener the subnet of each peer that reports an IPv4 address of this node, and that address. Earlier reports come first. */
    public void onSeenAt(BiConsumer<String, InetAddress> listener) {
        delivery.sightings.tell(listener);
    }

    /** Announces the public addresses that a router claims to forward. The node keeps its relays, since a router may be wrong. */
    public void setMappedAddresses(long time, List<InetSocketAddress> addresses) {
        agenda.advance(time);
        neighbourhood.mapped(addresses, time);
        agenda.wakeNow();
    }

    /**
     * Tells which addresses this machine has.
     *
     * @param addresses with the port on which it listens, the preferred ones first; loopback addresses are of no use to others
     */
    public void setLocalAddresses(List<InetSocketAddress> addresses) {
        traversal.setLocal(addresses);
        neighbourhood.setLocal(addresses, agenda.now());
    }

    /** Takes a datagram: the first {@code length} bytes of the array, which is written to. */
    public Arrival receive(long time, InetSocketAddress from, byte[] datagram, int length) {
        agenda.advance(time);
        if (StandIn.is(from)) {
            context.drop(Drop.MALFORMED);
            return Arrival.DROPPED;
        }
        return intake.take(from, datagram, length);
    }

    /** Takes a datagram from the TCP connection with an address. */
    public Arrival receiveTcp(long time, InetSocketAddress from, byte[] datagram, int length) {
        agenda.advance(time);
        if (StandIn.is(from)) {
            context.drop(Drop.MALFORMED);
            return Arrival.DROPPED;
        }
        return intake.take(context.tcp.from(from), datagram, length);
    }

    /** A TCP connection has ended, or could not be opened. */
    public void tcpClosed(InetSocketAddress address, TcpOutcome outcome) {
        context.tcp.closed(address, outcome);
    }

    /** Takes a datagram that has come to a port which {@link MeshEffects#sendFrom} opened. */
    public void receive(long time, int socket, InetSocketAddress from, byte[] datagram, int length) {
        agenda.advance(time);
        if (from.getAddress() instanceof Inet4Address) {
            intake.take(StandIn.ofSocket(socket, from), datagram, length);
        } else {
            context.drop(Drop.MALFORMED);
        }
    }

    /**
     * Answers one stranger, if one waits. {@link #tick} does so, too; a host that calls this after each batch of datagrams
     * answers more of them.
     */
    public void answerStranger(long time) {
        agenda.advance(time);
        responder.answerOne(time);
    }

    /**
     * Sends a message. It is repeated until it has arrived, for at most a minute.
     *
     * @return false if it is dropped: it is not known where the peer is and nobody can be asked, too much is waiting for it, or it
     *     is longer than {@link #messageBytesMax}
     */
    public boolean send(long time, PeerId to, byte[] message) {
        return queue(time, to, message, MessageKind.encode(MessageKind.PLAIN, message));
    }

    /**
     * Sends a message of a tunnel.
     *
     * @param message its first octet is written to
     * @return false if it is dropped, see {@link #send}
     */
    public boolean sendTunnelled(long time, PeerId to, byte[] message) {
        message[0] = MessageKind.TUNNEL;
        return queue(time, to, message, message);
    }

    /** @param message with its {@link MessageKind} */
    boolean queue(long time, PeerId to, byte[] content, byte[] message) {
        agenda.advance(time);
        Connection connection = content.length > MessageKind.CONTENT_BYTES_MAX ? null : connections.findOrAsk(to);
        if (connection == null) {
            return false;
        }
        boolean accepted = connection.send(message, time);
        connections.wake(connection);
        return accepted;
    }

    /**
     * Asks a peer.
     *
     * @param timeoutNanos after which {@link MeshEffects#responded} tells that there was no answer
     * @return the number of the request, or 0 if it cannot be sent
     */
    public long request(long time, PeerId to, byte[] content, long timeoutNanos) {
        agenda.advance(time);
        Connection connection = connections.findOrAsk(to);
        long request = connection == null ? 0 : requests.add(connection, time + timeoutNanos);
        if (connection != null && request != 0) {
            agenda.wakeBy(time + timeoutNanos);
            if (!queue(time, to, content, MessageKind.encode(MessageKind.REQUEST, request, content))) {
                requests.settle(request, connection);
                return 0;
            }
        }
        return request;
    }

    /** Answers a request that {@link MeshEffects#requested} told of. */
    public boolean respond(long time, PeerId to, long request, byte[] content) {
        return queue(time, to, content, MessageKind.encode(MessageKind.RESPONSE, request, content));
    }

    /** Longest message. */
    public static int messageBytesMax() {
        return MessageKind.CONTENT_BYTES_MAX;
    }

    /**
     * Lets members in who have one of these keys from now on, and goes on with those who are connected until their keys are due for
     * renewal, which takes three minutes.
     *
     * @param keys the newest first
     */
    public void use(List<NetworkKey> keys) {
        context.use(keys);
    }

    /** The same with a rule, which also applies to existing connections at once. */
    public void use(long time, List<NetworkKey> keys, AccessRule rule) {
        agenda.advance(time);
        boolean isNewKey = !context.secrets().keyId().equals(keys.get(0).networkId());
        context.use(keys);
        context.rule = rule;
        for (Connection connection : connections.snapshot()) {
            connection.reconsider(time);
            if (isNewKey && !connection.isUp()) {
                connection.lookLater(time);
            }
        }
        agenda.wakeNow();
    }

    /** Tests whether a neighbour still accepts a former key; {@link #formerKeyUsers} shows the result. */
    public void probeFormerKey(long time, PeerId peer) {
        agenda.advance(time);
        Connection connection = connections.get(peer);
        if (connection != null) {
            connection.probeFormerKey(time);
        }
    }

    /** The neighbours that have completed a handshake under a former key within the last few minutes. */
    public List<PeerId> formerKeyUsers() {
        return connections.reached().stream()
                .filter(connection -> connection.keys.usesFormer(agenda.now()))
                .map(connection -> connection.peer)
                .toList();
    }

    /** Limits the rate of all messages and relayed datagrams together; 0 removes the limit. */
    public void limitUpload(long bytesPerSecond) {
        context.uploadLimit.set(bytesPerSecond);
    }

    /** Relays with other limits from now on. */
    public void relay(RelayLimits limits) {
        traversal.desk().limit(limits, agenda.now());
    }

    /** This node may have another address: tells all peers, and tries again at once to reach those that are missing. */
    public void networkChanged(long time) {
        agenda.advance(time);
        neighbourhood.hurry(time);
        traversal.networkChanged(time);
        connections.snapshot().forEach(connection -> connection.networkChanged(time));
        agenda.wakeNow();
    }

    /** When {@link #tick} has something to do. */
    public long wakeAt() {
        return agenda.wakeAt();
    }

    /** Does what is due. */
    public void tick(long time) {
        agenda.advance(time);
        if (traversal.wakeAt() <= time) {
            traversal.tick(time);
            neighbourhood.relayedBy(traversal.relays(time), time);
        }
        responder.answerOne(time);
        neighbourhood.tick(time);
        requests.expire(time, context.effects);
        long next = Math.min(neighbourhood.wakeAt(), requests.wakeAt());
        next = Math.min(next, connections.tick(time));
        next = Math.min(next, traversal.wakeAt());
        agenda.sleepUntil(responder.isWaiting() ? time : next);
    }

    /** What an operator may want to know. */
    public MeshStatus status() {
        List<MeshStatus.Peer> peers = connections.snapshot().stream()
                .filter(connection -> !connection.isBarred())
                .map(connection -> connection.status(agenda.now()))
                .toList();
        return new MeshStatus(
                peers,
                neighbourhood.announced(),
                context.drops(),
                traversal.status(true, agenda.now()),
                traversal.status(false, agenda.now()),
                traversal.relays(agenda.now()),
                traversal.desk().status(agenda.now()),
                context.sent());
    }

    /**
     * Members through which a newcomer can reach this node: neighbours and, if none is public, its bootstrap peers. They have short ids, so
     * that the newcomer does not take them for its inviter.
     */
    public List<BootstrapPeer> entryPoints(List<BootstrapPeer> bootstrap) {
        return traversal.entryPoints(bootstrap);
    }

    /** Why members that this node looks for are not connected. */
    public List<Obstacle> obstacles() {
        return new Diagnosis(context, connections, neighbourhood, traversal, agenda.now()).obstacles();
    }

    /** Whether the member at an address is connected, there or by now on another path. */
    public boolean isConnectedTo(InetSocketAddress address) {
        return connections.reached().stream()
                .anyMatch(connection -> address.equals(connection.address())
                        || neighbourhood.seeds().stream().anyMatch(seed -> seed.hasFound(connection.peer, address)));
    }

    /** The peers that can be reached. */
    public List<PeerId> peers() {
        return connections.reached().stream().map(connection -> connection.peer).toList();
    }

    /** The peers that are connected or looked for, and then all others who have said where they are. */
    public List<PeerId> members() {
        return Stream.concat(connections.all().keySet().stream(), neighbourhood.book().peers().stream())
                .distinct()
                .toList();
    }

    /** Where a connected peer is, or null. */
    public @Nullable InetSocketAddress path(PeerId peer) {
        Connection connection = connections.get(peer);
        return connection == null || !connection.isUp() ? null : connection.path();
    }

    /** Where peers are that were met, to be stored and given to {@link #recall} of a later mesh. */
    public byte[] remember() {
        return neighbourhood.remember();
    }

    /** Whether what {@link #remember} gave is still as good as what it would give now. */
    public boolean isRemembered(byte[] remembered) {
        return neighbourhood.isRemembered(remembered);
    }

    /** Takes what {@link #remember} gave; bytes that are something else are ignored. */
    public void recall(long time, byte[] remembered) {
        agenda.advance(time);
        neighbourhood.recall(remembered);
        agenda.wakeNow();
    }

    /** How many datagrams were ignored for a reason. */
    public long drops(Drop reason) {
        return context.drops(reason);
    }

    /** Sessions and handshakes that are held now, for tests and metrics. */
    public int sessions() {
        return context.indices();
    }

    /** Says good-bye to all peers. It must not be used afterwards. */
    public void close(long time) {
        agenda.advance(time);
        connections.close();
    }
}
