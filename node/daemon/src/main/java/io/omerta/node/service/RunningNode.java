package io.omerta.node.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.api.OwnerServer;
import io.omerta.node.api.Routes;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.InvalidConfigException;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.host.GuardedClock;
import io.omerta.node.host.HostClock;
import io.omerta.node.identity.Identity;
import io.omerta.node.identity.InvalidIdentityException;
import io.omerta.node.link.LinkListener;
import io.omerta.node.mesh.MeshStatus;
import io.omerta.node.ops.EventLog;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.peer.ReturnGate;
import io.omerta.node.peer.SessionBook;
import io.omerta.node.rent.api.RentalServices;
import io.omerta.node.rent.provider.HostedVm;
import io.omerta.node.rent.provider.ImageProgress;
import io.omerta.node.store.FileJournal;
import io.omerta.node.store.JournalException;
import io.omerta.node.udp.UdpMesh;
import io.omerta.node.wallet.WrongClock;
import io.omerta.protocol.gossip.GossipRefusal;
import io.omerta.protocol.peer.ChainRecovery;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.PeerRefusal;
import io.omerta.protocol.wire.PeerId;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A node that runs: everything that it consists of, opened in the order in which one needs the other. */
public final class RunningNode implements AutoCloseable {
    /**
     * What a node is started with.
     *
     * @param passphrase opens the identity; null if it is not sealed
     */
    public record Start(
            NodeFolder folder, NodeConfig config, char @Nullable [] passphrase, HostClock clock, EventLog log) {}

    /** After so long without a neighbour, the node opens its local API although its peer does not act. */
    private static final int ALONE_SECONDS = 2;

    /** The same with neighbours, whose answers as a rule let the peer act long before. */
    private static final int UNANSWERED_SECONDS = 30;

    private final Start start;
    private final LedgerServices ledger;
    private final EventLog log;
    private final GuardedClock clock;
    private final PrometheusRegistry registry = new PrometheusRegistry();

    private final SessionBook book = new SessionBook();
    private final NodeEnd ended = new NodeEnd(NodeMetrics.rejections(registry));
    private final long beganMillis = System.currentTimeMillis();
    private final PeerNames names;
    private final Neighbours neighbours;
    private final Providing providing;
    private final RentalServices office;
    private final LiveConfig settings;
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final Identity identity;
    private final JournalCare care;
    private final LedgerWatch invariants;
    private final Beginning beginning;
    private final LivePeer peer;
    private final Succession succession;
    private final ReturnGate<UdpMesh> gate;
    private final UdpMesh mesh;
    private final NetworkAccess access;
    private final NeighbourClocks clocks;
    private final NeighbourTerms neighbourTerms;
    private final Connectivity connectivity;
    private final NameExchange nameExchange;
    private volatile boolean leaves;
    private volatile boolean closed;
    private volatile boolean restarts;

