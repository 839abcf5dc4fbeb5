package io.omerta.node.rent.consumer;

import io.omerta.node.egress.EgressRules;
import io.omerta.node.egress.Forward;
import io.omerta.node.egress.Names;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.rent.ProgressListener;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.Wish;
import io.omerta.node.rent.offer.Asking;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.NoticeNotes;
import io.omerta.node.rent.offer.Offer;
import io.omerta.node.rent.offer.PartFetch;
import io.omerta.node.rent.offer.QueuePlace;
import io.omerta.node.rent.payment.Bills;
import io.omerta.node.rent.payment.Payment;
import io.omerta.node.rent.payment.ProviderFaults;
import io.omerta.node.swarm.CachedInputs;
import io.omerta.node.swarm.Fleet;
import io.omerta.node.swarm.ProviderRecords;
import io.omerta.node.tunnel.Tunnels;
import io.omerta.protocol.job.ProviderOrder;
import io.omerta.protocol.job.ProviderRecord;
import io.omerta.protocol.rental.BalancePrice;
import io.omerta.protocol.rental.Notice;
import io.omerta.protocol.rental.PriceLimit;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The machines that this node has rented. For use by several threads. */
public final class ConsumerService implements AutoCloseable {
    /**
     * What the tenant rests on.
     *
     * @param obstacle why a peer cannot be reached, for people; empty if that is not known
     * @param nowMillis the time of the peer that pays
     * @param ids the short id of the peer that has a name
     */
    public record Ports(
            PeerId self,
            Payment payment,
            Asking asking,
            Supplier<List<PeerId>> neighbours,
            Function<PeerId, String> obstacle,
            Tunnels tunnels,
            Names names,
            LongSupplier nowMillis,
            Function<String, Optional<String>> ids) {
        /** For a node whose peers have no names. */
        public Ports(
                PeerId self,
                Payment payment,
                Asking asking,
                Supplier<List<PeerId>> neighbours,
                Function<PeerId, String> obstacle,
                Tunnels tunnels,
                Names names,
                LongSupplier nowMillis) {
            this(self, payment, asking, neighbours, obstacle, tunnels, names, nowMillis, name -> Optional.empty());
        }
    }

    static final String SILENT = "the provider does not answer";

    private static final long LOCKING_MILLIS_MAX = 1_800_000;

    /** For how long the machines that are over are listed. */
    private static final long LISTED_MILLIS = 86_400_000;

    private final Ports ports;
    private final ImageStore images;
    private final Path folder;
    private final SshKey key;
    private final Rental.Ports renewing;
    private final Holders holders;
    private final ProviderRecords records;
    private final PrivateNetworks networks = new PrivateNetworks();
    private final ProviderRequests providers;
    private final ImageChoice imageChoice;
    private final HeardNotices notices;
    private final Queueing queueing;
    private final OfferedInputs inputs;
    private final Map<Hash, Tenancy> tenancies = new ConcurrentHashMap<>();
    private final Map<Hash, Rental> known = new ConcurrentHashMap<>();
    private final Map<Hash, PeerId> reserving = new ConcurrentHashMap<>();
    private final ExecutorService lookups = Tenancy.lookupThreads();

    private volatile Predicate<String> remembered = network -> false;
    private volatile boolean knowsSessions = true;

    /**
     * Goes on with the machines that an earlier life of the node has rented.
     *
     * @param folder for what is rented, and the key for it
     */
    public ConsumerService(Ports ports, ImageStore images, Path folder) throws IOException {
        this(ports, images, folder, line -> {});
    }

