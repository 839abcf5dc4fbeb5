package io.omerta.sim.network.world;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.host.MachineFactory;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.peer.Frame;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.peer.v3.V3Observer;
import io.omerta.protocol.v3.exchange.Archive;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.statement.Refusal;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NodeLifecycle;
import io.omerta.sim.network.host.SimHost;
import io.omerta.sim.network.world.DutyOrder.Witnessing;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link World} on a simulated network: starts its nodes on their disks, connects them, restores them, and collects what the judge
 * needs. Owners act through {@link #command}.
 */
public final class FullNodes {
    private static final String ERRAND = "errand";
    private static final Input.Command CALL = new Input.Command("call of the ledger", new byte[0]);

    private final Network network;
    private final World world;
    private final Participants participants;
    private final WorldListener listener;
    private final SimHost host;
    private final Disks disks;
    private final Peers peers;
    private final Mishaps mishaps;
    private final Connections connections;
    private final Dossier dossier;
    /** By node: the one that runs, or ran last. */
    private final @Nullable RunningNode[] running;
    /** The nodes that have lost their disks since they last started. */
    private final BitSet stale = new BitSet();
    /** The nodes that were ever restored. They may wait for members that are not their neighbours. */
    private final BitSet restored = new BitSet();
    /** Of the honest peers that have stopped. */
    private final Map<Refusal, Long> earlierRefusals = new EnumMap<>(Refusal.class);
    /** A fault that takes a disk leaves the latest backup. */
    private long backupNanos = Mishap.NEVER;

    /** Null unless somebody watches. */
    private @Nullable LedgerSteps steps;

    public FullNodes(Network network, World world, WorldListener listener) {
        this.network = network;
        this.world = world;
        this.participants = world.participants();
        this.listener = listener;
        this.running = new RunningNode[participants.count()];
        this.dossier = new Dossier(this::honestNode);
        World.Wiring wiring = world.wiring();
        this.host = new SimHost(network, "protocol", new Starts(), wiring.options(), listener, wiring.eavesdropper());
        this.disks = new Disks(participants::newStore, host);
        this.peers = new Peers(world, disks, listener);
        this.mishaps = new Mishaps(network, participants, host, this);
        this.connections = new Connections(
                network,
                wiring.overlay(),
                (from, to) -> participants.isAwake(from) && mishaps.areLinked(from, to),
                wiring.retransmits(),
                this::tellOfLink,
                listener);
        host.route(mishaps);
        network.addLifecycle(new NodeLifecycle() {
            @Override
            public void onCrash(int node, boolean durableStateLost) {
                if (durableStateLost && node < participants.count()) {
                    replaceDisk(node);
                }
            }
        });
    }

    public void start() {
        host.start();
        connections.start();
        world.mishaps().forEach(this::suffer);
    }

    /** Adds to the world's mishaps. One that is due happens at once. */
    public void suffer(Mishap mishap) {
        mishaps.schedule(mishap);
    }

    /** Begins or ends an absence whose length is not known in advance. */
    public void setSuspended(int node, boolean isSuspended) {
        mishaps.setAway(node, false, isSuspended);
    }

    // ---- Reading, between two inputs of a node

    /** False while a node is down, and while its restart waits for the end of a pause. */
    public boolean isStarted(int node) {
        return host.machine(node) != null;
    }

    /** The peer that runs at a node, or ran last; empty before its first start. */
    public Optional<Peer> peer(int node) {
        return Optional.ofNullable(running[node]).map(own -> own.peer);
    }

    /** The same, unless the node has lost its disk since. */
    public Optional<Peer> peerOnPresentDisk(int node) {
        return stale.get(node) ? Optional.empty() : peer(node);
    }

    /** The ledger of a node that has started. */
    public LedgerNode ledger(int node) {
        return peer(node).orElseThrow().ledger().node();
    }

    /** Whether a node is taking again what its journal holds. */
    public boolean isReplaying(int node) {
        RunningNode own = running[node];
        return own != null && own.isReplaying;
    }

    /** Whether two nodes run and their messages could get through, whether or not they accept each other. */
    public boolean reachEachOther(int one, int other) {
        return mishaps.areTogether(one, other) && network.getsThrough(one, other) && network.getsThrough(other, one);
    }

    public Reader reader() {
        return world.rules().reader();
    }

    public Connections connections() {
        return connections;
    }

    public Dossier dossier() {
        return dossier;
    }

    /** How often honest nodes have refused statements, in all their lives. */
    public Map<Refusal, Long> refusals() {
        Map<Refusal, Long> all = new EnumMap<>(earlierRefusals);
        IntStream.range(0, running.length).forEach(node -> addRefusals(node, all));
        return all;
    }

    private void addRefusals(int node, Map<Refusal, Long> sums) {
        if (running[node] != null && participants.isHonest(node)) {
            ledger(node).refusals().forEach((why, count) -> sums.merge(why, count, Long::sum));
        }
    }

    private int honestNode(PeerId peer) {
        int node = participants.node(peer);
        return node >= 0 && participants.isHonest(node) ? node : -1;
    }

    /** Tells a playback of the statements and ledgers of honest nodes. The arguments are those of {@link LedgerSteps}. */
    public void watch(
            Function<PeerId, String> members,
            Function<Hash, Optional<String>> statements,
            List<PeerId> firstListed,
            WatchedLedgers.Listener spectator) {
        LedgerSteps.Host watched = new LedgerSteps.Host() {
            @Override
            public long nowNanos() {
                return network.kernel().now();
            }

            @Override
            public History history(int node) {
                return ledger(node).history();
            }

            @Override
            public PeerId peer(int node) {
                return participants.self(node).identity().peerId();
            }

            @Override
            public String name(PeerId peer) {
                return members.apply(peer);
            }
        };
        steps = new LedgerSteps(watched, statements, firstListed, spectator);
    }

    /** When a watched node first lost a firm payment for good. */
    public OptionalLong lossNanos() {
        return steps == null ? OptionalLong.empty() : steps.lossNanos();
    }

    // ---- Owners and outsiders

    /** At a suspended node a command waits. At one that is down it is lost. */
    public void command(int node, Input.Command command, long delayNanos) {
        host.command(node, command.name(), command.argument(), network.kernel().now() + delayNanos);
    }

    /** An owner's order about members and offices. The judge learns if it uses force. */
    public void order(int node, MemberCommand order) {
        if ((order instanceof MemberCommand.SetWitnesses term && term.isForced())
                || (order instanceof MemberCommand.Appoint appointment && appointment.isForced())) {
            dossier.forcedInOffice();
        }
        command(node, order.toInput(), 0);
    }

    /** The same of a {@linkplain Participants#isSteered steered} node about its duties. The judge learns of a witness that cheats. */
    public void order(int node, DutyOrder order) {
        RunningNode own = running[node];
        if (own != null) {
            at(node, inputs -> {
                if (order instanceof DutyOrder.Testify
                        || (order instanceof Witnessing how && how != Witnessing.TESTIFY)) {
                    dossier.cheatedAsWitness(node);
                }
                requireNonNull(own.duties)
                        .obey(order, ledger(node).history(), World.clockMillis(network.clockNanos(node)), inputs);
            });
        }
    }

    /** Whether a node has statements that it has sent to chosen peers only. */
    public boolean hasSignedForFew(int node) {
        return peers.standing(node).hasSignedForFew();
    }

    /** What a node does while it is a witness. */
    public Witnessing witnessing(int node) {
        return peers.standing(node).witnessing();
    }

    /** The time that a node would note in an invite that its owner takes now. Of two invites the later one holds. */
    public long nextChoiceMillis(int node) {
        long clockMillis = World.clockMillis(network.clockNanos(node));
        return peerOnPresentDisk(node)
                .map(peer -> peer.ledger().node().office().nextChoiceMillis(clockMillis))
                .orElse(clockMillis);
    }

    /** Runs an errand at a node after the commands given so far, and lets it hand the node inputs. A crash drops it. */
    public void at(int node, Consumer<Consumer<Input>> errand) {
        RunningNode own = running[node];
        if (own != null) {
            own.errands.add(errand);
            command(node, new Input.Command(ERRAND, new byte[0]), 0);
        }
    }

    /** Tells a node's owner that an errand has had no effect. */
    public void refuse(int node, String why) {
        listener.refused(node, why);
    }

    /** Gives a command within the present event, also to a suspended node. */
    public void commandAtOnce(int node, Input.Command command) {
        host.commandAtOnce(node, command);
    }

    /** Calls the ledger of an honest node that runs, within the present event. */
    public void callLedger(int node, Consumer<LedgerNode> call) {
        requireNonNull(running[node]).call = call;
        host.commandAtOnce(node, CALL);
    }

    /** A peer that has no node of the network. The caller gives it its inputs. */
    public Peer guest(Self self, HeapStore store, V3Observer observer) {
        return peers.honest(self, store, observer);
    }

    /** Sends a message in a participant's name. */
    public void send(int from, int to, Parcel payload) {
        mishaps.send(from, to, payload);
    }

    /** Sends a message from the first node after the participants. */
    public void sendFromOutside(int to, byte[] payload) {
        mishaps.send(participants.count(), to, new Parcel.Bytes(payload));
    }

    // ---- Disks and connections

    /** The ledger on a node's disk, for reading and copying. */
    public HeapStore store(int node) {
        return disks.store(node);
    }

    /** A node that is down has another owner from its next start on, who brings this disk. */
    public void replaceOwner(int node, HeapStore store) {
        disks.replace(node, store);
        addRefusals(node, earlierRefusals);
        running[node] = null;
        restored.clear(node);
        dossier.replaced(node, new Archive(store.copy(), world.rules().reader())::holds);
    }

    /** Keeps the journals of a long run short. */
    public void compactJournals() {
        IntStream.range(0, running.length)
                .filter(node -> running[node] != null && !stale.get(node))
                .forEach(host::compact);
    }

    void backUp(int node) {
        disks.backUp(node, network.kernel().now());
        listener.backedUp(node);
    }

    void restore(int node, long untilNanos) {
        backupNanos = untilNanos;
        network.control().crash(node, true);
        backupNanos = Mishap.NEVER;
        network.control().restart(node);
    }

    private void replaceDisk(int node) {
        OptionalLong made = disks.restore(node, backupNanos);
        stale.set(node);
        restored.set(node);
        if (participants.isHonest(node)) {
            dossier.restored(
                    node, new Archive(disks.store(node).copy(), world.rules().reader())::holds);
        }
        if (steps != null) {
            steps.restored(node);
        }
        listener.restored(node, made);
    }

    private void tellOfLink(int node, int neighbour, boolean isUp) {
        PeerId peer = participants.self(neighbour).identity().peerId();
        command(
                node,
                (isUp ? new PeerCommand.NeighbourJoined(peer) : new PeerCommand.NeighbourLeft(peer)).toInput(),
                0);
    }

    /** A live host keeps links to the members that a restored sole witness waits for. */
    private void connectNeeded(int node, PeerLedger ledger) {
        boolean waits = !ledger.node().office().unheardPeers().isEmpty();
        connections.need(
                node,
                waits
                        ? ledger.neededPeers().stream()
                                .map(participants::node)
                                .filter(other -> other >= 0)
                                .toList()
                        : List.of());
    }

    private final class Starts implements MachineFactory {
        @Override
        public Machine create(int node) {
            if (node >= participants.count()) {
                return (nowNanos, input, effects) -> {
                    if (input instanceof Input.MessageReceived message) {
                        Optional.ofNullable(Frame.envelope(message.payload()))
                                .ifPresent(participants::outsiderReceives);
                    }
                };
            }
            addRefusals(node, earlierRefusals);
            RunningNode started = new RunningNode(node);
            running[node] = started;
            stale.clear(node);
            return listener.starts(node, started);
        }

        @Override
        public List<byte[]> compacted(int node, long nowNanos, List<byte[]> journal) {
            return peers.compacted(node, journal);
        }
    }

    /** A node from one start to the next. */
    private final class RunningNode implements Machine, V3Observer {
        private final int node;
        private final boolean isHonest;
        private final boolean isSteered;
        private final Machine machine;
        private final @Nullable Peer peer;
        private final @Nullable FaultyDuties duties;
        private final Queue<Consumer<Consumer<Input>>> errands = new ArrayDeque<>(0);
        private boolean hasNews;
        private boolean isReplaying;
        private @Nullable Consumer<LedgerNode> call;

        RunningNode(int node) {
            this.node = node;
            this.isHonest = participants.isHonest(node);
            this.isSteered = participants.isSteered(node);
            this.hasNews = isHonest && stale.get(node);
            Peers.Started started = peers.start(node, isHonest || isSteered ? this : V3Observer.NONE);
            this.machine = started.machine();
            this.peer = started.peer();
            this.duties = started.duties();
        }

        @Override
        public void on(long nowNanos, Input input, Effects effects) {
            if (input instanceof Input.Command command && command.name().equals(ERRAND)) {
                Optional.ofNullable(errands.poll())
                        .ifPresent(errand -> errand.accept(given -> on(nowNanos, given, effects)));
                return;
            }
            isReplaying = input instanceof Input.Start;
            Consumer<LedgerNode> due = call;
            call = null;
            if (due == null) {
                machine.on(nowNanos, input, effects);
            } else {
                requireNonNull(peer).onLedger(nowNanos, due, effects);
            }
            isReplaying = false;
            if (isHonest && restored.get(node)) {
                connectNeeded(node, requireNonNull(peer).ledger());
            }
            if (hasNews) {
                hasNews = false;
                dossier.read(node, ledger(node).history());
                if (steps != null) {
                    steps.read(node);
                }
                listener.changed(node);
            }
        }

        @Override
        public void taken(Statement statement) {
            if (isSteered) {
                listener.shown(node, requireNonNull(ledger(node).history().fact(statement.id())));
            }
            if (isHonest && listener.matters(statement)) {
                hasNews = true;
                dossier.taken(node, ledger(node).history(), statement);
                if (steps != null) {
                    steps.taken(statement);
                }
                listener.taken(node, statement);
            }
        }

        @Override
        public void paid(PeerId payee, long micros, Hash payment) {
            listener.paid(node, payee, micros, payment);
        }

        @Override
        public void refused(String why) {
            listener.refused(node, why);
        }
    }
}
