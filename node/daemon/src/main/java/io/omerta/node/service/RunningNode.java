package io.omerta.node.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.admin.AdministeredNode;
import io.omerta.node.admin.NodeAdmin;
import io.omerta.node.api.OwnerServer;
import io.omerta.node.api.Routes;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.InvalidConfigException;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.earnings.EarningsFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.folder.PeerNames;
import io.omerta.node.host.GuardedClock;
import io.omerta.node.host.HostClock;
import io.omerta.node.host.Recurring;
import io.omerta.node.identity.Identity;
import io.omerta.node.identity.InvalidIdentityException;
import io.omerta.node.ledger.FolderFiles;
import io.omerta.node.ledger.IdleWatch;
import io.omerta.node.ledger.JournalCare;
import io.omerta.node.ledger.JournalOwner;
import io.omerta.node.ledger.LedgerWatch;
import io.omerta.node.ledger.PeerSetup;
import io.omerta.node.ledger.V3Folder;
import io.omerta.node.link.LinkListener;
import io.omerta.node.market.ComplaintSharing;
import io.omerta.node.market.LimitLog;
import io.omerta.node.market.Providing;
import io.omerta.node.membership.NameExchange;
import io.omerta.node.membership.NetworkAccess;
import io.omerta.node.membership.NodeMembers;
import io.omerta.node.membership.StewardPolicy;
import io.omerta.node.mesh.MeshStatus;
import io.omerta.node.migration.BaseWatch;
import io.omerta.node.migration.FolderImport;
import io.omerta.node.migration.V3Migration;
import io.omerta.node.monitoring.MarketStatus;
import io.omerta.node.monitoring.NodeHttp;
import io.omerta.node.monitoring.NodeMetrics;
import io.omerta.node.monitoring.V3Metrics;
import io.omerta.node.neighbours.Company;
import io.omerta.node.neighbours.Connectivity;
import io.omerta.node.neighbours.NeighbourClocks;
import io.omerta.node.neighbours.NeighbourTerms;
import io.omerta.node.neighbours.Neighbours;
import io.omerta.node.neighbours.NodeSettings;
import io.omerta.node.neighbours.PeerVersions;
import io.omerta.node.ops.EventLog;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.peer.LiveLedger;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.peer.SessionBook;
import io.omerta.node.rent.api.RentalServices;
import io.omerta.node.rent.provider.HostedVm;
import io.omerta.node.rent.provider.ImageProgress;
import io.omerta.node.store.FileJournal;
import io.omerta.node.store.JournalException;
import io.omerta.node.udp.UdpMesh;
import io.omerta.node.wallet.PastMoney;
import io.omerta.node.wallet.WrongClock;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.wire.PeerId;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A node that runs: everything that it consists of, opened in the order in which one needs the other. */
public final class RunningNode implements AdministeredNode, AutoCloseable {
    /**
     * What a node is started with.
     *
     * @param passphrase opens the identity; null if it is not sealed
     */
    public record Start(
            NodeFolder folder, NodeConfig config, char @Nullable [] passphrase, HostClock clock, EventLog log) {}

    private static final Duration TERMS_PERIOD = Duration.ofSeconds(3);

    private final Start start;
    private final V3Folder history;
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
    private final LivePeer peer;
    private final LiveLedger ledger;
    private final Optional<PastMoney> past;
    private final Optional<V3Migration> migration;
    private final Optional<BaseWatch> baseWatch;
    private final UdpMesh mesh;
    private final NetworkAccess access;
    private final NeighbourClocks clocks;
    private final NeighbourTerms neighbourTerms;
    private final Connectivity connectivity;
    private final NameExchange nameExchange;
    private final StewardPolicy policy;
    private volatile boolean leaves;
    private volatile boolean closed;
    private volatile boolean restarts;

