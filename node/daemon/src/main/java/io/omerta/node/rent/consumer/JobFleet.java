package io.omerta.node.rent.consumer;

import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.rent.Credits;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.Wish;
import io.omerta.node.rent.offer.Offer;
import io.omerta.node.rent.offer.QueuePlace;
import io.omerta.node.rent.payment.Payment;
import io.omerta.node.rent.shell.MachineLine;
import io.omerta.node.swarm.Blame;
import io.omerta.node.swarm.Detachable;
import io.omerta.node.swarm.Downloading;
import io.omerta.node.swarm.Fleet;
import io.omerta.node.swarm.JobOrder;
import io.omerta.node.swarm.Repriced;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.job.JobEvent;
import io.omerta.protocol.rental.LockFees;
import io.omerta.protocol.rental.Notice;
import io.omerta.protocol.wire.PeerId;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/** The rented machines of one job, which share a private network. */
public final class JobFleet implements Fleet {

    private final ConsumerService tenant;
    private final Path socket;
    private final Wish wish;

    /** The keys or short ids of the only providers to use; empty for any. */
    private final List<String> named;

    /** What the job has reckoned with: a provider that asks for more by the time of renting does not get it. */
    private volatile Map<PeerId, Offer> reckoned = Map.of();

    /**
     * @param socket of this node
     * @param wish what each machine is to be like; its network is the job's alone
     */
    public JobFleet(ConsumerService tenant, Path socket, Wish wish) {
        this(tenant, socket, wish, List.of());
    }

    /** The fleet of a job, whose providers need not be online. */
    public JobFleet(ConsumerService tenant, Path socket, JobOrder order) {
        this(
                tenant,
                socket,
                new WishReader(tenant).readForAnyProvider(order.machine()).in(order),
                order.machine().from());
    }

    private JobFleet(ConsumerService tenant, Path socket, Wish wish, List<String> named) {
        this.named = named;
        this.tenant = tenant;
        this.socket = socket;
        this.wish = wish;
    }

    /**
     * @param spentMicros what a job that is retried has cost
     * @throws RentException if the rest of a limit pays for none of the suitable offers, with the least that would
     */
    public static void requireAffordable(ConsumerService tenant, JobOrder order, long spentMicros) {
        long limitMicros = order.microsMax();
        long least = new JobFleet(tenant, Path.of(""), order) // it connects to no VM
                .places().stream().mapToLong(Place::leastMicros).min().orElse(0);
        if (least > 0 && least > limitMicros - spentMicros) {
            throw new RentException("a spending limit of " + Amount.text(limitMicros) + " credits pays for no VM"
                    + (spentMicros == 0 ? "" : " after the " + Amount.text(spentMicros) + " that the job has cost")
                    + "; the least that does is " + Amount.text(spentMicros + least)
                    + ", for the shortest rental at the cheapest suitable offer");
        }
    }

    @Override
    public List<Place> places() {
        return places(tenant.offers());
    }

    private Wish bounded(List<Offer> offers) {
        return Offer.bound(wish, offers, tenant.ownPrice());
    }

    private Wish asNamed(Wish bounded, Offer offer) {
        return named.isEmpty() ? bounded : bounded.from(offer.provider());
    }

    /** See {@link Offer#lacks}. */
    String lacks(Offer offer, List<Offer> all) {
        return offer.lacks(asNamed(bounded(all), offer));
    }

    List<Place> places(List<Offer> offers) {
        Wish bounded = bounded(offers);
        List<Offer> suiting = offers.stream()
                .filter(offer -> isAllowed(offer.provider()) && offer.wouldSuit(asNamed(bounded, offer)))
                .toList();
        reckoned = suiting.stream().collect(Collectors.toMap(Offer::provider, offer -> offer));
        return suiting.stream()
                .map(offer -> new Place(
                        offer.provider(),
                        offer.free(),
                        offer.lockMicros(wish, wish.seconds()) + extraMicros(offer, wish.seconds()),
                        leastMicros(offer),
                        offer.isAccelerated()))
                .sorted(Comparator.comparingLong(Place::micros))
                .toList();
    }