    /** @param warn is told of renewals that fail */
    public ConsumerService(Ports ports, ImageStore images, Path folder, Consumer<String> warn) throws IOException {

        this.ports = ports;
        this.images = images;
        this.folder = Files.createDirectories(folder);
        this.renewing = new Rental.Ports(
                ports.self(),
                ports.payment(),
                new Bills(folder, ports.payment()),
                ports.asking(),
                ports.nowMillis(),
                warn);
        this.providers = new ProviderRequests(ports.asking(), ports.obstacle());
        this.imageChoice = new ImageChoice(images, providers, new PartFetch(images, ports.asking(), System::nanoTime));
        this.records = new ProviderRecords(folder.resolve("providers"), warn);
        records.trustSelf(ports.self(), ports.nowMillis());
        this.notices = new HeardNotices(ports.nowMillis(), warn);
        this.queueing = new Queueing(ports.asking(), ports.nowMillis());
        this.inputs = new OfferedInputs(new CachedInputs(folder.resolveSibling("swarms")));
        this.holders = new Holders(folder);
        this.key = SshKey.in(folder.resolve("ssh"));
        for (Rented rented : Rented.readAll(folder)) {
            known.put(rented.session(), Rental.of(rented, RentalState.read(folder, rented), renewing));
            Payment.Stage stage = standing(rented).stage();
            // Of an old session the journal may say nothing any more.
            boolean isGone = stage == Payment.Stage.LOCKING
                    && isOld(rented, ports.nowMillis().getAsLong());
            if (stage != Payment.Stage.OVER && !isGone) {
                Tenancy tenancy = tenancy(rented);
                tenancy.unwanted = holders.isUnkept(rented.session());
                tenancy.hasBooted = !tenancy.unwanted;
                tenancies.put(rented.session(), tenancy);
            }
        }
    }

    private Tenancy tenancy(Rented rented) {
        Tenancy tenancy = new Tenancy(rented, key, ports.tunnels(), ports.names(), lookups);
        if (!rented.network().isEmpty()) {
            networks.join(rented.network(), tenancy::join);
        }
        return tenancy;
    }

    PrivateNetworks networks() {
        return networks;
    }

    public SshKey key() {
        return key;
    }

    public long nowMillis() {
        return ports.nowMillis().getAsLong();
    }

    public ProviderRecords providerRecords() {
        return records;
    }

    /** What scales this node's default price limit. */
    public BalancePrice ownPrice() {
        return records.preference().ownPrice();
    }

    public ImageStore images() {
        return images;
    }

    /** Asks all peers that can be reached what they offer; the cheapest first, then the nearest. */
    public List<Offer> offers() {
        return OfferSurvey.of(ports);
    }

    /** The peers that can be reached, without this node. */
    List<PeerId> connected() {
        return ports.neighbours().get().stream()
                .filter(peer -> !peer.equals(ports.self()))
                .toList();
    }

    /** While the peer has not repeated its journal, only it knows the state of paid rentals, and they are left alone. */
    public void knowSessions(boolean hasRepeatedJournal) {
        knowsSessions = hasRepeatedJournal;
    }

    boolean isFollowed(Rented rented) {
        return knowsSessions || rented.microsPerHour() == 0;
    }

    /** Whether a paid rental may still run, which only the peer can tell. */
    public boolean hasUnknownRentals() {
        return tenancies.values().stream().anyMatch(tenancy -> !isFollowed(tenancy.rented));
    }

    boolean isOwn(Offer offer) {
        return offer.provider().equals(ports.self());
    }

    /**
     * Rents a machine and waits until it lets its consumer in.
     *
     * @param say takes a line for each step, and throws if whoever asked has gone
     * @throws RentException if there is none to be had, with the reason
     */
    public Rented request(Wish wish, ProgressListener say) throws IOException {
        return request(wish, 0, say);
    }

    /** @param waitSeconds how long to wait while all suitable VMs are taken */
    public Rented request(Wish wish, long waitSeconds, ProgressListener say) throws IOException {
        Rented rented = borrow(wish, waitSeconds, say);
        try {
            keep(rented);
        } catch (IOException e) {
            release(rented);
            throw e;
        }
        return rented;
    }

    /** Lets a machine outlast the connection to which it was lent, and this life of the node; one that was given back stays so. */
    public void keep(Rented rented) throws IOException {
        synchronized (holders) {
            Tenancy tenancy = tenancies.get(rented.session());
            if (tenancy == null || tenancy.unwanted) {
                throw new RentException("the VM " + rented.id() + " has ended, or was released");
            }
            holders.forget(rented.session());
        }
    }

    /** Has a machine given back when a connection ends, unless it is kept before. */
    public void lend(Rented rented, SocketChannel connection) throws IOException {
        holders.lend(rented.session(), connection);
    }

