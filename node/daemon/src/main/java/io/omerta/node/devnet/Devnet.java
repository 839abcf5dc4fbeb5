package io.omerta.node.devnet;

import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.ConfigKey.LogFormat;
import io.omerta.node.config.ConfigKey.LogLevel;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.host.HostClock;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.ops.EventLog;
import io.omerta.node.peer.GracePeriod;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.node.proxy.FaultProxy;
import io.omerta.node.recording.Replay;
import io.omerta.node.service.NodeFolder;
import io.omerta.node.service.NodeRefusedException;
import io.omerta.node.service.RunningNode;
import io.omerta.node.service.StewardFile;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.crypto.Ed25519Signer;
import io.omerta.protocol.crypto.KeyPair;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.peer.ProtocolV3;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A network of nodes in one process, each with its own folder, keys, journal, socket and threads. Each folder is that of a
 * node like any other, which could also be started alone.
 */
public final class Devnet implements AutoCloseable {
    /** Enough for a consumer, a provider and five others whom they can ask. */
    public static final int NODES_MIN = 7;

    private static final long ACCOUNT_MICROS = 1_000_000_000;
    private static final long PATIENCE_NANOS = 60_000_000_000L;
    private static final long POLL_MILLIS = 50;

    /** What the nodes of a devnet have in their configuration. */
    private static final String CONFIG =
            """
            listen: {address: 127.0.0.1, port: 0}
            recording: {enabled: true}
            machines: {kind: process, price: 2}
            admin: {http: off}
            log: {level: warn}
            start: {listen: 0}
            witnesses: {enabled: true, known_for: 0}
            """;

    /** So that nobody who watches waits for gossip. */
    private static final String EAGER = CONFIG + "gossip: {keepalive: 500 ms, comparison: 2 s, request: 1 s}\n";

    private enum Ledger {
        V2,
        V3
    }

    private final List<NodeFolder> folders;
    private final List<RunningNode> running = new ArrayList<>();

    private Devnet(List<NodeFolder> folders) {
        this.folders = List.copyOf(folders);
    }

    /**
     * Makes the folders of a new network whose members get their money when they start.
     *
     * @param folder for them all; exists
     * @param nodes at least {@link #NODES_MIN}
     * @throws NodeRefusedException if it cannot be written or has such a network already
     */
    public static Devnet found(Path folder, int nodes) {
        return found(folder, nodes, EAGER);
    }

    /**
     * The same with nodes that rent out real machines.
     *
     * @param names whom machines' names are asked of, as in the configuration
     */
    public static Devnet foundWithMachines(Path folder, int nodes, String names) {
        return found(
                folder,
                nodes,
                EAGER.replace(
                        "{kind: process, price: 2}",
                        "{kind: qemu, allow_unconfined: true, count: 2, memory: 512 MiB, price: 2, names: \"" + names
                                + "\"}"));
    }

