package io.omerta.node.devnet;

import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.ConfigKey.LogFormat;
import io.omerta.node.config.ConfigKey.LogLevel;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.folder.StewardFile;
import io.omerta.node.host.HostClock;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.maintenance.FolderReplay;
import io.omerta.node.ops.EventLog;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.peer.LiveLedger;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.node.proxy.FaultProxy;
import io.omerta.node.recording.Replay;
import io.omerta.node.service.RunningNode;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.wire.ByteString;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A network of nodes in one process, each with its own folder, keys, journal, socket and threads. Each folder is that of a
 * node like any other, which could also be started alone.
 */
public final class Devnet implements AutoCloseable {
    /** Enough for a consumer, a provider and five others whom they can ask. */
    public static final int NODES_MIN = 7;

    private static final long PATIENCE_NANOS = 60_000_000_000L;
    private static final long POLL_MILLIS = 50;

    /** What the nodes of a devnet have in their configuration, whatever it is for. */
    private static final String CONFIG = """
            listen: {address: 127.0.0.1, port: 0}
            admin: {http: off}
            log: {level: warn}
            """;

    private final Founding founding;
    private final List<NodeFolder> folders;
    private final List<RunningNode> running = new CopyOnWriteArrayList<>();

    private Devnet(Founding founding, List<NodeFolder> folders) {
        this.founding = founding;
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
        return found(folder, Founding.drawn(nodes), "{kind: process, price: 2}");
    }

    /**
     * The same with nodes that rent out real machines.
     *
     * @param names whom machines' names are asked of, as in the configuration
     */
    public static Devnet foundWithMachines(Path folder, int nodes, String names) {
        return found(
                folder,
                Founding.drawn(nodes),
                "{kind: qemu, allow_unconfined: true, count: 2, memory: 512 MiB, price: 2, names: \"" + names + "\"}");
    }

    /**
     * Makes the folders of a network that has been thought out elsewhere.
     *
     * @param folder for them all; exists
     * @param machines the value of that key in each node's configuration
     * @throws NodeRefusedException as above
     */
    public static Devnet found(Path folder, Founding founding, String machines) {
        return found(folder, founding, machines, "{}");
    }

    /** The same with that value of the key {@code rules}. */
    public static Devnet found(Path folder, Founding founding, String machines, String rules) {
        return foundWith(
                folder, founding, "recording: {enabled: true}\nmachines: " + machines + "\nrules: " + rules + "\n");
    }

    /** @param settings lines of each node's configuration, without the keys {@code listen}, {@code admin} and {@code log} */
    public static Devnet foundWith(Path folder, Founding founding, String settings) {
        SecureRandom random = new SecureRandom();
        byte[] secret = new byte[NetworkKey.BYTES];
        random.nextBytes(secret);
        NetworkKey key = new NetworkKey(secret);
        Appointment first = new Appointment(founding.steward(), key.networkId());
        NetworkTerms terms = founding.terms(first);
        List<NodeFolder> folders = new ArrayList<>();
        for (ByteString identity : founding.privateKeys()) {
            NodeFolder node = new NodeFolder(folder.resolve(name(folders.size())));
            Signer signer = node.create(key, identity.toByteArray(), null, random);
            new StewardFile(node).write(first);
            node.found(Chain.begin(founding.timeMillis(), signer, new Sha256Hasher()), terms);
            configure(node, CONFIG + settings);
            folders.add(node);
        }
        return new Devnet(founding, folders);
    }

    /** Of a node and its folder. */
    public static String name(int node) {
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
     * Starts all nodes. The first one is whom the others ask. The steward admits them.
     *
     * @param log takes the warnings of all
     * @param proxy through which they reach each other, or null
     * @param clock of all nodes
     */
    public void start(PrintStream log, @Nullable FaultProxy proxy, HostClock clock) {
        start(any -> log, proxy, clock);
    }

    /** The same with a log for each node. */
    public void start(IntFunction<PrintStream> logs, @Nullable FaultProxy proxy, HostClock clock) {
        for (int i = 0; i < folders.size(); i++) {
            NodeConfig config = NodeConfig.read(folders.get(i).config());
            if (proxy != null) {
                config = config.with(
                        ConfigKey.ADVERTISE,
                        List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), proxy.port(i))));
            }
            if (i > 0) {
                introduce(i, 0, proxy == null ? running.get(0).port() : proxy.port(0));
            }
            running.add(run(i, config, logs.apply(i), clock));
            if (proxy != null) {
                proxy.attach(i, running.get(i).port());
            }
        }
        LivePeer steward =
                running.get(founding.members().indexOf(founding.steward())).peer();
        if (founding.witnesses().isEmpty()) {
            steward.command(new MemberCommand.Admit(founding.members()).toInput());
        } else {
            // These admissions propose no witnesses, so the steward alone signs off for those of the founding.
            founding.members()
                    .forEach(member ->
                            steward.command(new LedgerCommand.Grant(member, founding.grantMicros()).toInput()));
            steward.command(new MemberCommand.SetWitnesses(founding.witnesses()).toInput());
        }
    }

    private RunningNode run(int node, NodeConfig config, PrintStream log, HostClock clock) {
        return RunningNode.start(new RunningNode.Start(
                folders.get(node), config, null, clock, new EventLog(log, LogLevel.WARN, LogFormat.TEXT)));
    }

    private void introduce(int node, int to, int port) {
        folders.get(node)
                .introduce(List.of(new BootstrapPeer(running.get(to).peerId().toHex(), "127.0.0.1", port)));
    }

    /** Lets a stopped node ask a running one first. Each start takes a new port, so the one that it has asked before may be elsewhere. */
    public void introduce(int node, int to) {
        introduce(node, to, running.get(to).port());
    }

    /**
     * Starts a stopped node again, without a proxy.
     *
     * @throws NodeRefusedException if it cannot run
     */
    public void restart(int node, PrintStream log, HostClock clock) {
        running.set(node, run(node, NodeConfig.read(folders.get(node).config()), log, clock));
    }

    /** A node in its latest life in this process, which may be over. */
    public RunningNode node(int node) {
        return running.get(node);
    }

    /**
     * Waits until each node has a direct connection with every other, and knows the grants and the witnesses.
     *
     * @throws NodeRefusedException if that takes longer than a minute
     */
    public void awaitConnections() throws InterruptedException {
        long until = System.nanoTime() + PATIENCE_NANOS;
        while (!running.stream().allMatch(node -> directPeers(node) == running.size() - 1 && knowsFounding(node))) {
            if (System.nanoTime() - until > 0) {
                throw new NodeRefusedException("the nodes do not reach each other; this computer may be overloaded");
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private boolean knowsFounding(RunningNode node) {
        return new LiveLedger(node.peer()).read(own -> {
            History history = own.node().history();
            return running.stream()
                            .allMatch(member ->
                                    history.ledger().account(member.peerId()).grantMicros() == founding.grantMicros())
                    && (founding.witnesses().isEmpty()
                            || Set.copyOf(history.members().witnesses()).equals(Set.copyOf(founding.witnesses())));
        });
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
        return new FolderReplay(folder).run(folder.recording(), NodeConfig.read(folder.config()), null);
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