    /** As {@link #request}, but the machine is not kept yet. */
    public Rented borrow(Wish wish, long waitSeconds, ProgressListener say) throws IOException {
        EgressRules.of(wish.allow()); // what cannot be meant is said before anything is done
        Rented rented = new RentingSteps(this, ports, wish, image(wish), say).take(waitSeconds);
        Tenancy tenancy = tenancies.get(rented.session());
        if (tenancy != null) {
            tenancy.hasBooted = true;
        }
        return rented;
    }

    /** See {@link ImageChoice#stored}. */
    public Optional<Image> image(Wish wish) throws IOException {
        return imageChoice.stored(wish);
    }

    public OfferedInputs inputs() {
        return inputs;
    }

    public ImageChoice imageChoice() {
        return imageChoice;
    }

    /** Lets a provider fetch images until {@link #reserved}. */
    void reserves(Hash session, PeerId provider) {
        reserving.put(session, provider);
    }

    void reserved(Hash session) {
        reserving.remove(session);
    }

    public boolean isReservingWith(PeerId provider) {
        return reserving.containsValue(provider);
    }

    /** For how long a machine has said nothing. */
    long silentNanos(Rented rented) {
        Tenancy tenancy = tenancies.get(rented.session());
        return tenancy == null ? Long.MAX_VALUE : tenancy.silentNanos();
    }

    /** For how long a machine has said nothing, if that is longer than one that is there would. */
    public OptionalLong overdueSeconds(Rented rented) {
        Tenancy tenancy = tenancies.get(rented.session());
        long nanos = tenancy == null ? 0 : tenancy.silentNanos();
        return nanos < Tenancy.FRESH_NANOS ? OptionalLong.empty() : OptionalLong.of(nanos / 1_000_000_000);
    }

    /** Lets a machine go on while this node is away. */
    Fleet.Leave leave(Rented rented) {
        return rental(rented).leave();
    }

    /** Begins to be the network of a machine, which is on the disk before money is. */
    Tenancy begin(Rented rented) throws IOException {
        return begin(rented, rented.seconds(), rented.microsPerHour());
    }

    /** @param firstSeconds what the first lock covers */
    Tenancy begin(Rented rented, long firstSeconds, long renewalMicrosMax) throws IOException {
        RentalState state = new RentalState(folder, rented, firstSeconds);
        if (!state.current.isLast()) {
            state.current = state.current.upTo(renewalMicrosMax);
        }
        state.save();
        rented.write(folder);
        holders.markUnkept(rented.session());
        Tenancy tenancy = tenancy(rented);
        tenancies.put(rented.session(), tenancy); // first: a known rental without one counts as released
        known.put(rented.session(), Rental.of(rented, state, renewing));
        return tenancy;
    }

    /** The most that an hour may cost after a renewal, without asking the owner. */
    long renewalLimitMicros(Wish wish, Rented rented) {
        long first = rented.microsPerHour();
        if (first == 0 || !records.preference().acceptsRises()) {
            return first;
        }
        return wish.microsPerHourMax() == Long.MAX_VALUE
                ? PriceLimit.micros(first, ownPrice())
                : wish.microsPerHourMax();
    }

    /** Forgets a machine of which nothing has come, before money was moved. */
    void forget(Rented rented) throws IOException {
        Tenancy tenancy = tenancies.remove(rented.session());
        if (tenancy != null) {
            tenancy.close();
        }
        delete(rented);
    }

    private void delete(Rented rented) throws IOException {
        Rental rental = rental(rented);
        known.remove(rented.session());
        notices.forget(rented);
        holders.forget(rented.session());
        rental.delete();
        Files.deleteIfExists(Rented.file(folder, rented.session()));
    }

    /** All machines that are rented, or were until lately. */
    public List<Rented> list() {
        long nowMillis = ports.nowMillis().getAsLong();
        return known.values().stream()
                .map(rental -> rental.rented())
                .filter(rented -> !isOld(rented, nowMillis))
                .sorted(Comparator.comparingLong(Rented::sinceMillis))
                .toList();
    }

    private boolean isOld(Rented rented, long nowMillis) {
        return !tenancies.containsKey(rented.session())
                && nowMillis - rental(rented).current().untilMillis() > LISTED_MILLIS;
    }

    /** Lets the machines of some private networks be remembered however old they are: what they have cost still counts. */
    public void remember(Predicate<String> theirNetworks) {
        remembered = theirNetworks;
    }

