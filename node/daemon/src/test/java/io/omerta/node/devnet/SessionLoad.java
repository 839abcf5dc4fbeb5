package io.omerta.node.devnet;

import com.sun.management.OperatingSystemMXBean;
import io.omerta.node.compute.Machines;
import io.omerta.node.compute.Rentals;
import io.omerta.node.host.HostClock;
import io.omerta.node.host.HostListener;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.identity.Identity;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.mesh.MeshSettings;
import io.omerta.node.noise.StaticKey;
import io.omerta.node.peer.LiveLedger;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.peer.SessionBook;
import io.omerta.node.service.ProtocolIdentities;
import io.omerta.node.udp.UdpMesh;
import io.omerta.node.udp.UdpSettings;
import io.omerta.protocol.crypto.Ed25519Signer;
import io.omerta.protocol.crypto.KeyPair;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.session.SessionLimits;
import io.omerta.protocol.transaction.ComputeNatives;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Messages of sessions that live nodes take for a second of processor time: {@code .ci/bench node [ROUNDS]}.
 *
 * <p>Seven peers with real keys, journals and stores that are synced to the disk, and the encrypted mesh on the loopback interface go
 * through whole sessions: lock, metering, closing. In a round each rents twice from each other one. ROUNDS
 * rounds warm the compiler up, and as many more are measured. Each half lasts until all peers have
 * the same ledger.
 *
 * <p>Counted are the messages that reach a machine; the time is that of senders and receivers together, gossip and the kernel's part included.
 * Only the rented machines are stand-ins, and the limits on requests and open sessions are lifted.
 */
public final class SessionLoad {
    private static final int NODES = Devnet.NODES_MIN;
    private static final long RATE_MICROS = 2_000_000;

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final List<Member> members = new ArrayList<>();
    private final List<UdpMesh> meshes = new ArrayList<>();
    private final Owners owners = new Owners(members, 30_000);
    private long sessions;

    private SessionLoad() {}

