package io.omerta.node.mesh;

import io.omerta.node.identity.Identity;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.noise.StaticKey;
import io.omerta.protocol.crypto.KeyPair;
import io.omerta.protocol.wire.PeerId;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A mesh on a simulated network, and what it has told. */
final class SimulatedNode implements MeshEffects {
    static final NetworkKey NETWORK = network(1);
    private static final long EPOCH_MILLIS = 1_800_000_000_000L;

    record Received(PeerId from, byte[] content) {}

    record Tunnelled(byte[] content, long roundTripNanos) {}

    final SimulatedNetwork network;
    final InetSocketAddress address;
    final SimulatedNetwork.@Nullable Nat nat;
    final Identity identity;
    private final MeshSettings settings;
    final List<Received> received = new ArrayList<>();
    final List<Tunnelled> tunnelled = new ArrayList<>();

    final List<PeerId> joined = new ArrayList<>();
    final List<PeerId> left = new ArrayList<>();
    final Map<Long, byte[]> responses = new LinkedHashMap<>();
    final List<Long> unanswered = new ArrayList<>();
    final Set<Integer> sockets = new TreeSet<>();
    boolean clocksDiffer;

    /** Where it also is, on the other family of addresses. */
    private @Nullable InetSocketAddress otherAddress;

    /** Peers as which two nodes run. */
    final Set<PeerId> twins = new HashSet<>();

    /** When another node with this identity began, as neighbours say; -1 if none does. */
    long twinBeganMillis = -1;

    final long beganMillis;

    /** By how much its clock is wrong. */
    long clockErrorMillis;

    MeshCore core;

    private final List<Runnable> answers = new ArrayList<>();

    private SimulatedNode(
            SimulatedNetwork network,
            Identity identity,
            NetworkKey key,
            MeshSettings settings,
            InetSocketAddress address,
            SimulatedNetwork.@Nullable Nat nat) {
        this(network, identity, key, settings, address, nat, 0);
    }

    private SimulatedNode(
            SimulatedNetwork network,
            Identity identity,
            NetworkKey key,
            MeshSettings settings,
            InetSocketAddress address,
            SimulatedNetwork.@Nullable Nat nat,
            long clockErrorMillis) {
        this.clockErrorMillis = clockErrorMillis;
        this.network = network;
        this.identity = identity;
        this.settings = settings;
        this.address = address;
        this.nat = nat;
        Random random = new Random(network.random.nextLong());
        Surroundings surroundings = new Surroundings() {
            @Override
            public void random(byte[] bytes) {
                random.nextBytes(bytes);
            }

            @Override
            public long epochMillis() {
                return SimulatedNode.this.epochMillis();
            }
        };
        this.beganMillis = surroundings.epochMillis();
        this.core = new MeshCore(identity, key, settings, surroundings, this, network.now());
        core.setLocalAddresses(List.of(address));
        network.attach(this);
    }

    static NetworkKey network(int number) {
        byte[] secret = new byte[NetworkKey.BYTES];
        Arrays.fill(secret, (byte) number);
        return new NetworkKey(secret);
    }

    static Identity identity(int number) {
        byte[] secret = new byte[StaticKey.BYTES];
        Arrays.fill(secret, (byte) number);
        byte[] machine = secret.clone();
        machine[0] ^= (byte) 0x55;
        return new Identity(KeyPair.ofPrivateKey(secret), StaticKey.ofPrivateKey(machine));
    }

    /** A node at the public address 192.0.2.{@code number}. */
    static SimulatedNode at(SimulatedNetwork network, int number) {
        return at(network, number, NETWORK, MeshSettings.DEFAULT);
    }

    static SimulatedNode at(SimulatedNetwork network, int number, NetworkKey key, MeshSettings settings) {
        InetSocketAddress address = SimulatedNetwork.address("192.0.2." + number, 9999);
        return new SimulatedNode(network, identity(number), key, settings, address, null);
    }

    static SimulatedNode behind(SimulatedNetwork network, SimulatedNetwork.Nat nat, int number) {
        InetSocketAddress address = SimulatedNetwork.address("10.0.0." + number, 9999);
        return new SimulatedNode(network, identity(number), NETWORK, MeshSettings.DEFAULT, address, nat);
    }

    /** @param nat the router inside of which the address is, or null */
    static SimulatedNode at(
            SimulatedNetwork network,
            SimulatedNetwork.@Nullable Nat nat,
            String ip,
            int number,
            MeshSettings settings) {
        return new SimulatedNode(network, identity(number), NETWORK, settings, SimulatedNetwork.address(ip, 9999), nat);
    }