    /** All machines of a private network that are remembered, listed or not. */
    List<Rented> ever(String network) {
        return known.values().stream()
                .map(rental -> rental.rented())
                .filter(rented -> rented.network().equals(network))
                .toList();
    }

    public Payment.Standing standing(Rented rented) {
        Payment.Standing standing = rental(rented).standing();
        return notices.cause(rented)
                .filter(reason -> standing.stage().compareTo(Payment.Stage.RUNNING) > 0)
                .map(reason -> new Payment.Standing(
                        standing.stage(),
                        "it ended after a notice, because " + reason.meaning(),
                        standing.paidMicros()))
                .orElse(standing);
    }

    /** Takes a provider's notice, or its withdrawal, and answers it. */
    public Note noticed(PeerId from, Note question) {
        Hash machine = question.hash("machine");
        Rental rental = machine == null ? null : known.get(machine);
        if (rental == null || !rental.rented().provider().equals(from)) {
            return Note.refusal("it has no such VM of yours");
        }
        if (tenancies.containsKey(rental.rented().session())) {
            notices.hear(rental.rented(), NoticeNotes.read(question, nowMillis()));
        }
        return Note.about(NoticeNotes.HEARD);
    }

    /** The provider's notice for a VM, also after the VM has ended. Does not block. */
    public Optional<Notice> notice(Rented rented) {
        return notices.of(rented);
    }

    HeardNotices notices() {
        return notices;
    }

    /**
     * Tells a provider whose VMs are taken that this node wants one; to be repeated for as long as that is so. Does not block.
     *
     * @return the latest answer; empty if the provider keeps no queue
     */
    public Optional<QueuePlace> waitAt(PeerId provider) {
        return queueing.waitAt(provider);
    }

    Queueing queueing() {
        return queueing;
    }

    /** The sessions of a VM; of one that is forgotten, only the first. */
    public Rental rental(Rented rented) {
        Rental rental = known.get(rented.session());
        return rental != null ? rental : Rental.of(rented, new RentalState(folder, rented, rented.seconds()), renewing);
    }

    /** Whether a machine is given up although its session is not known to have ended. */
    public boolean isLost(Rented rented) {
        return !tenancies.containsKey(rented.session()) && standing(rented).stage() == Payment.Stage.LOCKING;
    }

    /**
     * The machine that somebody means.
     *
     * @param id beginning of its id
     * @throws RentException if none is meant, or several are
     */
    public Rented find(String id) {
        List<Rented> meant = list().stream()
                .filter(rented -> !id.isEmpty() && rented.session().toHex().startsWith(id))
                .toList();
        if (meant.size() != 1) {
            throw new RentException(
                    meant.isEmpty()
                            ? "no VM has an id that begins with \"" + id + "\"; \"omerta machine list\" shows all"
                            : "\"" + id + "\" is the beginning of " + meant.size() + " VMs' ids");
        }
        return meant.get(0);
    }

    /** What there is of a machine that is in use. */
    public Tenancy tenancy(String id) {
        Rented rented = find(id);
        Tenancy tenancy = tenancies.get(rented.session());
        if (tenancy == null) {
            throw new RentException("the VM " + rented.id() + " is over"
                    + notices.cause(rented)
                            .map(reason -> ": " + reason.meaning())
                            .orElse(""));
        }
        return tenancy;
    }

    /** Ends a machine, now or as soon as that is possible. */
    public void release(Rented rented) {
        synchronized (holders) {
            Tenancy tenancy = tenancies.get(rented.session());
            if (tenancy != null) {
                tenancy.giveUp();
                holders.markUnkept(rented.session());
            }
        }
        look();
    }

    /** Where a machine wanted to go and was not let, with how often. */
    public Map<String, Long> refusals(Rented rented) {
        Tenancy tenancy = tenancies.get(rented.session());
        return tenancy == null ? Map.of() : tenancy.refusals();
    }

    public List<Forward> forwards(Rented rented) {
        Tenancy tenancy = tenancies.get(rented.session());
        return tenancy == null ? List.of() : tenancy.forwards();
    }

    /** The end of a machine's console. */
    public String console(Rented rented) {
        return providers
                .ask(rented.provider(), Note.about("console").with("session", rented.session()))
                .text("text");
    }