    private static Devnet found(Path folder, int nodes, String config) {
        SecureRandom random = new SecureRandom();
        List<byte[]> identities = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            byte[] identity = new byte[KeyPair.PRIVATE_KEY_BYTES];
            random.nextBytes(identity);
            identities.add(identity);
        }
        List<Signer> signers = identities.stream()
                .<Signer>map(identity -> new Ed25519Signer(KeyPair.ofPrivateKey(identity)))
                .toList();
        Founding founding =
                Founding.of(signers, ACCOUNT_MICROS, Map.of(), new Sha256Hasher(), System.currentTimeMillis());
        return found(
                folder,
                identities,
                new Founding(
                        founding.chains(), founding.journal(), founding.terms().withGrace(GracePeriod.DEFAULT)),
                config,
                Ledger.V3);
    }

    /**
     * Makes the folders of a network that has been thought out elsewhere. Its nodes gossip as seldom as usual.
     *
     * @param folder for them all; exists
     * @param identities private keys of the members
     * @param founding of the same members
     * @param microsPerHour price of their machines
     * @param withWitnesses false for a node's default
     * @throws NodeRefusedException as above
     */
    public static Devnet found(
            Path folder, List<byte[]> identities, Founding founding, long microsPerHour, boolean withWitnesses) {
        String config = CONFIG.replace("price: 2", "price: " + Amount.text(microsPerHour));
        return found(
                folder,
                identities,
                founding,
                withWitnesses ? config : config.replace("witnesses: {enabled: true", "witnesses: {enabled: auto"),
                Ledger.V2);
    }

    private static Devnet found(Path folder, List<byte[]> identities, Founding founding, String config, Ledger ledger) {
        SecureRandom random = new SecureRandom();
        byte[] key = new byte[NetworkKey.BYTES];
        random.nextBytes(key);
        Appointment first = new Appointment(founding.chains().get(0).owner(), new NetworkKey(key).networkId());
        NetworkTerms terms = ledger == Ledger.V2
                ? founding.terms()
                : NetworkTerms.usual()
                        .withGrace(GracePeriod.DEFAULT)
                        .withV3(NetworkTerms.V3.created(first, ACCOUNT_MICROS));
        List<NodeFolder> folders = new ArrayList<>();
        for (int i = 0; i < identities.size(); i++) {
            NodeFolder node = new NodeFolder(folder.resolve(name(i)));
            node.create(new NetworkKey(key), identities.get(i), null, random);
            node.remember(founding.journal());
            new StewardFile(node).write(first);
            node.found(founding.chains().get(i), terms);
            configure(node, config);
            folders.add(node);
        }
        return new Devnet(folders);
    }

    static String name(int node) {
        return "node-" + node;
    }

    private static void configure(NodeFolder node, String config) {
        try {
            Files.writeString(node.config(), config);
        } catch (IOException e) {
            throw new NodeRefusedException(node.config() + ": cannot be written: " + FileTrouble.reason(e), e);
        }
    }

    /**
     * Starts all nodes. The first one is whom the others ask, and the steward that admits them.
     *
     * @param log takes the warnings of all
     * @param proxy through which they reach each other, or null
     * @param clock of all nodes
     */
    public void start(PrintStream log, @Nullable FaultProxy proxy, HostClock clock) {
        for (int i = 0; i < folders.size(); i++) {
            NodeFolder folder = folders.get(i);
            NodeConfig config = NodeConfig.read(folder.config());
            if (proxy != null) {
                config = config.with(
                        ConfigKey.ADVERTISE,
                        List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), proxy.port(i))));
            }
            if (i > 0) {
                RunningNode first = running.get(0);
                int port = proxy == null ? first.port() : proxy.port(0);
                folder.introduce(List.of(new BootstrapPeer(first.peerId().toHex(), "127.0.0.1", port)));
            }
            running.add(RunningNode.start(new RunningNode.Start(
                    folder, config, null, clock, new EventLog(log, LogLevel.WARN, LogFormat.TEXT))));
            if (proxy != null) {
                proxy.attach(i, running.get(i).port());
            }
        }
        running.get(0)
                .peer()
                .command(new MemberCommand.Admit(
                                running.stream().map(RunningNode::peerId).toList())
                        .toInput());
    }

    /**
     * Waits until each node has a direct connection with every other, and its money.
     *
     * @throws NodeRefusedException if that takes longer than a minute
     */
    public void awaitConnections() throws InterruptedException {
        long until = System.nanoTime() + PATIENCE_NANOS;
        while (!running.stream().allMatch(node -> directPeers(node) == running.size() - 1 && hasMoney(node))) {
            if (System.nanoTime() - until > 0) {
                throw new NodeRefusedException("the nodes do not reach each other; this computer may be overloaded");
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private static boolean hasMoney(RunningNode node) {
        return node.look(peer -> ProtocolV3.ledger(peer)
                .map(ledger ->
                        ledger.node().history().ledger().account(node.peerId()).grantMicros() > 0)
                .orElse(true));
    }

    private static long directPeers(RunningNode node) {
        return node.meshStatus().peers().stream()
                .filter(peer -> peer.connected() && peer.relay() == null)
                .count();
    }

    /** The folders of the nodes, in their order. */
    public List<NodeFolder> folders() {
        return folders;
    }

    /** The running nodes. */
    public List<Member> members() {
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < running.size(); i++) {
            members.add(
                    new Member(name(i), running.get(i).peerId(), running.get(i).peer()));
        }
        return members;
    }

    /** Replays what a node has recorded, after it has stopped. */
    public Replay.Result replay(int node) {
        NodeFolder folder = folders.get(node);
        return folder.replay(folder.recording(), NodeConfig.read(folder.config()), null);
    }

    /** Stops one node, as its owner would. */
    public void stop(int node) {
        running.get(node).close();
    }

    /** Stops all nodes; not less thoroughly if the thread was interrupted. */
    @Override
    public void close() {
        boolean interrupted = Thread.interrupted();
        running.forEach(RunningNode::close);
        running.clear();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