    /** The same identity and address, with nothing remembered. */
    SimulatedNode restarted() {
        return restarted(0);
    }

    /** @param errorMillis by how much its clock is wrong from then on */
    SimulatedNode restarted(long errorMillis) {
        network.detach(this);
        return new SimulatedNode(network, identity, NETWORK, settings, address, nat, errorMillis);
    }

    /** Stops, and begins again after a time with what it had stored. */
    SimulatedNode backAfter(long nanos) {
        byte[] stored = core.remember();
        stop();
        network.runFor(nanos);
        SimulatedNode next = restarted();
        next.core.recall(network.now(), stored);
        return next;
    }

    /** Says good-bye. */
    void stop() {
        core.close(network.now());
        network.detach(this);
    }

    /** Sends a message of any kind, as a member can whose program is its own. */
    void sendRaw(SimulatedNode to, byte kind, byte[] content) {
        core.queue(network.now(), to.id(), content, MessageKind.encode(kind, content));
    }

    /** The time on its clock. */
    long epochMillis() {
        return EPOCH_MILLIS + network.now() / SimulatedNetwork.MILLI + clockErrorMillis;
    }

    /** Another node with the same keys, at another address. */
    SimulatedNode copiedTo(String ip) {
        return new SimulatedNode(
                network, identity, NETWORK, MeshSettings.DEFAULT, SimulatedNetwork.address(ip, 9999), nat);
    }

    /** Gives the machine an address of the other family, too. */
    SimulatedNode alsoAt(String ip) {
        otherAddress = SimulatedNetwork.address(ip, address.getPort());
        core.setLocalAddresses(List.of(address, otherAddress));
        return this;
    }

    boolean isAt(InetAddress ip) {
        return address.getAddress().equals(ip)
                || (otherAddress != null && otherAddress.getAddress().equals(ip));
    }

    /** The one from which it can send to another address; null if it has none of that family. */
    @Nullable
    InetSocketAddress address(InetAddress to) {
        return address.getAddress().getClass() == to.getClass() ? address : otherAddress;
    }

    PeerId id() {
        return identity.peerId();
    }

    /** Asks another node at every address that it has. */
    SimulatedNode knows(SimulatedNode other) {
        core.bootstrap(network.now(), other.address, other.id()::equals);
        if (other.otherAddress != null) {
            core.bootstrap(network.now(), other.otherAddress, other.id()::equals);
        }
        return this;
    }

    boolean send(SimulatedNode to, byte[] message) {
        return core.send(network.now(), to.id(), message);
    }

    boolean reaches(SimulatedNode other) {
        return core.peers().contains(other.id());
    }

    @Override
    public void send(InetSocketAddress to, byte[] datagram, int length) {
        network.send(this, 0, to, datagram, length);
    }

    @Override
    public void sendFrom(int socket, InetSocketAddress to, byte[] datagram, int length) {
        sockets.add(socket);
        network.send(this, socket, to, datagram, length);
    }

    @Override
    public void closeSocket(int socket) {
        sockets.remove(socket);
    }

    /** @param socket 0 for the usual port */
    void receive(int socket, InetSocketAddress from, byte[] datagram) {
        if (socket == 0) {
            core.receive(network.now(), from, datagram, datagram.length);
        } else if (sockets.contains(socket)) {
            core.receive(network.now(), socket, from, datagram, datagram.length);
        }
    }

    @Override
    public void received(PeerId from, byte[] message) {
        received.add(new Received(from, message));
    }

    @Override
    public void tunnelled(PeerId from, byte[] message, long roundTripNanos) {
        tunnelled.add(new Tunnelled(message, roundTripNanos));
    }

    @Override
    public void requested(PeerId from, long request, byte[] content) {
        answers.add(() -> core.respond(network.now(), from, request, content));
    }

    /** Answers what was asked with what the question said. */
    void answerAll() {
        answers.forEach(Runnable::run);
        answers.clear();
    }

    @Override
    public void responded(long request, byte @Nullable [] content) {
        if (content == null) {
            unanswered.add(request);
        } else {
            responses.put(request, content);
        }
    }

    @Override
    public void clocksDiffer(PeerId peer) {
        clocksDiffer = true;
    }

    @Override
    public void anotherSelf(PeerId by, long began, InetSocketAddress where) {
        twinBeganMillis = began;
    }

    @Override
    public void twins(PeerId peer, InetSocketAddress earlier, InetSocketAddress later) {
        twins.add(peer);
    }

    @Override
    public void joined(PeerId peer) {
        joined.add(peer);
    }

    @Override
    public void left(PeerId peer) {
        left.add(peer);
    }
}