    private RunningNode(Start start, Supplier<JsonNode> page, Runnable shrinkHeap) throws IOException {
        this.start = start;
        start.folder().requireRoom();
        new FolderImport(start.folder(), start.passphrase()).run(start.log()::warn);
        this.history = new V3Folder(start.folder(), start.clock(), start.log());
        this.settings = new LiveConfig(start);
        this.log = start.log();
        this.clock = new GuardedClock(start.clock());
        this.invariants = new LedgerWatch(log);
        this.names = start.folder().names();
        this.neighbours = new Neighbours(names, log, this::meetTwin);
        this.providing = new Providing(start.folder(), settings::get, names, start.clock(), log);
        NodeConfig config = settings.get();
        try {
            NodeFolder folder = start.folder();
            settings.requirePrograms();
            FileJournal file = opened(FileJournal.open(folder.journal(), folder.synced()));
            if (file.isDoubtful()) {
                folder.origin().doubt();
            }
            FolderFiles files = FolderFiles.require(folder, config, start.passphrase());
            this.identity = files.identity();
            LivePeer.Self self = files.self();
            JournalOwner.require(identity.peerId(), folder.journal(), file.readAll());
            this.past = files.past();
            this.baseWatch = self.terms().awaitsBase() ? Optional.of(new BaseWatch(this, log)) : Optional.empty();
            history.open(file, self, this::opened);
            this.care = new JournalCare(
                    file, this::ownPeer, config.get(ConfigKey.JOURNAL_BYTES), folder::freeBytes, clock, log);
            care.makeRoom();
            this.office = opened(RentalServices.open(providing.setup(neighbours), book));
            opened(providing.watch(office, book, this::stop));
            LivePeer.Ports ports = new LivePeer.Ports(
                    care.journal(),
                    config.get(ConfigKey.RECORDING) && baseWatch.isEmpty()
                            ? opened(PeerSetup.recorder(folder, config))
                            : null,
                    office,
                    clock,
                    ended);
            this.peer = opened(LivePeer.start(self, history.ports(ports), book));
            this.ledger = new LiveLedger(peer);
            opened(care.watch(peer));
            opened(new IdleWatch(folder, () -> freeMemory(shrinkHeap)).start());
            new NodeMembers(this).follow();
            admissions().found();
            this.migration = V3Migration.begin(this);
            this.mesh = peer.connect(this::openMesh);
            PeerVersions.serve(mesh);
            this.access = opened(new NetworkAccess(this, mesh, office, log));
            this.connectivity = opened(
                    new Connectivity(mesh, office.publicAddresses(), identity.peerId(), folder, config, names, log));
            this.clocks = opened(new NeighbourClocks(mesh, neighbours, clock, this::weightMicros, log));
            // Until the neighbours agree with the computer's clock, the node follows each correction of it.
            opened(Recurring.until("clock", Duration.ofSeconds(1), clocks::confirm));
            this.neighbourTerms = new NeighbourTerms(peer, mesh, neighbours, names, log);
            opened(new Recurring("terms", Duration.ofSeconds(1), TERMS_PERIOD, neighbourTerms::poll));
            this.policy = new StewardPolicy(this, log);
            if (baseWatch.isEmpty()) {
                serveLedger();
            }
            book.findConflictsWith(this::conflict);
            new NodeMetrics(registry, this).watch(office);
            providing
                    .market()
                    .openRisks(peer, NodeFolder.inProtocol(identity.signer()))
                    .ifPresent(risks -> opened(ComplaintSharing.start(mesh, neighbours, risks)));
            opened(new MarketStatus(this).start(registry));
            this.nameExchange = new NameExchange(this, providing::unknownNames, log);
            opened(nameExchange.start());
            config.get(ConfigKey.HTTP).ifPresent(where -> opened(NodeHttp.open(where, registry, this)));
            Routes admin = new NodeAdmin(this, page).routes();
            OwnerServer server = OwnerServer.open(folder.machineSocket(), admin);
            office.answerOn(server);
            opened(() -> server.withdraw(admin));
            providing.follow(access);
            office.serve(mesh, peer, identity.peerId());
            opened(new Recurring("VMs", Duration.ZERO, Duration.ofSeconds(1), office::look));
            baseWatch.ifPresent(
                    watch -> opened(new Recurring("base", BaseWatch.PERIOD, BaseWatch.PERIOD, watch::step)));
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
     * Starts a node that shares its process. It leaves the heap alone, since a collection would stop the others too.
     *
     * @throws NodeRefusedException if it cannot run; nothing of it runs then, and nothing is lost
     */
    public static RunningNode start(Start start) {
        return start(start, NodeAdmin.NO_PAGE, () -> {});
    }

    /**
     * Starts the node of this process.
     *
     * @param page gives the addresses of the owner's page, for {@code omerta open}
     */
    public static RunningNode start(Start start, Supplier<JsonNode> page) {
        return start(start, page, System::gc);
    }

    private static RunningNode start(Start start, Supplier<JsonNode> page, Runnable shrinkHeap) {
        start.folder().requireNode();
        try {
            return new RunningNode(start, page, shrinkHeap);
        } catch (JournalException e) {
            throw NodeRefusedException.of(String.valueOf(e.getMessage()), e, e.isPassing());
        } catch (InvalidIdentityException | InvalidConfigException e) {
            throw new NodeRefusedException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw NodeRefusedException.of(FileTrouble.describe(e), e, FileTrouble.isPassing(e));
        }
    }

    /** The heap shrinks only in a full collection, to which an idle node never comes. */
    private void freeMemory(Runnable shrinkHeap) {
        var unused = peer.look(any -> {
            history.dropCache();
            shrinkHeap.run();
            return true;
        });
    }

    /** Of two nodes with one identity the later one ends, being the copy. */
    private void meetTwin(Neighbours.Twin twin) {
        var unused = peer.look(known -> {
            PeerLedger own = known.ledger();
            if (twin.beganMillis() < beganMillis
                    && twin.isBelieved(
                            neighbours.connected(),
                            neighbour -> own.belief().believedMicros(neighbour, own.nowSeconds()))) {
                start.folder().origin().doubt();
                ended.end(new NodeRefusedException("another node runs under this identity: it " + twin.text()
                        + ". This one began later and ends; keep one of the two folders and remove the other"));
            }
            return true;
        });
    }

    private CompletableFuture<Long> weightMicros(PeerId neighbour) {
        return peer.look(known -> known.ledger().weightMicros(neighbour));
    }

    private void serveLedger() {
        registry.register(new V3Metrics(this));
        opened(invariants.watch(peer, LedgerWatch.PERIOD));
        opened(Company.keep(peer, mesh, neighbours));
        ledger.listen(new LimitLog(names, log));
        opened(new Recurring("policy", Duration.ofSeconds(1), Duration.ofSeconds(1), policy::step));
        migration.ifPresent(moved -> opened(moved.serve(mesh)));
    }

    @Override
    public int machines() {
        return office.size();
    }

    @Override
    public Optional<String> unconfined() {
        return settings.unconfined();
    }

    @Override
    public List<String> providerWarnings() {
        return office.hosting().warnings();
    }

    @Override
    public NodeConfig config() {
        return settings.get();
    }

    @Override
    public JournalCare journalCare() {
        return care;
    }

    @Override
    public LedgerWatch invariants() {
        return invariants;
    }

    PrometheusRegistry metrics() {
        return registry;
    }

    @Override
    public UdpMesh mesh() {
        return mesh;
    }

    @Override
    public EarningsFile earnings() {
        return providing.earnings();
    }

    @Override
    public Providing providing() {
        return providing;
    }

    @Override
    public List<HostedVm> hosted() {
        return office.hosted();
    }

    private <T extends AutoCloseable> T opened(T part) {
        open.push(part);
        return part;
    }

    private LivePeer.Self ownPeer() {
        return PeerSetup.running(start.folder(), identity, config());
    }

    private UdpMesh openMesh(LinkListener listener) {
        try {
            return UdpMesh.open(
                    identity,
                    start.folder().network(),
                    NodeSettings.ofMesh(config(), start.folder()),
                    neighbours.before(office.before(listener)),
                    clock::toldNanos);
        } catch (IOException e) {
            throw NodeRefusedException.of(String.valueOf(e.getMessage()), e, FileTrouble.isPassing(e));
        }
    }

    @Override
    public boolean isStopping() {
        return leaves || closed || ended.isDone();
    }

    @Override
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
        troubles.addAll(office.troubles());
        return troubles;
    }

    /** Why a peer would not take this node's payment or lock. */
    private Optional<String> conflict(PeerId other) {
        return access.obstacle(other)
                .or(this::baseWarning)
                .or(() -> neighbourTerms.difference(other))
                .or(this::wrongClock);
    }

    @Override
    public Optional<String> wrongClock() {
        return neighbours.haveOtherClocks() && !clocks.wasRight()
                ? Optional.of(WrongClock.text(clocks.offsetNanos()))
                : Optional.empty();
    }

    @Override
    public PeerId peerId() {
        return identity.peerId();
    }

    @Override
    public Identity identity() {
        return identity;
    }

    @Override
    public NodeFolder folder() {
        return start.folder();
    }

    @Override
    public LivePeer peer() {
        return peer;
    }

    @Override
    public int port() {
        return mesh.port();
    }

    @Override
    public long pingNanos(PeerId other) {
        long began = System.nanoTime();
        await(mesh.request(other, new byte[0], Duration.ofSeconds(5)));
        return System.nanoTime() - began;
    }

    @Override
    public Connectivity connectivity() {
        return connectivity;
    }

    @Override
    public LiveLedger ledger() {
        return ledger;
    }

    @Override
    public V3Folder history() {
        return history;
    }

    @Override
    public StewardPolicy policy() {
        return policy;
    }

    @Override
    public Optional<PastMoney> past() {
        return past;
    }

    @Override
    public Optional<BaseWatch> baseWatch() {
        return baseWatch;
    }

    @Override
    public Optional<V3Migration> migration() {
        return migration;
    }

    @Override
    public NeighbourTerms neighbourTerms() {
        return neighbourTerms;
    }

    @Override
    public PeerNames names() {
        return names;
    }

    @Override
    public NameExchange nameExchange() {
        return nameExchange;
    }

    @Override
    public NetworkAccess access() {
        return access;
    }

    @Override
    public boolean guardsClock() {
        return clock.guards();
    }

    @Override
    public OptionalLong clockOffsetNanos() {
        return clocks.offsetNanos();
    }

    @Override
    public Neighbours neighbours() {
        return neighbours;
    }

    @Override
    public List<PeerId> members() {
        return await(mesh.members());
    }

    @Override
    public MeshStatus meshStatus() {
        return await(mesh.status());
    }

    @Override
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

    @Override
    public List<String> reload() {
        return settings.reload(this, office);
    }

    @Override
    public ImageProgress imageProgress() {
        return office.hosting().imageProgress();
    }

    /** Lets {@link #awaitEnd} return. */
    @Override
    public void stop() {
        ended.stop();
    }

    @Override
    public void restart() {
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

    /** Throws what {@link #awaitEnd} would, without waiting. */
    public void throwIfFailed() {
        ended.throwIfFailed();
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
