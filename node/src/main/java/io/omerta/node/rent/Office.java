package io.omerta.node.rent;

import io.omerta.node.compute.Machines;
import io.omerta.node.compute.ProcessMachines;
import io.omerta.node.compute.Rentals;
import io.omerta.node.egress.Names;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.link.LinkListener;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.machine.QemuCheck;
import io.omerta.node.machine.QemuMachines;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.peer.SessionBook;
import io.omerta.node.platform.Architecture;
import io.omerta.node.rent.provider.HostedVm;
import io.omerta.node.swarm.Jobs;
import io.omerta.node.tunnel.Traffic;
import io.omerta.node.tunnel.Tunnels;
import io.omerta.node.udp.UdpMesh;
import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import java.io.IOException;
import java.nio.file.Files;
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
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Everything about machines in a node: what it rents out, what it has rented, and the questions of others about both. */
public final class Office implements ComputePort, AutoCloseable {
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
            Function<String, Optional<String>> ids) {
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
                    name -> Optional.empty());
        }
    }

    private static final int ANSWERS_AT_ONCE = 4;

    private final Setup setup;
    private final SharedImage sharedImage;
    private final ImageStore images;
    private final Tunnels tunnels;
    private final ProcessMachines processes;
    private final @Nullable QemuMachines qemu;
    private final @Nullable Landlord landlord;
    private final @Nullable Rentals rentals;
    private final ExecutorService answering = Executors.newFixedThreadPool(ANSWERS_AT_ONCE, task -> daemon(task));
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor(task -> daemon(task));
    private volatile LongSupplier nowMillis = System::currentTimeMillis;
    private volatile @Nullable PeerId self;
    private volatile boolean takesOnlyLeases;
    private boolean isClosed;
    private volatile @Nullable UdpMesh mesh;
    private volatile @Nullable Tenant tenant;
    private volatile @Nullable Jobs jobs;
    private volatile @Nullable MachineDesk desk;

    private Office(Setup setup, SessionBook book) throws IOException {
        this.setup = setup;

        this.images = new ImageStore(setup.folder().resolve("images"));
        images.forgetHalfReceived();
        this.sharedImage = new SharedImage(images, setup.architecture(), setup.log());
        this.tunnels = new Tunnels(this::carry);
        Files.deleteIfExists(diskDraft());
        if (setup.kind() == Kind.QEMU) {
            QemuCheck check = QemuCheck.find(setup.architecture());
            Landlord mine = new Landlord(setup.offered(), check, images, this::ask, Capacity.ofThisComputer(images));
            this.qemu = new QemuMachines(check, tunnels, images, mine::order);
            this.landlord = mine;
        } else {
            this.qemu = null;
            this.landlord = null;
        }
        this.processes =
                new ProcessMachines(() -> setup.offered().get().availability().isOpen()
                        ? setup.offered().get().count()
                        : 0);
        this.rentals = setup.kind() == Kind.NONE ? null : rentals(qemu == null ? processes : qemu);
        if (rentals != null) {
            book.listen(rentals);
        }
        if (landlord != null && rentals != null && qemu != null) {
            landlord.open(rentals, qemu::console, qemu::speed);
        }
    }

    private Path diskDraft() {
        return setup.folder().resolve("machines").resolve("disk.draft");
    }

    private Rentals rentals(Machines machines) throws IOException {
        return new Rentals(machines, setup.folder().resolve("machines"), this::isConnected, setup.log());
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
    public static Office open(Setup setup, SessionBook book) throws IOException {
        return new Office(setup, book);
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
        return new Doorman(next, this::refusesLock, this::refusesAmount, setup.log()) {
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

    private String refusesLock(PeerId from, Hash session, long amountMicros, long microsPerHour) {
        if (rentals == null) {
            return "this node rents out no VMs";
        }
        if (microsPerHour == 0) {
            return "it pays nothing";
        }
        return landlord == null
                ? refusesProcess(from, session)
                : landlord.refusesLock(from, session, amountMicros, microsPerHour);
    }

    /** Processes are not reserved, so there is no landlord who has looked at the offer. */
    private String refusesProcess(PeerId consumer, Hash session) {
        if (!setup.offered().get().serves(consumer)) {
            return "machines.consumers does not name it";
        }
        if (setup.offered().get().microsPerHour() == 0) {
            return "a price of 0 needs machines.kind qemu";
        }
        return processes.hasRoom(session) ? "" : "all VMs are taken";
    }

    private String refusesAmount(Hash session, long amountMicros) {
        return landlord == null ? "" : landlord.refusesAmount(session, amountMicros);
    }

    /**
     * Begins, when the peer has repeated its journal and the mesh is open.
     *
     * @param socket by which the owner's commands come
     */
    public synchronized void serve(UdpMesh opened, LivePeer peer, PeerId own, Path socket) throws IOException {
        if (rentals != null) {
            rentals.serve(peer::command);
        }
        takesOnlyLeases = false;
        if (tenant == null && !isClosed) {
            openDesk(opened, peer, own, socket);
        }
    }

    /**
     * Lets a provider that has no neighbours use its own VMs. Its peer does not act until it has one, and a free lease needs no peer.
     * Does nothing while paid rentals are on record, since only the peer knows their state.
     */
    public synchronized void serveAlone(UdpMesh opened, LivePeer peer, PeerId own, Path socket) throws IOException {
        if (landlord != null
                && tenant == null
                && !isClosed
                && Rented.readAll(setup.folder().resolve("rented")).stream()
                        .allMatch(rented -> rented.microsPerHour() == 0)) {
            takesOnlyLeases = true;
            openDesk(opened, peer, own, socket);
        }
    }

    private void openDesk(UdpMesh opened, LivePeer peer, PeerId own, Path socket) throws IOException {
        mesh = opened;
        self = own;
        tunnels.loopBack(own);
        nowMillis = peer::nowMillis;
        if (landlord != null) {
            landlord.belongTo(own);
            landlord.goBy(peer::nowMillis);
        }

        Tenant mine = new Tenant(
                new Tenant.Ports(
                        own,
                        Payments.of(peer, setup.connected()),
                        this::ask,
                        () -> Stream.concat(setup.neighbours().get().stream(), Stream.of(own))
                                .toList(),
                        this::obstacle,
                        tunnels,
                        setup.names(),
                        peer::nowMillis,
                        setup.ids()),
                images,
                setup.folder().resolve("rented"),
                setup.log());
        tenant = mine;
        opened.onTunnel(tunnels::received);
        opened.onRequest(new Questions(this::answered, answering));

        WishReader wishes = new WishReader(mine);
        Path swarms = setup.folder().resolve("swarms");
        mine.remember(network -> Jobs.isKept(swarms, network));
        MachineDesk forOwner = MachineDesk.open(socket); // before the jobs, which reach their machines through it
        desk = forOwner;
        Jobs ofOwner = Jobs.open(
                swarms,
                order -> new JobFleet(mine, socket, wishes.read(order.machine()).in(order)),
                setup.log());
        jobs = ofOwner;
        forOwner.serves(new LocalApi(
                socket, mine, ofOwner, new DeskCommands(mine, landlord, tunnels, ofOwner, this::troubles)));
        var unused = clock.scheduleWithFixedDelay(this::look, 1, 1, TimeUnit.SECONDS);
        unused = clock.scheduleWithFixedDelay(this::forgetImages, 0, 6, TimeUnit.HOURS);
    }

    private void forgetImages() {
        try {
            images.forgetUnused();
        } catch (IOException e) {
            setup.log().accept("unused images cannot be dropped: " + FileTrouble.describe(e));
        }
    }

    private void look() {
        try {
            Tenant mine = tenant;
            if (mine != null) {
                mine.look();
            }
            if (landlord != null && rentals != null) {
                landlord.paidOut().forEach(rentals::end);
                landlord.endLeases();
            }
            if (qemu != null && setup.offered().get().size().scratchBytes() > 0) {
                qemu.stockDisk(diskDraft());
            }
        } catch (RuntimeException e) {
            setup.log().accept("rented VMs cannot be checked: " + e.getMessage());
        }
    }

    byte[] answered(PeerId from, byte[] content) {
        Note question = Note.read(content);
        if (question == null) {
            return Note.refusal("this is no question").encode();
        }
        try {
            Tenant mine = tenant;
            byte[] part = mine != null && mine.isReservingWith(from) ? PartFetch.answer(images, question) : null;
            boolean isServed = landlord != null && landlord.serves(from);
            if (part == null && isServed && question.about().equals("part")) {
                part = sharedImage.piece(question);
            }
            if (part != null) {
                return part;
            }
            if (isServed && question.about().equals("image")) {
                return sharedImage.describe().encode();
            }
            if (takesOnlyLeases && question.number("micros_per_hour") > 0) {
                return Note.refusal("it is starting").encode();
            }
            Note answer = landlord == null ? null : landlord.answer(from, question);
            return (answer == null ? Note.refusal("it rents out no VMs") : answer).encode();
        } catch (IOException | RuntimeException e) {
            return Note.refusal(String.valueOf(e.getMessage())).encode();
        }
    }

    public Traffic traffic() {
        return tunnels.traffic();
    }

    /** Machines that run here. */
    public int size() {
        return rentals == null ? 0 : rentals.size();
    }

    public List<HostedVm> hosted() {
        return landlord == null ? List.of() : landlord.hosted();
    }

    /** The hosted VM that a session pays for. */
    public Hash machineOf(Hash session) {
        return rentals == null ? session : rentals.machineOf(session);
    }

    /** What keeps real machines in their place here, if any are rented out. */
    public Optional<String> confinement() {
        return Optional.ofNullable(qemu).map(QemuMachines::confinement);
    }

    /** What could not be removed, in words. */
    public List<String> troubles() {
        return rentals == null ? List.of() : rentals.troubles();
    }

    @Override
    public Optional<Signature> answer(Hash session, ByteString nonce) {
        return rentals == null ? Optional.empty() : rentals.answer(session, nonce);
    }

    @Override
    public boolean isConnected(Hash session, PeerId provider) {
        Tenant mine = tenant;
        Boolean known = mine == null ? null : mine.isConnected(session);
        return known == null ? setup.connected().test(provider) : known;
    }

    @Override
    public boolean hasRoom(Hash session, PeerId consumer, long untilMillis) {
        return rentals != null
                && (landlord == null
                        ? refusesProcess(consumer, session).isEmpty()
                        : landlord.awaits(session, consumer, untilMillis - nowMillis.getAsLong()));
    }

    @Override
    public OptionalLong hourlyMicros(Hash session, PeerId consumer) {
        OptionalLong promised = landlord == null ? OptionalLong.empty() : landlord.promisedPrice(session, consumer);
        return OptionalLong.of(promised.orElse(setup.offered().get().microsPerHour()));
    }

    /** Nobody can look into a machine but its consumer. */
    @Override
    public boolean confirmsMisuse(Hash session, String classification, Hash evidence) {
        return false;
    }

    /** To be called when the node is told to stop, while it can still speak. */
    public void rest() {
        if (rentals != null) {
            rentals.rest();
        }
    }

    @Override
    public void close() throws IOException {
        synchronized (this) {
            isClosed = true;
        }
        sharedImage.close();
        clock.shutdownNow();
        answering.shutdownNow();
        try (tunnels) {
            if (jobs != null) {
                jobs.close();
            }
            if (desk != null) {
                desk.close();
            }
            if (tenant != null) {
                tenant.close();
            }
            if (landlord != null) {
                landlord.close();
            }
            if (qemu != null) {
                qemu.close();
            }
            if (rentals != null) {
                rentals.close();
            }
        }
    }
}