    private long leastMicros(Offer offer) {
        return offer.lockMicros(wish, 0) + extraMicros(offer, 0);
    }

    /** What a rental may cost beyond the price of its time: the fees, and after a renewal what is paid ahead. */
    private long extraMicros(Offer offer, long seconds) {
        long rate = offer.microsFor(wish);
        long beyondSeconds = seconds - offer.firstSeconds(wish);
        long ofRenewals =
                beyondSeconds <= 0 ? 0 : LockFees.ofRenewals(beyondSeconds) + Credits.price(rate, Offer.SECONDS_MIN);
        return rate == 0 ? 0 : LockFees.MICROS + ofRenewals;
    }

    /** As much of the wish's time as an amount pays for that is no less than the {@link #leastMicros}. */
    long secondsFor(Offer offer, long microsMax) {
        long rate = offer.microsFor(wish);
        long forAll = microsMax - extraMicros(offer, wish.seconds());
        if (Credits.price(rate, wish.seconds()) <= forAll) {
            return wish.seconds();
        }
        long withOneLock = Math.min(offer.firstSeconds(wish), Credits.seconds(rate, microsMax - LockFees.MICROS));
        return Math.max(withOneLock, Credits.seconds(rate, forAll));
    }

    private boolean isAllowed(PeerId provider) {
        return named.isEmpty()
                || named.contains(provider.toHex())
                || named.contains(ShortPeerId.of(provider).hex());
    }

    @Override
    public Machine rent(PeerId provider, Consumer<String> say) throws IOException {
        return rent(provider, Long.MAX_VALUE, say);
    }

    @Override
    public Machine rent(PeerId provider, long microsMax, Consumer<String> say) throws IOException {
        Offer offer = reckoned.get(provider);
        long rate = offer == null ? 0 : offer.microsFor(wish);
        if (offer != null && leastMicros(offer) > microsMax) {
            throw new IOException("its price has risen");
        }
        long seconds = offer == null ? wish.seconds() : secondsFor(offer, microsMax);
        try {
            return new JobMachine(
                    tenant.request(wish.from(provider).atMost(rate).lasting(seconds), say::accept));
        } catch (RentException e) {
            if (e.lacksMoney()) {
                throw new NoMoneyException(String.valueOf(e.getMessage()));
            }
            throw e;
        }
    }

    @Override
    public String waitAt(PeerId provider) {
        return tenant.waitAt(provider).map(QueuePlace::text).orElse("");
    }

    @Override
    public boolean saysReserved(String line) {
        return line.startsWith(RentingSteps.RESERVED);
    }

    @Override
    public long nowMillis() {
        return tenant.nowMillis();
    }

    private List<Rented> rented() {
        return tenant.rentals().list().stream()
                .filter(rented -> rented.network().equals(wish.network()))
                .toList();
    }

    @Override
    public List<Machine> present() {
        for (Rented rented : rented()) {
            if (tenant.rentals().standing(rented).stage().compareTo(Payment.Stage.RUNNING) < 0) {
                tenant.rentals().release(rented); // nobody waits for it any more
            }
        }
        return rented().stream()
                .filter(rented -> tenant.rentals().standing(rented).stage() == Payment.Stage.RUNNING)
                .<Machine>map(JobMachine::new)
                .toList();
    }

    @Override
    public long spentMicros() {
        return tenant.rentals().ever(wish.network()).stream()
                .mapToLong(rented -> tenant.rentals().rental(rented).cost().microsMax())
                .sum();
    }

