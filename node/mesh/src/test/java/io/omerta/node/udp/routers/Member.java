package io.omerta.node.udp.routers;

import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.identity.Identity;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.link.LinkListener;
import io.omerta.node.mesh.MeshSettings;
import io.omerta.node.mesh.MeshStatus;
import io.omerta.node.noise.StaticKey;
import io.omerta.node.relay.RelayLimits;
import io.omerta.node.udp.UdpMesh;
import io.omerta.node.udp.UdpSettings;
import io.omerta.protocol.crypto.KeyPair;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * A program that runs members of a mesh, given as {@code number@address}, and writes a line {@code number other direct} or
 * {@code number other relayed} whenever that changes. It ends with its standard input.
 */
final class Member {
    /** Addresses of the members that relay and that all others ask first; they have the numbers from 1 on. */
    static final List<String> RELAYS = List.of("192.0.2.1", "198.51.100.1", "203.0.113.1");

    /** A further one that relays, which has both families of addresses. */
    static final int RELAY_FOR_BOTH = 10;

    static final int PORT = 9999;

    private static final int NUMBER_MAX = 24;
    private static final long LOOK_NANOS = 200_000_000;

    private Member() {}

    private static Identity identity(int number) {
        byte[] secret = new byte[StaticKey.BYTES];
        Arrays.fill(secret, (byte) number);
        return new Identity(KeyPair.ofPrivateKey(secret), StaticKey.ofPrivateKey(secret));
    }

    public static void main(String[] members) throws IOException {
        Map<Integer, UdpMesh> meshes = new LinkedHashMap<>();
        for (String member : members) {
            int at = member.indexOf('@');
            int number = Integer.parseInt(member.substring(0, at));
            meshes.put(number, open(number, member.substring(at + 1)));
        }
        Thread watching = new Thread(() -> watch(meshes));
        watching.setDaemon(true);
        watching.start();
        System.in.transferTo(OutputStream.nullOutputStream());
    }

    private static void watch(Map<Integer, UdpMesh> meshes) {
        Map<PeerId, Integer> numbers = new HashMap<>();
        for (int number = 1; number <= NUMBER_MAX; number++) {
            numbers.put(identity(number).peerId(), number);
        }
        Map<String, String> told = new HashMap<>();
        while (true) {
            meshes.forEach((number, mesh) -> {
                for (MeshStatus.Peer peer : mesh.status().join().peers()) {
                    String pair = number + " " + numbers.get(peer.peer());
                    String way = !peer.connected() ? "apart" : peer.relay() == null ? "direct" : "relayed";
                    if (!way.equals(told.put(pair, way))) {
                        System.out.println(pair + " " + way);
                    }
                }
            });
            LockSupport.parkNanos(LOOK_NANOS);
        }
    }

    private static UdpMesh open(int number, String address) throws IOException {
        boolean relays = number <= RELAYS.size() || number == RELAY_FOR_BOTH;
        List<BootstrapPeer> others = Stream.concat(RELAYS.stream(), Stream.of(Routers.ipv6(RELAY_FOR_BOTH)))
                .filter(relay -> !relay.equals(address))
                .map(relay -> new BootstrapPeer("", relay, PORT))
                .toList();
        MeshSettings settings = relays ? MeshSettings.DEFAULT : MeshSettings.DEFAULT.relaying(RelayLimits.OFF);
        return UdpMesh.open(
                identity(number),
                new NetworkKey(new byte[NetworkKey.BYTES]),
                new UdpSettings(new InetSocketAddress(address, PORT), others, null, settings),
                new LinkListener() {
                    @Override
                    public void received(PeerId from, byte[] message) {}

                    @Override
                    public void joined(PeerId peer) {}

                    @Override
                    public void left(PeerId peer) {}
                });
    }
}