    private RunningNode(Start start, Supplier<JsonNode> page) throws IOException {
        this.start = start;
        this.ledger = LedgerServices.of(start);
        this.settings = new LiveConfig(start, ledger);
        this.log = start.log();
        this.clock = new GuardedClock(start.clock());
        this.invariants = new LedgerWatch(log);
        this.names = start.folder().names();
        this.neighbours = new Neighbours(names, log, this::meetTwin);
        this.providing = new Providing(start, settings::get, names);
        NodeConfig config = settings.get();
        try {
            NodeFolder folder = start.folder();
            NodeExamination.requireRoom(folder);
            settings.requirePrograms();
            FileJournal file = opened(FileJournal.open(folder.journal(), folder.synced()));
            if (file.isDoubtful()) {
                folder.origin().doubt();
            }
            FolderFiles files = FolderFiles.require(folder, config, start.passphrase());
            this.identity = files.identity();
            LivePeer.Self self = files.self();
            ledger.open(file, self, this::opened);
            this.care = new JournalCare(
                    file,
                    this::ownPeer,
                    config.get(ConfigKey.JOURNAL_BYTES),
                    () -> NodeExamination.freeBytes(folder),
                    clock,
                    log);
            care.makeRoom();
            this.office = opened(RentalServices.open(providing.setup(neighbours), book));
            opened(providing.watch(office, book, this::stop));
            book.onFirst(PeerRefusal.ANOTHER_SELF.label(), this::doubt);
            book.onGossipRefused((from, reason) -> {
                if (reason == GossipRefusal.WRONG_TIME) {
                    neighbours.clockDiffers(from);
                }
            });
            book.onEarlierVersion(peer -> log.warn(
                    "a peer sends no payment gossip, and neither rents from the other until it does: its program knows only"
                            + " sessions of protocol v1 and has to be upgraded, or it is not ready yet after a start or a restore",
                    "peer",
                    names.text(peer)));
            LivePeer.Ports ports = new LivePeer.Ports(
                    care.journal(),
                    config.get(ConfigKey.RECORDING) ? opened(PeerSetup.recorder(folder, config)) : null,
                    office,
                    clock,
                    ended);
            boolean isCopy = folder.origin().isCopy();
            this.beginning = new Beginning(folder.origin(), config.get(ConfigKey.LISTENING_MILLIS), log);
            CompletableFuture<Void> acting = new CompletableFuture<>();
            CompletableFuture<NeighbourClocks> asking = new CompletableFuture<>();
            this.peer = opened(ledger.start(new LedgerServices.Launch(
                    self,
                    ports,
                    book,
                    beginning,
                    clock,
                    asking,
                    () -> acting.complete(null),
                    ended::end,
                    this::opened)));
            if (!ledger.bearsEarlierTime()) {
                NeighbourClocks.requireNotBehind(peer.nowMillis(), look(LivePeer::writtenMillis));
            }
            opened(care.watch(peer, own -> ledger.mayCheckpoint(this, own)));
            opened(new IdleWatch(folder, this::freeMemory).start());
            ledger.prepare(this);
            this.succession = new Succession(beganMillis, beginning.patience().copyMillis());
            this.gate = peer.connect(listener -> new ReturnGate<>(gateSetup(self), listener, this::openMesh));
            this.mesh = gate.link();
            PeerVersions.serve(mesh);
            if (ledger.asksFirst()) {
                var unused = acting.thenRun(gate::watch);
            }
            this.access = opened(new NetworkAccess(this, mesh, office, log));
            this.connectivity = opened(
                    new Connectivity(mesh, office.publicAddresses(), identity.peerId(), folder, config, names, log));
            this.clocks = opened(new NeighbourClocks(mesh, neighbours, clock, this::weightMicros, log));
            asking.complete(clocks);
            opened(Company.keep(peer, mesh, neighbours));
            this.neighbourTerms = new NeighbourTerms(peer, mesh, neighbours, names, log);
            ledger.serve(this, mesh, this::opened);
            book.findConflictsWith(this::conflict);
            new NodeMetrics(registry, this).watch(office);
            providing
                    .market()
                    .openRisks(peer, NodeFolder.inProtocol(identity.signer()))
                    .ifPresent(risks -> opened(ComplaintSharing.start(mesh, neighbours, risks)));
            opened(new MarketStatus(this).start());
            this.nameExchange = new NameExchange(this, log);
            opened(nameExchange.start());
            config.get(ConfigKey.HTTP).ifPresent(where -> opened(NodeHttp.open(where, registry, this)));
            Routes admin = new NodeAdmin(this, page).routes();
            OwnerServer server = OwnerServer.open(folder.machineSocket(), admin);
            office.answerOn(server);
            opened(() -> server.withdraw(admin));
            providing.follow(access);
            var unused = acting.thenRun(() -> serveMachines(true, isCopy));
            CompletableFuture.delayedExecutor(ALONE_SECONDS, TimeUnit.SECONDS).execute(() -> {
                if (!neighbours.areThere()) {
                    serveMachines(false, isCopy);
                }
            });
            CompletableFuture.delayedExecutor(UNANSWERED_SECONDS, TimeUnit.SECONDS)
                    .execute(() -> serveMachines(false, isCopy));
        } catch (IOException | RuntimeException e) {
            abandon();
            // If the peer has ended, as on a full disk, the step that failed has only found it gone.
            ended.throwIfFailed();
            throw e;
        }
        log.info("started", "peer", identity.peerId().toHex(), "port", Integer.toString(mesh.port()));
        office.hosting().confinement().ifPresent(how -> log.info("machines are rented out", "machines", how));
    }

    /**
     * Starts a node.
     *
     * @throws NodeRefusedException if it cannot run; nothing of it runs then, and nothing is lost
     */
    public static RunningNode start(Start start) {
        return start(start, NodeAdmin.NO_PAGE);
    }

    /** @param page gives the addresses of the owner's page, for {@code omerta open} */
    public static RunningNode start(Start start, Supplier<JsonNode> page) {
        start.folder().requireNode();
        try {
            return new RunningNode(start, page);
        } catch (JournalException e) {
            throw NodeRefusedException.of(String.valueOf(e.getMessage()), e, e.isPassing());
        } catch (InvalidIdentityException | InvalidConfigException e) {
            throw new NodeRefusedException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw NodeRefusedException.of(FileTrouble.describe(e), e, FileTrouble.isPassing(e));
        }
    }

    /** The heap shrinks only in a full collection, to which an idle node never comes. */
    private void freeMemory() {
        var unused = peer.look(any -> {
            ledger.dropCaches();
            System.gc();
            return true;
        });
    }

    private void doubt() {
        ended.end(beginning.doubt());
    }

