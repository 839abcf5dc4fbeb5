package io.omerta.node.rent.api;

import io.omerta.node.api.OwnerServer;
import io.omerta.node.earnings.RentalRecord;
import io.omerta.node.egress.ConsumerNetwork;
import io.omerta.node.egress.Names;
import io.omerta.node.egress.PublicAddresses;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.link.LinkListener;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.machine.QemuCheck;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.peer.SessionBook;
import io.omerta.node.platform.Architecture;
import io.omerta.node.rent.consumer.ConsumerService;
import io.omerta.node.rent.consumer.JobFleets;
import io.omerta.node.rent.consumer.Members;
import io.omerta.node.rent.consumer.Obstacles;
import io.omerta.node.rent.consumer.UsedVms;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.NoticeNotes;
import io.omerta.node.rent.offer.OfferTerms;
import io.omerta.node.rent.offer.PartFetch;
import io.omerta.node.rent.offer.Questions;
import io.omerta.node.rent.payment.MeteredPayment;
import io.omerta.node.rent.provider.HostedVm;
import io.omerta.node.rent.provider.Hosting;
import io.omerta.node.rent.provider.LockAdmission;
import io.omerta.node.rent.provider.OfferPause;
import io.omerta.node.swarm.Jobs;
import io.omerta.node.swarm.Preference;
import io.omerta.node.tunnel.Traffic;
import io.omerta.node.tunnel.Tunnels;
import io.omerta.node.udp.UdpMesh;
import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Everything about machines in a node: what it rents out, what it has rented, and the questions of others about both. */
public final class RentalServices implements ComputePort, AutoCloseable {
    /** What a node rents out. */
    public enum Kind {
        NONE,
        PROCESS,
        QEMU
    }

    /**
     * What the office needs of its node.
     *
     * @param folder of the node
     * @param connected whether a peer can be reached
     * @param neighbours the peers that can be
     * @param log takes a line for whoever runs the node
     * @param architecture of the VMs that it provides
     * @param ids the short id of the peer that has a name
     */
    public record Setup(
            Kind kind,
            Path folder,
            Supplier<OfferTerms> offered,
            Names names,
            Predicate<PeerId> connected,
            Supplier<List<PeerId>> neighbours,
            Consumer<String> log,
            Architecture architecture,
            Function<String, Optional<String>> ids,
            Supplier<Preference> preference,
            Members members,
            OfferPause pause) {
        /** For this computer's architecture, and peers without names. */
        public Setup(
                Kind kind,
                Path folder,
                Supplier<OfferTerms> offered,
                Names names,
                Predicate<PeerId> connected,
                Supplier<List<PeerId>> neighbours,
                Consumer<String> log) {
            this(
                    kind,
                    folder,
                    offered,
                    names,
                    connected,
                    neighbours,
                    log,
                    Architecture.host(),
                    name -> Optional.empty(),
                    () -> Preference.CHEAPEST,
                    Members.UNKNOWN,
                    new OfferPause(folder));
        }
    }

    private static final int ANSWERS_AT_ONCE = 4;

    private final Setup setup;

    private final ImageStore images;
    private final Tunnels tunnels;
    private final ConsumerNetwork network;
    private final SessionBook book;
    private final ExecutorService answering = Executors.newFixedThreadPool(ANSWERS_AT_ONCE, task -> daemon(task));
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor(task -> daemon(task));

    /** Replaced once if the node begins to lend. */
    private volatile Hosting hosting;

    private volatile @Nullable PeerId self;
    private @Nullable LivePeer served;

    private boolean isClosed;

    private volatile @Nullable UdpMesh mesh;
    private volatile @Nullable ConsumerService tenant;
    private volatile @Nullable Jobs jobs;
    private volatile @Nullable OwnerServer desk;

    private RentalServices(Setup setup, SessionBook book) throws IOException {
        this.setup = setup;

        this.images = new ImageStore(setup.folder().resolve("images"));
        images.forgetHalfReceived();

        this.network = ConsumerNetwork.in(setup.folder().resolve("rented"), setup.names(), setup.log());
        this.tunnels = new Tunnels(this::carry);
        this.book = book;
        this.hosting = hosting(setup.kind(), setup.architecture());
        var unused = clock.scheduleWithFixedDelay(
                network::save, ConsumerNetwork.SAVE_SECONDS, ConsumerNetwork.SAVE_SECONDS, TimeUnit.SECONDS);
    }

    /** No rented VM reaches these. */
    public PublicAddresses publicAddresses() {
        return network.addresses();
    }

