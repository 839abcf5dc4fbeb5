package io.omerta.node.rent.consumer;

import io.omerta.node.egress.ConsumerNetwork;
import io.omerta.node.egress.EgressRules;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.rent.ProgressListener;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.Wish;
import io.omerta.node.rent.offer.Asking;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.Offer;
import io.omerta.node.rent.offer.OfferTerms;
import io.omerta.node.rent.offer.PartFetch;
import io.omerta.node.rent.offer.QueuePlace;
import io.omerta.node.rent.payment.Payment;
import io.omerta.node.swarm.CachedInputs;
import io.omerta.node.swarm.ProviderRecords;
import io.omerta.node.tunnel.Tunnels;
import io.omerta.protocol.rental.BalancePrice;
import io.omerta.protocol.rental.PriceLimit;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Finds and rents machines, which then are among its {@link Rentals}. For use by several threads. */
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
            ConsumerNetwork network,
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
                ConsumerNetwork network,
                LongSupplier nowMillis) {
            this(self, payment, asking, neighbours, obstacle, tunnels, network, nowMillis, name -> Optional.empty());
        }
    }

    static final String SILENT = "the provider does not answer";

    private final Ports ports;
    private final ImageStore images;
    private final SshKey key;
    private final ProviderRecords records;
    private final FailedStarts failedStarts = new FailedStarts();
    private final ProviderRequests providers;
    private final ImageChoice imageChoice;
    private final Queueing queueing;
    private final OfferedInputs inputs;
    private final Rentals rentals;
    private final Map<Hash, PeerId> reserving = new ConcurrentHashMap<>();
    private volatile boolean lacksAdmission;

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
        Files.createDirectories(folder);
        this.providers = new ProviderRequests(ports.asking(), ports.obstacle());
        this.imageChoice = new ImageChoice(images, providers, new PartFetch(images, ports.asking(), System::nanoTime));
        this.records = new ProviderRecords(folder.resolve("providers"), warn);
        records.trustSelf(ports.self(), ports.nowMillis());
        this.queueing = new Queueing(ports.asking(), ports.nowMillis());
        this.inputs = new OfferedInputs(new CachedInputs(folder.resolveSibling("swarms")));
        this.key = SshKey.in(folder.resolve("ssh"));
        this.rentals = new Rentals(ports, folder, key, new RentalRatings(records), warn);
    }

    public Rentals rentals() {
        return rentals;
    }

    public SshKey key() {
        return key;
    }

    public long nowMillis() {
        return ports.nowMillis().getAsLong();
    }

    FailedStarts failedStarts() {
        return failedStarts;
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
        AtomicBoolean refused = new AtomicBoolean();
        List<Offer> offers = OfferSurvey.of(
                ports,
                records.preference().isAdmitted(),
                why -> refused.compareAndSet(false, why.equals(OfferTerms.ONLY_MEMBERS)));
        lacksAdmission = refused.get();
        return offers;
    }

    /** What to do if the latest {@link #offers} lack one because this node is not on the member list. */
    public Optional<String> admissionAdvice() {
        return lacksAdmission
                ? Optional.of("free VMs are lent only to admitted members; ask the steward to run \"omerta node admit "
                        + ShortPeerId.of(ports.self()).hex() + "\"")
                : Optional.empty();
    }

    /** Refuses a wish for lack of an offer, with the {@link #admissionAdvice}. */
    public RentException noOffer(String why) {
        return new RentException(
                admissionAdvice().map(advice -> why + "\n" + advice).orElse(why));
    }

    /** The peers that can be reached, without this node. */
    List<PeerId> connected() {
        return ports.neighbours().get().stream()
                .filter(peer -> !peer.equals(ports.self()))
                .toList();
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
            rentals.keep(rented);
        } catch (IOException e) {
            rentals.release(rented);
            throw e;
        }
        return rented;
    }

    /** As {@link #request}, but the machine is not kept yet. */
    public Rented borrow(Wish wish, long waitSeconds, ProgressListener say) throws IOException {
        EgressRules.of(wish.allow()); // what cannot be meant is said before anything is done
        Rented rented = new RentingSteps(this, ports, wish, image(wish), say).take(waitSeconds);
        rentals.booted(rented);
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

    @Override
    public void close() {
        rentals.close();
    }
}