    private ReturnGate.Setup gateSetup(LivePeer.Self self) {
        return new ReturnGate.Setup(self.identity(), beginning.patience(), start.clock(), peer, this::doubt, ended);
    }

    private void meetTwin(Neighbours.Twin twin) {
        var unused = peer.look(known -> {
            if (twin.isBelieved(neighbours.connected(), neighbour -> Succession.believedMicros(known, neighbour))) {
                boolean wasAway = gate.wasAwaySince(twin.beganMillis());
                succession
                        .ending(twin, peer.listening().isEmpty(), wasAway, peer.nowMillis())
                        .ifPresent(why -> ended.end(beginning.giveWay(why)));
            }
            return true;
        });
    }

    private CompletableFuture<Long> weightMicros(PeerId neighbour) {
        return peer.look(known ->
                known.money().map(money -> money.weightMicros(neighbour)).orElse(0L));
    }

    /** Paid sessions wait until the peer acts: what it repeats of its journal must move no VM. */
    private void serveMachines(boolean acts, boolean isCopy) {
        try {
            if (acts) {
                office.serve(mesh, peer, identity.peerId());
            } else {
                office.serveEarly(mesh, peer, identity.peerId(), isCopy);
            }
        } catch (IOException e) {
            ended.end(NodeRefusedException.of(FileTrouble.describe(e), e, FileTrouble.isPassing(e)));
        }
    }

    /** Machines that run here, and would end with the node. */
    int machines() {
        return office.size();
    }

    /** A warning if VMs run unconfined here. */
    Optional<String> unconfined() {
        return settings.unconfined();
    }

    /** That VMs are emulated, or have no default image. */
    List<String> providerWarnings() {
        return office.hosting().warnings();
    }

    NodeConfig config() {
        return settings.get();
    }

    JournalCare journalCare() {
        return care;
    }

    LedgerWatch invariants() {
        return invariants;
    }

    PrometheusRegistry metrics() {
        return registry;
    }

    UdpMesh mesh() {
        return mesh;
    }

    Providing providing() {
        return providing;
    }

    List<HostedVm> hosted() {
        return office.hosted();
    }

    private <T extends AutoCloseable> T opened(T part) {
        open.push(part);
        return part;
    }

    private LivePeer.Self ownPeer() {
        return PeerSetup.self(start.folder(), identity, config());
    }

    private UdpMesh openMesh(LinkListener listener) {
        try {
            return UdpMesh.open(
                    identity,
                    start.folder().network(),
                    NodeSettings.ofMesh(config(), start.folder()),
                    neighbours.before(office.before(listener)));
        } catch (IOException e) {
            throw NodeRefusedException.of(String.valueOf(e.getMessage()), e, FileTrouble.isPassing(e));
        }
    }

    boolean isStopping() {
        return leaves || closed || ended.isDone();
    }

    /** Why the node cannot take part in sessions now. */
    public List<String> troubles() {
        List<String> troubles = new ArrayList<>();
        if (isStopping()) {
            troubles.add("it is stopping");
        }
        Optional<String> wrongClock = wrongClock();
        if (!neighbours.areThere()) {
            troubles.add(access.out().orElse("no peer is connected"));
        }
        wrongClock.ifPresent(troubles::add);
        if (neighbours.areThere()) {
            // A neighbour that has just come is about to be asked.
            peer.listening()
                    .map(state -> state == ChainRecovery.State.ALONE ? ChainRecovery.State.ASKING : state)
                    .or(() -> gate.isAway() ? Optional.of(ChainRecovery.State.ASKING) : Optional.empty())
                    .filter(state -> state != ChainRecovery.State.CLOCK_IN_DOUBT || wrongClock.isEmpty())
                    .ifPresent(state -> troubles.add(state.meaning()));
        }
        clocks.trouble().filter(any -> !ledger.bearsEarlierTime()).ifPresent(troubles::add);
        troubles.addAll(office.troubles());
        return troubles;
    }

    /** Why a peer would not take this node's lock, whose money would then be tied up for the grace period. */
    private Optional<String> conflict(PeerId other) {
        return access.obstacle(other).or(() -> neighbourTerms.conflict(other)).or(() -> wrongClock()
                .filter(why -> ledger instanceof V3Services
                        || (neighbours.withOtherClocks().contains(other)
                                && WrongClock.isMeasured(clocks.offsetNanos()))));
    }

    /** What to tell the owner if most peers have another time. Under protocol v3 the node then signs no payment or lock. */
    Optional<String> wrongClock() {
        return neighbours.haveOtherClocks() && !clocks.wasRight()
                ? Optional.of(WrongClock.text(clocks.offsetNanos()))
                : Optional.empty();
    }

    public PeerId peerId() {
        return identity.peerId();
    }

    public Identity identity() {
        return identity;
    }

    public NodeFolder folder() {
        return start.folder();
    }

    public LivePeer peer() {
        return peer;
    }

