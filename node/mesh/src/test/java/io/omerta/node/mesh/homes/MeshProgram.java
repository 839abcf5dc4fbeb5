package io.omerta.node.mesh.homes;

import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.identity.Identity;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.link.AddressText;
import io.omerta.node.mesh.MeshCore;
import io.omerta.node.mesh.MeshEffects;
import io.omerta.node.mesh.MeshSettings;
import io.omerta.node.mesh.Surroundings;
import io.omerta.node.noise.StaticKey;
import io.omerta.protocol.crypto.KeyPair;
import io.omerta.protocol.wire.PeerId;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The {@link MeshCore} of a {@link Computer}. Members are numbered. */
final class MeshProgram implements MeshEffects, Surroundings {
    private static final List<PeerId> IDS =
            IntStream.range(0, 16).mapToObj(member -> identity(member).peerId()).toList();

    final MeshCore core;
    private final Computer host;
    private final int member;
    private final Random random;
    private final List<BootstrapPeer> bootstrap = new ArrayList<>();
    private final Set<Integer> sockets = new HashSet<>();

    MeshProgram(Computer host, int member, long seed, byte[] remembered) {
        this.host = host;
        this.member = member;
        this.random = new Random(seed);
        this.core = new MeshCore(
                identity(member), new NetworkKey(new byte[32]), MeshSettings.DEFAULT, this, this, host.now());
        core.recall(host.now(), remembered);
    }

    private static Identity identity(int member) {
        byte[] secret = new byte[32];
        Arrays.fill(secret, (byte) (member + 1));
        return new Identity(KeyPair.ofPrivateKey(secret), StaticKey.ofPrivateKey(secret));
    }

    static PeerId id(int member) {
        return IDS.get(member);
    }

    void setAddresses(List<InetSocketAddress> addresses) {
        core.setLocalAddresses(addresses);
        core.networkChanged(host.now());
    }

    void bootstrap(List<String> entries) {
        Map<String, Integer> counts = new HashMap<>();
        for (String entry : entries) {
            BootstrapPeer peer = BootstrapPeer.parse(entry);
            bootstrap.add(peer);
            InetSocketAddress address = new InetSocketAddress(peer.host(), peer.port());
            core.bootstrap(host.now(), address, peer::admits, counts.merge(peer.peer(), 1, Integer::sum) - 1);
        }
    }

    List<String> invite(InetSocketAddress given, List<InetSocketAddress> local) {
        List<BootstrapPeer> own = Stream.concat(Stream.of(given), local.stream())
                .map(address -> BootstrapPeer.parse(id(member).toHex() + "@" + AddressText.of(address)))
                .toList();
        return BootstrapPeer.forInvite(own, core.entryPoints(bootstrap)).stream()
                .map(BootstrapPeer::toString)
                .toList();
    }

    void receive(int socket, InetSocketAddress from, byte[] datagram) {
        if (sockets.contains(socket)) {
            core.receive(host.now(), socket, from, datagram, datagram.length);
        } else if (socket == 0) {
            core.receive(host.now(), from, datagram, datagram.length);
        }
    }

    long wakeAt() {
        return core.wakeAt();
    }

    void tick() {
        core.tick(host.now());
    }

    void send(int to) {
        core.send(host.now(), id(to), new byte[2000]);
    }

    @Override
    public void send(InetSocketAddress to, byte[] datagram, int length) {
        host.sendUdp(0, to, Arrays.copyOf(datagram, length));
    }

    /** "apart", "relayed" or "direct". */
    String path(int to) {
        InetSocketAddress path = core.path(id(to));
        return path == null ? "apart" : path.getPort() == 1 ? "relayed" : "direct";
    }

    byte[] remember() {
        return core.remember();
    }

    @Override
    public void random(byte[] bytes) {
        random.nextBytes(bytes);
    }

    @Override
    public long epochMillis() {
        return 1_800_000_000_000L + host.now() / 1_000_000;
    }

    @Override
    public void sendFrom(int socket, InetSocketAddress to, byte[] datagram, int length) {
        sockets.add(socket);
        host.sendUdp(socket, to, Arrays.copyOf(datagram, length));
    }

    @Override
    public void sendTcp(InetSocketAddress to, boolean connect, byte[] datagram, int length) {
        host.sendTcp(to, connect, Arrays.copyOf(datagram, length));
    }

    @Override
    public void closeSocket(int socket) {
        sockets.remove(socket);
    }

    @Override
    public void received(PeerId from, byte[] message) {
        host.received(IDS.indexOf(from));
    }

    @Override
    public void requested(PeerId from, long request, byte[] content) {}

    @Override
    public void responded(long request, byte @Nullable [] content) {}

    @Override
    public void clocksDiffer(PeerId peer) {}

    @Override
    public void joined(PeerId peer) {}

    @Override
    public void left(PeerId peer) {}
}