    Payment payment() {
        return ports.payment();
    }

    ProviderRequests providers() {
        return providers;
    }

    String idOf(String nameOrId) {
        return ports.ids().apply(nameOrId).orElse(nameOrId);
    }

    /** Why a provider cannot be reached; empty if that is not known. */
    public String obstacle(PeerId provider) {
        return ports.obstacle().apply(provider);
    }

    /** Renews what is due, and ends what is over or unwanted. To be called every second or so. */
    public void look() {
        long nowMillis = ports.nowMillis().getAsLong();
        for (Tenancy tenancy : List.copyOf(tenancies.values())) {
            if (!isFollowed(tenancy.rented)) {
                continue;
            }
            Payment.Stage stage = standing(tenancy.rented).stage();
            // After a notice nothing more is signed, even if the provider's last word is lost.
            if (holders.hasLeft(tenancy.rented.session()) || notices.isDue(tenancy.rented)) {
                tenancy.giveUp();
            }
            if (stage == Payment.Stage.RUNNING) {
                if (tenancy.machineKey == null) {
                    rental(tenancy.rented).made().ifPresent(made -> tenancy.machineKey = made.key());
                }
            } else if (stage.compareTo(Payment.Stage.RUNNING) > 0 || isForgotten(tenancy, stage, nowMillis)) {
                if (tenancies.remove(tenancy.rented.session()) != null) {
                    notices.ended(tenancy.rented);
                    rate(tenancy, nowMillis);
                }
                holders.dismiss(tenancy.rented.session());
                tenancy.close();
            }
        }
        for (Rental rental : List.copyOf(known.values())) {
            Rented rented = rental.rented();
            if (!isFollowed(rented)) {
                continue;
            }
            if (isOld(rented, nowMillis) && (rented.network().isEmpty() || !remembered.test(rented.network()))) {
                deleteQuietly(rented);
            } else {
                Tenancy tenancy = tenancies.get(rented.session());
                rental.look(tenancy != null && !tenancy.unwanted);
            }
        }
    }

    /** Records how a rental has ended. A failed boot is recorded already, and a job rates its VMs itself. */
    private void rate(Tenancy tenancy, long nowMillis) {
        Rented rented = tenancy.rented;
        if (tenancy.hasBooted
                && notices.cause(rented).isEmpty()
                && (rented.network().isEmpty() || !remembered.test(rented.network()))) {
            String problem = standing(rented).problem();
            boolean isDue =
                    nowMillis >= rented.sinceMillis() + rental(rented).current().seconds() * 1_000;
            // Silence is no failure by itself, since the outage may be this node's.
            boolean isInOrder = !tenancy.wasGivenUpSilent && (tenancy.unwanted || problem.isEmpty() || isDue);
            if (isInOrder
                    || ProviderFaults.include(problem)
                    || (records.preference().order() == ProviderOrder.ADMITTED_FIRST
                            && problem.startsWith(ProviderFaults.HALTED))) {
                records.add(
                        ProviderRecords.id(rented.provider()),
                        isInOrder ? ProviderRecord.COMPLETED : ProviderRecord.failure(nowMillis));
            }
        }
    }

    /** A lock takes minutes; one that is still being made has been lost with an earlier life of the node. */
    private static boolean isForgotten(Tenancy tenancy, Payment.Stage stage, long nowMillis) {
        return stage == Payment.Stage.LOCKING && nowMillis - tenancy.rented.sinceMillis() > LOCKING_MILLIS_MAX;
    }

    private void deleteQuietly(Rented rented) {
        try {
            delete(rented);
        } catch (IOException e) {
            // It is only listed again after the next start.
        }
    }

    /** Whether the machine of a session answers; nothing if this node has rented none for it. */
    public @Nullable Boolean isConnected(Hash session) {
        for (Rental rental : known.values()) {
            Tenancy tenancy = tenancies.get(rental.rented().session());
            if (tenancy != null && rental.has(session)) {
                return tenancy.isConnected();
            }
        }
        return null;
    }

    @Override
    public void close() {
        tenancies.values().forEach(Tenancy::close);
        holders.close();
        lookups.shutdownNow();
    }
}