    /** The port of the mesh. */
    public int port() {
        return mesh.port();
    }

    /** Sends something to a peer and waits until it comes back; nanoseconds. */
    long pingNanos(PeerId other) {
        long began = System.nanoTime();
        await(mesh.request(other, new byte[0], Duration.ofSeconds(5)));
        return System.nanoTime() - began;
    }

    Connectivity connectivity() {
        return connectivity;
    }

    LedgerServices ledger() {
        return ledger;
    }

    Admissions admissions() {
        return ledger.admissions(this);
    }

    /** @throws NodeRefusedException if the network runs protocol v2 */
    V3Services v3() {
        if (ledger instanceof V3Services v3) {
            return v3;
        }
        throw new NodeRefusedException(
                "this network does not run protocol v3; its steward can move it with \"omerta node migrate\"");
    }

    /** @throws NodeRefusedException if the network runs protocol v3 */
    Community community() {
        if (ledger instanceof V2Services v2) {
            return v2.community();
        }
        throw new NodeRefusedException("this network runs protocol v3, which has no reserve");
    }

    NeighbourTerms neighbourTerms() {
        return neighbourTerms;
    }

    /** Looks for a peer, and keeps it as a neighbour. */
    void call(PeerId other) {
        Company.call(mesh, other);
    }

    /** What the owner calls the peers. */
    PeerNames names() {
        return names;
    }

    NameExchange nameExchange() {
        return nameExchange;
    }

    NetworkAccess access() {
        return access;
    }

    /** False until the neighbours have confirmed the computer's clock. */
    boolean guardsClock() {
        return clock.guards();
    }

    /** By how much most neighbours' clocks are ahead of the computer's, if it is known. */
    OptionalLong clockOffsetNanos() {
        return clocks.offsetNanos();
    }

    List<PeerId> connected() {
        return neighbours.connected();
    }

    boolean isConnected(PeerId other) {
        return neighbours.areConnected(other);
    }

    Neighbours neighbours() {
        return neighbours;
    }

    /** All of whom the node has heard, neighbours or not. */
    List<PeerId> members() {
        return await(mesh.members());
    }

    /** How the mesh is now. */
    public MeshStatus meshStatus() {
        return await(mesh.status());
    }

    Map<PeerId, String> peerVersions() {
        return PeerVersions.ask(mesh, neighbours.connected());
    }

    /** Looks at the peer between two inputs. */
    public <T> T look(Function<Peer, T> question) {
        return await(peer.look(question));
    }

    private static <T> T await(Future<T> answer) {
        try {
            return answer.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NodeRefusedException("interrupted", e);
        } catch (ExecutionException e) {
            throw new NodeRefusedException(
                    String.valueOf(Objects.requireNonNull(e.getCause()).getMessage()), e);
        }
    }

    /**
     * Reads the configuration again and takes what a running node can take of it.
     *
     * @return the keys that need a restart
     * @throws InvalidConfigException if it cannot be read, or asks for VMs that cannot run here; nothing changes then
     */
    public List<String> reload() {
        return settings.reload(this, office);
    }

    ImageProgress imageProgress() {
        return office.hosting().imageProgress();
    }

    /** Lets {@link #awaitEnd} return. */
    public void stop() {
        ended.stop();
    }

    /** The same, and asks whoever runs the node to start it again. */
    void restart() {
        restarts = !ended.isDone();
        ended.stop();
    }

    /** Whether the node has ended only to be closed and started again. */
    public boolean isToRestart() {
        return restarts;
    }

    /**
     * Waits until the node is to stop, or has failed.
     *
     * @throws NodeRefusedException with the reason if it cannot go on
     * @throws IllegalStateException with the cause if that is a fault of the program
     */
    public void awaitEnd() throws InterruptedException {
        ended.await();
    }

    /** Stops at once, as in a crash. */
    public void halt() {
        peer.halt();
        abandon();
    }

    /** Stops on purpose: as {@link #close}, after the consumers of its VMs have had notice. */
    public synchronized void leave() {
        leaves = true;
        if (!closed && !office.hosted().isEmpty()) {
            log.info("giving notice", "VMs", Integer.toString(office.hosted().size()));
            providing.clear(office);
        }
        close();
    }

    /** Finishes what has arrived, brings everything to the disk and stops. */
    @Override
    public synchronized void close() {
        if (!closed) {
            log.info("stopping");
            office.hosting().rest();
            abandon();
            log.info("stopped");
        }
    }

    /** Closes whatever is open, the newest first. */
    private void abandon() {
        closed = true;
        for (AutoCloseable part = open.poll(); part != null; part = open.poll()) {
            try {
                part.close();
            } catch (Exception e) {
                log.warn("cannot be closed", "what", part.getClass().getSimpleName(), "why", "" + e.getMessage());
            }
        }
    }
}