    private Hosting hosting(Kind kind, Architecture architecture) throws IOException {
        return new Hosting(
                new Hosting.Ports(
                        setup.folder().resolve("machines"),
                        setup.offered(),
                        images,
                        tunnels,
                        this::ask,
                        this::isConnected,
                        setup.log()),
                kind != Kind.NONE,
                kind == Kind.QEMU ? QemuCheck.find(architecture) : null,
                book);
    }

    /**
     * Makes a provider of a node that was opened as {@link Kind#NONE}. What it rents goes on.
     *
     * @throws IOException if this computer lacks what machines need, with the remedy; nothing has changed then
     */
    public synchronized void beginLending(Architecture architecture) throws IOException {
        if (isClosed) {
            throw new IOException("the node is stopping");
        }
        Hosting next = hosting(Kind.QEMU, architecture);
        if (served != null && self != null) {
            next.belongTo(self, served::nowMillis);
            serve(next, served);
        }
        hosting = next;
        next.prepareImage();
    }

    /** The provider's half. Ask for it each time: it is replaced if the node begins to lend. */
    public Hosting hosting() {
        return hosting;
    }

    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "renting");
        thread.setDaemon(true);
        return thread;
    }

    /**
     * Removes what an earlier life has left.
     *
     * @param book of the peer, before it repeats its journal
     * @throws IOException if this computer lacks what machines need, with the remedy
     */
    public static RentalServices open(Setup setup, SessionBook book) throws IOException {
        return new RentalServices(setup, book);
    }

    private void carry(PeerId to, byte[] message) {
        UdpMesh open = mesh;
        if (open != null) {
            open.sendTunnelled(to, message);
        }
    }

    private CompletableFuture<byte[]> ask(PeerId peer, byte[] question, Duration patience) {
        if (Objects.equals(peer, self)) {
            return CompletableFuture.supplyAsync(() -> answered(peer, question), answering);
        }
        UdpMesh open = mesh;
        return open == null
                ? CompletableFuture.failedFuture(new IOException("the node is still starting"))
                : open.request(peer, question, patience);
    }

    private String obstacle(PeerId peer) {
        UdpMesh open = mesh;
        return open == null ? "" : Obstacles.of(open, peer);
    }

    /** Hears what a link tells another listener, and turns away locks that would not be served. */
    public LinkListener before(LinkListener next) {
        return new LockAdmission(next, (session, micros) -> hosting.refusesAmount(session, micros), setup.log()) {
            @Override
            public void joined(PeerId peer) {
                tunnels.connected(peer, true);
                super.joined(peer);
            }

            @Override
            public void left(PeerId peer) {
                tunnels.connected(peer, false);
                super.left(peer);
            }
        };
    }

    /** Names the server that is to take the requests about VMs and jobs. It is closed after the jobs, and before the rentals. */
    public void answerOn(OwnerServer server) {
        desk = server;
    }

    /** Begins, when the peer has repeated its journal and the mesh is open. */
    public synchronized void serve(UdpMesh opened, LivePeer peer, PeerId own) throws IOException {
        serve(hosting, peer);
        ConsumerService mine = openConsumer(opened, peer, own);
        opened.onTunnel(tunnels::received);
        opened.onRequest(new Questions(this::answered, answering));
        var unused = clock.scheduleWithFixedDelay(this::forgetImages, 0, 6, TimeUnit.HOURS);
        openDesk(mine);
    }

    private static void serve(Hosting provider, LivePeer peer) {
        if (peer.terms().awaitsBase()) {
            provider.takeOnlyLeases();
        }
        provider.serve(peer::command);
    }

    private ConsumerService openConsumer(UdpMesh opened, LivePeer peer, PeerId own) throws IOException {
        mesh = opened;
        self = own;
        served = peer;
        tunnels.loopBack(own);
        hosting.belongTo(own, peer::nowMillis);

        ConsumerService mine = new ConsumerService(
                new ConsumerService.Ports(
                        own,
                        new MeteredPayment(peer, setup.connected()),
                        this::ask,
                        () -> Stream.concat(setup.neighbours().get().stream(), Stream.of(own))
                                .toList(),
                        this::obstacle,
                        tunnels,
                        network,
                        peer::nowMillis,
                        setup.ids()),
                images,
                setup.folder().resolve("rented"),
                setup.log());
        mine.providerRecords().follow(setup.preference());
        mine.rentals().remember(name -> Jobs.isKept(swarms(), name));
        tenant = mine;
        return mine;
    }

    private Path swarms() {
        return setup.folder().resolve(Jobs.FOLDER);
    }

    private void openDesk(ConsumerService mine) throws IOException {
        OwnerServer forOwner = Objects.requireNonNull(desk, "answerOn comes first");
        Path socket = forOwner.file();
        forOwner.expectRoutes(); // the jobs reach their VMs through it as soon as they are open
        JobFleets fleets = new JobFleets(mine, socket, setup.members());
        Jobs ofOwner = Jobs.open(swarms(), fleets, mine.providerRecords(), setup.log());
        jobs = ofOwner;
        forOwner.add(new LocalApi(
                        socket,
                        mine,
                        ofOwner,
                        new SwarmCommands(mine, ofOwner, setup.members()),
                        new DeskCommands(
                                        mine,
                                        () -> hosting.providerService(),
                                        tunnels,
                                        setup.members(),
                                        this::troubles,
                                        setup.pause())
                                .routes())
                .routes());
    }

    private void forgetImages() {
        try {
            images.forgetUnused();
        } catch (IOException e) {
            setup.log().accept("unused images cannot be dropped: " + FileTrouble.describe(e));
        }
    }

    /** Renews and ends what is due, in both directions. To be called every second, from {@link #serve} on. */
    public void look() {
        try {
            ConsumerService mine = tenant;
            if (mine != null) {
                mine.rentals().look();
            }
            hosting.look();
        } catch (RuntimeException e) {
            setup.log().accept("rented VMs cannot be checked: " + e.getMessage());
        }
    }

    public byte[] answered(PeerId from, byte[] content) {
        Note question = Note.read(content);
        if (question == null) {
            return Note.refusal("this is no question").encode();
        }
        try {
            ConsumerService mine = tenant;
            if (mine != null && question.about().equals(NoticeNotes.QUESTION)) {
                return mine.rentals().noticed(from, question).encode();
            }
            byte[] ofInputs = mine == null ? null : mine.inputs().piece(from, question);
            if (ofInputs != null) {
                return ofInputs;
            }
            byte[] part = mine != null && mine.isReservingWith(from) ? PartFetch.answer(images, question) : null;
            return part != null ? part : hosting.reply(from, question);
        } catch (IOException | RuntimeException e) {
            return Note.refusal(String.valueOf(e.getMessage())).encode();
        }
    }

    public Traffic traffic() {
        return tunnels.traffic();
    }

    /** Machines that run here. */
    public int size() {
        return hosting.size();
    }

    public List<HostedVm> hosted() {
        return hosting.hosted();
    }

    /** The VMs that this node rents, or has rented lately. */
    public List<RentalRecord> used() {
        ConsumerService mine = tenant;
        return mine == null ? List.of() : UsedVms.of(mine.rentals(), mine.nowMillis());
    }

    public boolean isOwner(PeerId peer) {
        return Objects.equals(peer, self);
    }

    /** What could not be removed, in words. */
    public List<String> troubles() {
        return hosting.troubles();
    }

    @Override
    public Optional<Signature> answer(Hash session, ByteString nonce) {
        return hosting.answer(session, nonce);
    }

    @Override
    public boolean isConnected(Hash session, PeerId provider) {
        ConsumerService mine = tenant;
        Boolean known = mine == null ? null : mine.rentals().isConnected(session);
        return known == null ? setup.connected().test(provider) : known;
    }

    @Override
    public boolean hasRoom(Hash session, PeerId consumer, long untilMillis) {
        return hosting.hasRoom(session, consumer, untilMillis);
    }

    @Override
    public OptionalLong hourlyMicros(Hash session, PeerId consumer) {
        return hosting.hourlyMicros(session, consumer);
    }

    /** Nobody can look into a machine but its consumer. */

    /** Gives back the VMs that are rented from some peers, and deletes those that they have leased free of charge. */
    public void releaseAll(Predicate<PeerId> peers) {
        ConsumerService mine = tenant;
        if (mine != null) {
            mine.rentals().list().stream()
                    .filter(rented -> peers.test(rented.provider()))
                    .forEach(mine.rentals()::release);
        }
        for (HostedVm vm : hosted()) {
            if (vm.microsPerHour() == 0 && peers.test(vm.consumer())) {
                var unused = answered(
                        vm.consumer(),
                        Note.about("lease")
                                .with("session", vm.session())
                                .with("seconds", 0)
                                .encode());
            }
        }
    }

    @Override
    public void close() throws IOException {
        synchronized (this) {
            isClosed = true;
        }

        clock.shutdownNow();
        answering.shutdownNow();
        Hosting last = hosting;
        try (tunnels;
                last) {
            if (jobs != null) {
                jobs.close();
            }
            if (desk != null) {
                desk.close();
            }
            if (tenant != null) {
                tenant.close();
            }
        } finally {
            network.save();
        }
    }
}
