package io.omerta.node.rent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.compute.Machines;
import io.omerta.node.compute.Rentals;
import io.omerta.node.devnet.PeerDisk;
import io.omerta.node.host.HostListener;
import io.omerta.node.host.SetClock;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.link.Link;
import io.omerta.node.link.LinkListener;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.machine.MachineSize;
import io.omerta.node.machine.QemuCheck;
import io.omerta.node.machine.QemuMachines;
import io.omerta.node.peer.GracePeriod;
import io.omerta.node.peer.LiveLedger;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.node.peer.SessionBook;
import io.omerta.node.rent.consumer.Rental;
import io.omerta.node.rent.consumer.RentalState;
import io.omerta.node.rent.consumer.Rented;
import io.omerta.node.rent.consumer.RentingSteps;
import io.omerta.node.rent.offer.Asking;
import io.omerta.node.rent.offer.ImageNotes;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.OfferTerms;
import io.omerta.node.rent.payment.Bills;
import io.omerta.node.rent.payment.MeteredPayment;
import io.omerta.node.rent.payment.Payment;
import io.omerta.node.rent.provider.Capacity;
import io.omerta.node.rent.provider.ProviderService;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.Journal;
import io.omerta.protocol.crypto.Ed25519Signer;
import io.omerta.protocol.crypto.Ed25519Verifier;
import io.omerta.protocol.crypto.KeyPair;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.money.Wallet;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.session.SessionLimits;
import io.omerta.protocol.transaction.ComputeNatives;
import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A consumer and a provider with real peers, journals and files, on a link that can be cut. The VM is an object. The test calls
 * {@link Rental#look} itself, so a renewal stops at any step.
 */
final class RentingPair implements AutoCloseable {
    static final int CONSUMER = 0;
    static final int PROVIDER = 1;

    /** A third node. It is away until the test starts it. */
    static final int WITNESS = 2;

    /** A second costs a thousand micro-credits. */
    static final long PRICE = 3_600_000;

    /** Less than the time between two receipts, so that no VM pauses. */
    private static final Duration STEP = Duration.ofSeconds(5);

    private static final long GRANT_MICROS = 50_000_000;
    private static final MachineSize SIZE = new MachineSize(1, 128L << 20);

    final List<String> warnings = new CopyOnWriteArrayList<>();
    final AtomicInteger made = new AtomicInteger();
    final SetClock clock = new SetClock();
    volatile OfferTerms offer;
    volatile boolean isCut;
    volatile boolean hasSlowDisk;
    volatile boolean hasStoppedLending;
    volatile boolean countedTwice;
    volatile long madeMillis;
    volatile Asking consumerAnswers = (peer, question, patience) -> new CompletableFuture<>();
    volatile Rentals rentals;
    volatile ProviderService landlord;
    Payment payment;
    Rental rental;

    private final Path folder;
    private final List<LivePeer.Self> selves = new ArrayList<>();
    private final LivePeer[] peers = new LivePeer[3];
    private final PeerDisk[] disks = new PeerDisk[3];
    private final @Nullable Store consumersStore;
    private final Map<Integer, LinkListener> listeners = new ConcurrentHashMap<>();
    private final ExecutorService wire = Executors.newSingleThreadExecutor();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final AtomicInteger crashes = new AtomicInteger();
    private final ImageStore images;
    private final Rented rented;

    static OfferTerms offer(long microsPerHour, boolean renews) {
        return new OfferTerms(1, SIZE, 24, microsPerHour, List.of(), List.of(), renews);
    }

    /** Rents a VM for some time, of which the first lock covers an hour. The consumer has 50 credits. */
    RentingPair(Path folder, long seconds) throws Exception {
        this(folder, seconds, offer(PRICE, true));
    }

    /** The provider is the steward, and the only witness. It trusts the consumer, but its allowance is next to nothing. */
    RentingPair(Path folder, long seconds, OfferTerms first) throws Exception {
        this(folder, seconds, first, null);
    }

    /** The same with a consumer that {@link #hasSlowDisk} can delay. Only its journal is on that disk. */
    static RentingPair withSlowableDisk(Path folder, long seconds) throws Exception {
        return new RentingPair(folder, seconds, offer(PRICE, true), new HeapStore());
    }

    private RentingPair(Path folder, long seconds, OfferTerms first, @Nullable Store consumersStore) throws Exception {
        this.consumersStore = consumersStore;
        long price = first.microsPerHour();
        this.offer = first;
        this.folder = folder;
        this.images = new ImageStore(folder.resolve("images"));
        found();
        ByteString salt = RentingSteps.salt();
        Hash session = SessionId.of(id(CONSUMER), salt, new Sha256Hasher());
        this.rented = new Rented(
                session, id(PROVIDER), "small", SIZE, price, seconds, List.of(), "", 0, System.currentTimeMillis(), "");
        new RentalState(folder, rented, 3_600).save();
        start(PROVIDER);
        start(CONSUMER);
        orderProvider(new MemberCommand.SetGrant(GRANT_MICROS).toInput());
        orderProvider(new MemberCommand.Admit(List.of(id(CONSUMER))).toInput());
        await(() -> new LiveLedger(peers[CONSUMER]).read(own -> own.node().spendableMicros() > 0));
        assertEquals("", ask(id(CONSUMER), reservation(session, price)).refusal());
        await(() -> ask(id(CONSUMER), Note.about("state").with("session", session))
                .text("state")
                .equals("reserved"));
        assertEquals(price > 0, landlord.awaits(session, id(CONSUMER), 0), "takes a lock");
        if (price == 0) {
            lookUntil(() -> rental.standing().stage() == Payment.Stage.RUNNING);
            return;
        }
        payment.begin(new Payment.Purchase(session, salt, id(PROVIDER), PRICE, PRICE, false));
        lookUntil(() -> payment.metering(session)
                .filter(metering -> metering.signedMicros() > 0)
                .isPresent());
    }

    Note reservation(Hash session, long microsPerHour) throws IOException {
        Path part = Files.write(folder.resolve("part"), new byte[9]);
        Image image = new Image(List.of(images.add(Image.Role.KERNEL, part), images.add(Image.Role.INITRAMFS, part)));
        List<Hash> parts = image.parts().stream().map(Image.Part::hash).toList();
        return ImageNotes.letKeep(Note.about("reserve"), parts) // so the provider's copies serve
                .with("session", session)
                .with("parts", ImageNotes.of(image))
                .with("ssh", "A".repeat(68))
                .with("cpus", 1)
                .with("memory", SIZE.memoryBytes())
                .with("micros_per_hour", microsPerHour);
    }

    private void found() {
        List<Signer> signers = new ArrayList<>();
        for (int i = 0; i < peers.length; i++) {
            signers.add(new Ed25519Signer(
                    KeyPair.ofPrivateKey(Arrays.copyOf(new byte[] {(byte) (i + 1)}, KeyPair.PRIVATE_KEY_BYTES))));
        }
        Map<String, Value> hurried = Map.of("RECEIPT_EVERY", new Value.Int(1_000), "SLOW_RETRY", new Value.Int(2_000));
        NetworkTerms terms = NetworkTerms.created(
                appointment(signers.get(PROVIDER).peerId()), GRANT_MICROS, GracePeriod.DEFAULT, hurried);
        for (int node = 0; node < peers.length; node++) {
            Signer signer = signers.get(node);
            selves.add(new LivePeer.Self(
                    new NodeIdentity(
                            signer,
                            new Sha256Hasher(),
                            new Ed25519Verifier(100),
                            ByteString.of(signer.peerId().toByteArray())),
                    Chain.begin(System.currentTimeMillis(), signer, new Sha256Hasher()),
                    terms,
                    SessionLimits.OF_NODE,
                    new TreeMap<>(Map.of(
                            signers.get(node == PROVIDER ? CONSUMER : PROVIDER).peerId(), 100_000_000L)),
                    node == PROVIDER ? 1 : PRICE));
        }
    }

    private static Appointment appointment(PeerId steward) {
        return new Appointment(steward, new NetworkKey(new byte[NetworkKey.BYTES]).networkId());
    }

    private void follow(int node) {
        peers[node].command(new MemberCommand.Follow(appointment(id(PROVIDER))).toInput());
        peers[node].look(followed -> true).join();
    }

    void orderProvider(Input.Command command) {
        assertTrue(peers[PROVIDER].command(command));
    }

    PeerId id(int node) {
        return selves.get(node).identity().peerId();
    }

    /** -1 for a stranger. */
    private int node(PeerId peer) {
        return selves.stream().map(self -> self.identity().peerId()).toList().indexOf(peer);
    }

    Note ask(PeerId from, Note question) {
        try {
            Note answer = hasStoppedLending ? null : landlord.answer(from, question);
            return answer == null ? Note.refusal("it rents out no machines") : answer;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts a node from what is on its disk. */
    void start(int node) throws IOException {
        SessionBook book = new SessionBook();
        if (node == PROVIDER) {
            landlord = new ProviderService(
                    () -> offer,
                    new QemuCheck("qemu", "7.2", true),
                    images,
                    (peer, question, patience) -> consumerAnswers.ask(peer, question, patience),
                    new Capacity(1, 1L << 30, () -> 1L << 30));
            rentals = new Rentals(new OrderedMachines(), folder.resolve("machines"), peer -> true, line -> {});
            landlord.open(rentals, session -> "", () -> new QemuMachines.Speed("", 0));
            landlord.goBy(() -> clock.wallNanos() / 1_000_000);
            book.listen(rentals);
            book.listen((session, machine) -> {
                if (book.machines().values().stream()
                                .filter(each -> each.state().name().startsWith("RUNNING"))
                                .count()
                        > 1) {
                    countedTwice = true;
                }
            });
        }
        PeerDisk disk = PeerDisk.open(folder.resolve("disk-" + node));
        disks[node] = disk;
        HostListener listener = new HostListener() {
            @Override
            public void failed(Throwable cause) {
                failures.add(cause);
            }
        };
        LivePeer.Ports ports = new LivePeer.Ports(disk.journal(), null, new Compute(), clock, listener, disk.store());
        LivePeer peer = LivePeer.start(
                selves.get(node),
                node == CONSUMER && consumersStore != null ? ports.with(slowable(disk.file()), consumersStore) : ports,
                book);
        peers[node] = peer;
        follow(node);
        peer.connect(mine -> {
            Link link = link(node, mine);
            // On a busy computer a neighbour greets a peer before that has its link.
            for (int round = 0; round < 4; round++) {
                CompletableFuture.runAsync(() -> {}, wire).join();
                listeners
                        .keySet()
                        .forEach(each -> peers[each].lookWhenSynced(any -> true).join());
            }
            return link;
        });
        if (node == PROVIDER) {
            rentals.serve(peer::command);
        }
        if (node != CONSUMER) {
            return;
        }
        payment = new MeteredPayment(peer, other -> id(PROVIDER).equals(other) || listeners.containsKey(node(other)));
        Asking asking = (to, question, patience) -> listeners.containsKey(PROVIDER)
                ? CompletableFuture.completedFuture(ask(id(CONSUMER), Objects.requireNonNull(Note.read(question)))
                        .encode())
                : CompletableFuture.failedFuture(new IOException("silent"));
        rental = Rental.of(
                rented,
                stored(),
                new Rental.Ports(
                        id(CONSUMER), payment, new Bills(folder, payment), asking, peer::nowMillis, warnings::add));
    }

    /** A slow disk takes a second for a write, and loses it if the node crashes meanwhile. */
    private Journal slowable(Journal journal) {
        int crashesBefore = crashes.get();
        return (Journal) Proxy.newProxyInstance(
                Journal.class.getClassLoader(), new Class<?>[] {Journal.class}, (proxy, method, arguments) -> {
                    if (hasSlowDisk && method.getName().equals("appendAll")) {
                        Thread.sleep(1_000);
                        if (crashes.get() > crashesBefore) {
                            return null;
                        }
                    }
                    return method.invoke(journal, arguments);
                });
    }

    RentalState stored() throws IOException {
        return RentalState.read(folder, rented);
    }

    private Link link(int node, LinkListener mine) {
        listeners.put(node, mine);
        listeners.forEach((other, listener) -> {
            if (other != node) {
                wire.execute(() -> {
                    mine.joined(id(other));
                    listener.joined(id(node));
                });
            }
        });
        return new Link() {
            @Override
            public void send(PeerId to, byte[] message) {
                LinkListener other = listeners.get(node(to));
                if (other != null && !isCut) {
                    wire.execute(() -> other.received(id(node), message));
                }
            }

            @Override
            public int messageBytesMax() {
                return 1 << 20;
            }

            @Override
            public void close() {
                listeners.remove(node, mine);
            }
        };
    }

    /** Stops a node without a word; a provider's VM goes with it. */
    void crash(int node) throws IOException {
        crashes.incrementAndGet();
        peers[node].halt();
        disks[node].close();
        if (node == PROVIDER) {
            landlord.close();
            rentals.close();
        }
    }

    /** The sum of the closings that the provider has signed; -1 while a lock is open. */
    long earnedMicros() {
        List<Wallet.Deal> deals =
                peers[PROVIDER].look(peer -> peer.ledger().wallet().deals()).join();
        return deals.stream().anyMatch(deal -> deal.step() == Wallet.Step.OPEN)
                ? -1
                : deals.stream().mapToLong(Wallet.Deal::claimedMicros).sum();
    }

    /** Lets the provider work until a time, in steps that it does not take for a sleep. */
    void passWithoutConsumer(long untilNanos) {
        while (clock.wallNanos() < untilNanos) {
            clock.skip(STEP);
            for (int round = 0; round < 2; round++) {
                peers[PROVIDER].lookWhenSynced(peer -> true).join();
            }
        }
    }

    void await(Callable<Boolean> condition) throws Exception {
        long until = System.nanoTime() + 120_000_000_000L;
        while (!condition.call()) {
            assertEquals(List.of(), failures);
            assertTrue(
                    System.nanoTime() - until < 0,
                    () -> rental.standing() + " " + warnings
                            + Arrays.stream(peers)
                                    .filter(Objects::nonNull)
                                    .map(peer -> peer.book().machines().values().stream()
                                            .map(machine -> machine.state().name())
                                            .toList())
                                    .toList());
            Thread.sleep(50);
        }
    }

    void lookUntil(Callable<Boolean> condition) throws Exception {
        await(() -> {
            rental.look(true);
            return condition.call();
        });
    }

    /** The same on a fast clock. After each step the nodes get the time to answer each other, however slow the computer is. */
    void passUntil(Callable<Boolean> condition) throws Exception {
        lookUntil(() -> {
            for (int step = 0; step < 6 && !condition.call(); step++) {
                clock.skip(STEP);
                for (int round = 0; round < 4; round++) {
                    listeners
                            .keySet()
                            .forEach(node ->
                                    peers[node].lookWhenSynced(peer -> true).join());
                    wire.submit(() -> {}).get();
                }
                rental.look(true);
            }
            return condition.call();
        });
    }

    @Override
    public void close() throws IOException {
        if (peers[WITNESS] != null) {
            crash(WITNESS);
        }
        crash(CONSUMER);
        crash(PROVIDER);
        wire.shutdown();
    }

    /** Like QEMU's, they are made only on an order. */
    private final class OrderedMachines implements Machines, Machines.Running {
        @Override
        public Running create(Hash session, Path own) throws IOException {
            if (landlord.order(session).isEmpty()) {
                throw new IOException("nobody has reserved it");
            }
            made.incrementAndGet();
            madeMillis = System.currentTimeMillis();
            return this;
        }

        @Override
        public void remove(Hash session, Path own) {}

        @Override
        public PeerId key() {
            return id(PROVIDER);
        }

        @Override
        public String endpoint() {
            return QemuMachines.ENDPOINT;
        }

        @Override
        public Optional<Signature> answer(Hash session, ByteString nonce) {
            return Optional.of(selves.get(PROVIDER)
                    .identity()
                    .signer()
                    .sign(ComputeNatives.statement(session, nonce, new Sha256Hasher())));
        }
    }

    /** The consumer reaches the VM in any session, so only the order of the steps keeps it from paying twice. */
    private final class Compute implements ComputePort {
        @Override
        public Optional<Signature> answer(Hash session, ByteString nonce) {
            return rentals.answer(session, nonce);
        }

        @Override
        public boolean isConnected(Hash session, PeerId provider) {
            return rentals.size() > 0;
        }

        @Override
        public boolean hasRoom(Hash session, PeerId consumer, long untilMillis) {
            return landlord.awaits(session, consumer, untilMillis - clock.wallNanos() / 1_000_000);
        }

        @Override
        public OptionalLong hourlyMicros(Hash session, PeerId consumer) {
            return landlord.promisedPrice(session, consumer);
        }
    }
}