    public static void main(String[] arguments) throws Exception {
        Path folder = Files.createTempDirectory("omerta-load-");
        SessionLoad load = new SessionLoad();
        try {
            load.start(folder);
            load.measure(arguments.length == 0 ? 20 : Integer.parseInt(arguments[0]));
        } finally {
            for (AutoCloseable part : load.open) {
                part.close();
            }
            try (Stream<Path> content = Files.walk(folder)) {
                for (Path path : content.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }

    private void start(Path folder) throws Exception {
        List<Identity> identities = IntStream.range(0, NODES)
                .mapToObj(node -> ByteBuffer.allocate(KeyPair.PRIVATE_KEY_BYTES)
                        .putInt(node + 1)
                        .array())
                .map(secret -> new Identity(KeyPair.ofPrivateKey(secret), StaticKey.ofPrivateKey(secret)))
                .toList();
        List<Signer> signers = identities.stream().<Signer>map(Identity::signer).toList();
        FoundedChains founding = FoundedChains.of(signers, Map.of("REQUESTS", new Value.Int(10_000)));
        TreeMap<PeerId, Long> believed = new TreeMap<>();
        signers.forEach(signer -> believed.put(signer.peerId(), ProtocolRule.INTRODUCED_TRUST.standard()));
        for (int node = 0; node < NODES; node++) {
            LivePeer.Self self = new LivePeer.Self(
                    ProtocolIdentities.of(signers.get(node)),
                    founding.chains().get(node),
                    founding.terms(),
                    limits(),
                    believed,
                    RATE_MICROS);
            start(Files.createDirectory(folder.resolve(Devnet.name(node))), identities.get(node), self);
        }
        for (UdpMesh mesh : meshes) {
            while (mesh.status().get().peers().stream()
                            .filter(peer -> peer.connected())
                            .count()
                    < NODES - 1) {
                Thread.sleep(50);
            }
        }
        FoundedChains.admit(members);
    }

    private void start(Path folder, Identity identity, LivePeer.Self self) throws IOException {
        PeerDisk disk = PeerDisk.open(folder);
        open.push(disk);
        Rentals rentals =
                new Rentals(new KeysOnly(), folder.resolve("machines"), provider -> true, System.err::println);
        open.push(rentals);
        SessionBook book = new SessionBook();
        book.listen(rentals);
        HostListener listener = new HostListener() {
            @Override
            public void failed(Throwable cause) {
                cause.printStackTrace();
            }
        };
        LivePeer peer = LivePeer.start(
                self,
                new LivePeer.Ports(disk.journal(), null, rentals, HostClock.system(), listener, disk.store()),
                book);
        open.push(peer);
        UdpSettings settings = new UdpSettings(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                meshes.stream()
                        .map(mesh -> new BootstrapPeer("", "127.0.0.1", mesh.port()))
                        .toList(),
                null,
                MeshSettings.DEFAULT);
        meshes.add(peer.connect(links -> {
            try {
                return UdpMesh.open(identity, new NetworkKey(new byte[NetworkKey.BYTES]), settings, links);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }));
        rentals.serve(peer::command);
        members.add(new Member(Devnet.name(members.size()), identity.peerId(), peer));
    }

    private static SessionLimits limits() {
        return new SessionLimits(8_192, true, 4_096, 256, 4_096, 512 << 10, 256 << 10);
    }

    private void measure(int rounds) throws Exception {
        measure("warming up", rounds);
        measure("measured", rounds);
    }

    private void measure(String name, int rounds) throws Exception {
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        long messagesBefore = messages();
        long threadsBefore = threadNanos();
        long processBefore = system.getProcessCpuTime();
        for (int turn = 0; turn < rounds * 2 * (NODES - 1); turn++) {
            rentAtOnce(1 + turn % (NODES - 1));
        }
        awaitStatements();
        long messages = messages() - messagesBefore;
        System.out.printf(
                Locale.ROOT,
                "%s: %,d messages, %,.0f per CPU second of the nodes' threads, %,.0f of the process%n",
                name,
                messages,
                1e9 * messages / (threadNanos() - threadsBefore),
                1e9 * messages / (system.getProcessCpuTime() - processBefore));
    }

    /** Each node rents from the one so many places after it. */
    private void rentAtOnce(int distance) throws Exception {
        List<Hash> ids = new ArrayList<>();
        for (int node = 0; node < NODES; node++) {
            ByteString salt = ByteString.of(
                    ByteBuffer.allocate(Long.BYTES).putLong(sessions++).array());
            ids.add(SessionId.of(members.get(node).id(), salt, new Sha256Hasher()));
            owners.trigger(
                    node,
                    new SessionKey("00@2", ids.get(node), "Consumer"),
                    "lock",
                    salt,
                    members.get((node + distance) % NODES).id(),
                    new Value.Int(1_000_000),
                    new Value.Int(RATE_MICROS),
                    new Value.Timestamp(System.currentTimeMillis() + 3_600_000),
                    ValueList.of());
        }
        for (int node = 0; node < NODES; node++) {
            SessionKey used = new SessionKey("01@2", ids.get(node), "Consumer");
            owners.awaitState(node, new SessionKey("00@2", ids.get(node), "Consumer"), "LOCKED", "DONE");
            owners.awaitState(node, used, "METERED");
            owners.trigger(node, used, "stop", new Value.EnumMember("DONE"));
        }
        for (int node = 0; node < NODES; node++) {
            owners.awaitState(node, new SessionKey("02@3", ids.get(node), "Consumer"), "PAID");
        }
    }

    /** Until all ledgers hold the same accounts. */
    private void awaitStatements() throws Exception {
        owners.await(
                "all have the same ledger",
                () -> members.stream()
                                .map(member -> new LiveLedger(member.peer())
                                        .read(own -> Map.copyOf(
                                                own.node().history().ledger().accounts())))
                                .distinct()
                                .count()
                        == 1);
    }

    private long messages() {
        return members.stream()
                .flatMap(member -> member.peer().book().messages().values().stream())
                .mapToLong(Long::longValue)
                .sum();
    }

    /** Of all threads but the compiler's, the collector's and this one, which only waits. */
    private static long threadNanos() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return Arrays.stream(threads.getAllThreadIds())
                        .map(threads::getThreadCpuTime)
                        .sum()
                - threads.getCurrentThreadCpuTime();
    }

    /** Machines that are nothing but a key. */
    private static final class KeysOnly implements Machines {
        @Override
        public Running create(Hash session, Path folder) {
            Signer signer = new Ed25519Signer(KeyPair.ofPrivateKey(session.toByteArray()));
            return new Running() {
                @Override
                public PeerId key() {
                    return signer.peerId();
                }

                @Override
                public String endpoint() {
                    return "nowhere";
                }

                @Override
                public Optional<Signature> answer(Hash asked, ByteString nonce) {
                    return Optional.of(signer.sign(ComputeNatives.statement(asked, nonce, new Sha256Hasher())));
                }
            };
        }

        @Override
        public void remove(Hash session, Path folder) {}
    }
}
