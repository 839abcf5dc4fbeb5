package io.omerta.node.devnet;

import io.omerta.node.compute.ProcessMachines;
import io.omerta.node.compute.Rentals;
import io.omerta.node.host.HostClock;
import io.omerta.node.host.HostListener;
import io.omerta.node.link.Link;
import io.omerta.node.link.LinkListener;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.peer.SessionBook;
import io.omerta.node.recording.Recorder;
import io.omerta.node.rent.api.RentalServices;
import io.omerta.protocol.crypto.CachingVerifier;
import io.omerta.protocol.crypto.Ed25519Signer;
import io.omerta.protocol.crypto.Ed25519Verifier;
import io.omerta.protocol.crypto.KeyPair;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.SessionLimits;
import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

/** Seven whole nodes with real keys, journals and stores on the disk, on links within the process. */
public final class TestNetwork implements AutoCloseable {
    public static final int NODES = 7;

    final FoundedChains founding;
    final List<LivePeer.Self> selves = new ArrayList<>();
    public final List<Member> members = new ArrayList<>();
    final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final Path folder;
    private final Hub hub = new Hub();
    private final List<List<AutoCloseable>> open = new ArrayList<>();

    /** The members have money once all run and are {@linkplain #admit admitted}. */
    public TestNetwork(Path folder, Map<String, Value> parameters) {
        this.folder = folder;
        List<Signer> signers = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            byte[] secret = new byte[KeyPair.PRIVATE_KEY_BYTES];
            secret[0] = (byte) (i + 1);
            signers.add(new Ed25519Signer(KeyPair.ofPrivateKey(secret)));
        }
        founding = FoundedChains.of(signers, parameters);
        TreeMap<PeerId, Long> believed = new TreeMap<>();
        signers.forEach(signer -> believed.put(signer.peerId(), ProtocolRule.INTRODUCED_TRUST.standard()));
        for (int i = 0; i < NODES; i++) {
            selves.add(new LivePeer.Self(
                    identity(signers.get(i)),
                    founding.chains().get(i),
                    founding.terms(),
                    SessionLimits.OF_NODE,
                    believed,
                    2_000_000));
            open.add(new ArrayList<>());
        }
    }

    private static NodeIdentity identity(Signer signer) {
        return new NodeIdentity(
                signer,
                new Sha256Hasher(),
                new CachingVerifier(new Ed25519Verifier(100), 1_000),
                ByteString.of(signer.peerId().toByteArray()));
    }

    /** Returns when each has its grant. */
    public void admit() throws InterruptedException, StepFailedException {
        FoundedChains.admit(members);
    }

    /** Starts a node in its folder, or starts it again. */
    public void start(int node) throws IOException {
        start(node, UnaryOperator.identity());
    }

    /** @param links may disturb what the node sends */
    void start(int node, UnaryOperator<Link> links) throws IOException {
        Rentals rentals = new Rentals(
                new ProcessMachines(),
                folder.resolve("machines-" + node),
                provider -> true,
                trouble -> failures.add(new IllegalStateException(trouble)));
        SessionBook book = new SessionBook();
        book.listen(rentals);
        rentals.serve(start(node, links, rentals, book, UnaryOperator.identity())::command);
    }

    /** Starts a node that answers for its machines as a real provider does, but makes none. */
    public RentalServices startProvider(int node, RentalServices.Setup setup) throws IOException {
        SessionBook book = new SessionBook();
        RentalServices office = RentalServices.open(setup, book);
        start(node, UnaryOperator.identity(), office, book, office::before);
        return office;
    }

    private <M extends ComputePort & AutoCloseable> LivePeer start(
            int node, UnaryOperator<Link> outward, M machines, SessionBook book, UnaryOperator<LinkListener> door)
            throws IOException {
        PeerDisk disk = PeerDisk.open(folder.resolve("disk-" + node));
        Files.deleteIfExists(recording(node));
        Recorder recorder = Recorder.begin(recording(node), 100 << 20);
        HostListener listener = new HostListener() {
            @Override
            public void failed(Throwable cause) {
                failures.add(cause);
            }
        };
        LivePeer.Self self = selves.get(node);
        LivePeer peer = LivePeer.start(
                self,
                new LivePeer.Ports(disk.journal(), recorder, machines, HostClock.system(), listener, disk.store()),
                book);
        peer.connect(links -> outward.apply(hub.join(self.identity().peerId(), door.apply(links))));
        open.set(node, List.of(peer, machines, recorder, disk));
        Member member = new Member("node-" + node, self.identity().peerId(), peer);
        if (node < members.size()) {
            members.set(node, member);
        } else {
            members.add(member);
        }
        return peer;
    }

    void stop(int node) throws Exception {
        for (AutoCloseable part : open.get(node)) {
            part.close();
        }
        open.set(node, List.of());
    }

    Path recording(int node) {
        return folder.resolve("recording-" + node);
    }

    @Override
    public void close() throws Exception {
        for (int node = 0; node < NODES; node++) {
            stop(node);
        }
        hub.close();
    }
}