    @Override
    public Cost cost() {
        Map<String, Long> micros = new TreeMap<>();
        boolean isFinal = true;
        long feesMicros = 0;
        for (Rented rented : tenant.rentals().ever(wish.network())) {
            Payment.Standing standing = tenant.rentals().standing(rented);
            String provider = ShortPeerId.of(rented.provider()).hex();
            feesMicros += tenant.rentals().rental(rented).cost().feesMicros();
            if (standing.stage() == Payment.Stage.OVER) {
                micros.merge(provider, standing.paidMicros(), Long::sum);
            } else if (tenant.rentals().rental(rented) instanceof PaidRental open) {
                micros.merge(provider, open.signedMicros(), Long::sum);
                isFinal = false;
            }
        }
        return new Cost(micros.values().stream().mapToLong(Long::longValue).sum(), feesMicros, isFinal, micros);
    }

    private final class JobMachine implements Machine, Detachable, Downloading, Repriced {
        private final Rented rented;
        private final MachineLine connection;

        JobMachine(Rented rented) {
            this.rented = rented;
            this.connection = new MachineLine(socket, rented.session().toHex());
        }

        @Override
        public String id() {
            return rented.id();
        }

        @Override
        public PeerId provider() {
            return rented.provider();
        }

        @Override
        public int run(String line, Reader reader) throws IOException {
            // As input, which spares a long script a file and a second command.
            return run("sh", new ByteArrayInputStream((line + "\n").getBytes(StandardCharsets.UTF_8)), reader);
        }

        @Override
        public int run(String line, InputStream input, Reader reader) throws IOException {
            try {
                return connection.use(shell -> shell.run(line, input, OutputStream.nullOutputStream(), reader::read));
            } catch (RentException over) {
                throw new IOException(over.getMessage(), over);
            }
        }

        @Override
        public String offer(Path file, LongConsumer sent) throws IOException {
            try {
                return tenant.rentals().tenancy(rented.session().toHex()).offer(file, sent);
            } catch (RentException over) {
                throw new IOException(over.getMessage(), over);
            }
        }

        @Override
        public Optional<Term> term() {
            Rental rental = tenant.rentals().rental(rented);
            return rental.endMillis().stream()
                    .mapToObj(end -> new Term(end, rental.current().microsPerHourMax()))
                    .findAny();
        }

        @Override
        public Optional<Notice> notice() {
            return tenant.rentals().notice(rented);
        }

        @Override
        public CompletableFuture<String> extend(long seconds) {
            try {
                return tenant.rentals().rental(rented).extend(seconds, 0);
            } catch (RentException e) {
                return CompletableFuture.completedFuture(String.valueOf(e.getMessage()));
            }
        }

        @Override
        public Optional<JobEvent.PriceRose> rise() {
            return tenant.rentals().rental(rented).rise(tenant.renewalLimitMicros(wish, rented));
        }

        @Override
        public void acceptPrice(long microsPerHour) {
            tenant.rentals().rental(rented).acceptPrice(microsPerHour);
        }

        @Override
        public void interrupt() {
            connection.hangUp();
        }

        @Override
        public String trouble() {
            Payment.Standing standing = tenant.rentals().standing(rented);
            if (standing.stage().compareTo(Payment.Stage.RUNNING) > 0) {
                return standing.problem().isEmpty() ? "its time is over" : standing.problem();
            }
            return "";
        }

        @Override
        public Blame blame() {
            return RentalRatings.ofJob(tenant.rentals().rental(rented), isSilent(), tenant.nowMillis());
        }

        @Override
        public String holdUp() {
            return tenant.rentals().rental(rented).holdUp();
        }

        @Override
        public boolean isSilent() {
            return tenant.rentals().silentNanos(rented) > Tenancy.FRESH_NANOS;
        }

        @Override
        public Leave leave() {
            return tenant.rentals().leave(rented);
        }

        @Override
        public long aloneSeconds() {
            return tenant.rentals().aloneSeconds(rented);
        }

        @Override
        public void fetched() {
            tenant.rentals().fetched(rented);
        }

        @Override
        public void release() {
            tenant.rentals().release(rented);
            interrupt();
        }
    }
}
