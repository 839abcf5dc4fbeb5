package io.omerta.node.rent.consumer;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.egress.Forward;
import io.omerta.node.egress.TrafficRecord;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.VmLostException;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.NoticeNotes;
import io.omerta.node.rent.payment.Bills;
import io.omerta.node.rent.payment.Payment;
import io.omerta.node.swarm.Fleet;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.rental.Notice;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The machines that this node has rented, from their first file until they are forgotten. For use by several threads. */
public final class Rentals {
    private static final long LOCKING_MILLIS_MAX = 1_800_000;

    /** For how long the machines that are over are listed. */
    private static final long LISTED_MILLIS = 86_400_000;

    private final ConsumerService.Ports ports;
    private final SshKey key;
    private final RentalRatings ratings;
    private final Path folder;
    private final Rental.Ports renewing;
    private final Holders holders;
    private final PrivateNetworks networks = new PrivateNetworks();
    private final HeardNotices notices;
    private final Map<Hash, Tenancy> tenancies = new ConcurrentHashMap<>();
    private final Map<Hash, Rental> known = new ConcurrentHashMap<>();
    private final ExecutorService lookups = Tenancy.lookupThreads();
    private final AtomicLong lookedAt = new AtomicLong(System.nanoTime());

    private volatile Predicate<String> remembered = network -> false;

    Rentals(ConsumerService.Ports ports, Path folder, SshKey key, RentalRatings ratings, Consumer<String> warn)
            throws IOException {
        this.ports = ports;
        this.folder = folder;
        this.key = key;
        this.ratings = ratings;
        this.renewing = new Rental.Ports(
                ports.self(),
                ports.payment(),
                new Bills(folder, ports.payment()),
                ports.asking(),
                ports.nowMillis(),
                warn);
        this.notices = new HeardNotices(ports.nowMillis(), warn);
        this.holders = new Holders(folder);
        for (Rented rented : Rented.readAll(folder)) {
            known.put(rented.session(), Rental.of(rented, RentalState.read(folder, rented), renewing));
            Payment.Stage stage = standing(rented).stage();
            // Of an old session the journal may say nothing any more.
            boolean isGone = stage == Payment.Stage.LOCKING && isOld(rented, nowMillis());
            if (stage != Payment.Stage.OVER && !isGone) {
                Tenancy tenancy = tenancy(rented);
                tenancy.unwanted = holders.isUnkept(rented.session());
                tenancy.hasBooted = !tenancy.unwanted;
                tenancies.put(rented.session(), tenancy);
            }
        }
    }

    private Tenancy tenancy(Rented rented) {
        Tenancy tenancy = new Tenancy(rented, key, ports.tunnels(), ports.network(), lookups);
        if (!rented.network().isEmpty()) {
            networks.join(rented.network(), tenancy::join);
        }
        return tenancy;
    }

    PrivateNetworks networks() {
        return networks;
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

    /** For how long a machine has said nothing. */
    long silentNanos(Rented rented) {
        Tenancy tenancy = tenancies.get(rented.session());
        return tenancy == null ? Long.MAX_VALUE : tenancy.silentNanos();
    }

    /** For how long a machine has said nothing, if that is longer than one that is there would. */
    public OptionalLong overdueSeconds(Rented rented) {
        Tenancy tenancy = tenancies.get(rented.session());
        long nanos = tenancy == null ? 0 : tenancy.silentNanos();
        return nanos < Tenancy.OVERDUE_NANOS ? OptionalLong.empty() : OptionalLong.of(nanos / 1_000_000_000);
    }

    /** Why no command or transfer on a VM can go on: it is over, or has been silent for too long. */
    public Optional<String> loss(Rented rented) {
        Tenancy tenancy = tenancies.get(rented.session());
        if (tenancy == null || tenancy.unwanted || standing(rented).stage().compareTo(Payment.Stage.RUNNING) > 0) {
            return Optional.of(over(rented));
        }
        if (!tenancy.isLost()) {
            return Optional.empty();
        }
        String obstacle = ports.obstacle().apply(rented.provider());
        return Optional.of("the VM " + rented.id() + " has not answered for " + tenancy.silentNanos() / 1_000_000_000
                + " s" + (obstacle.isEmpty() ? "" : " (" + obstacle + ")")
                + ". It stays rented, since it may come back: try again later, or release it");
    }

    /** @throws VmLostException with the {@link #loss}, if there is one */
    public void requireThere(Rented rented) {
        loss(rented).ifPresent(why -> {
            throw new VmLostException(why);
        });
    }

    private String over(Rented rented) {
        String problem = notices.cause(rented)
                .map(Notice.Reason::meaning)
                .orElseGet(() -> standing(rented).problem());
        return "the VM " + rented.id() + " is over: "
                + (problem.isEmpty() ? "its time has run out, or it was released" : problem);
    }

    /** Adds to a VM's entry in the list what it costs, and what a {@link io.omerta.node.rent.shell.VmCall} goes by. */
    public void describe(Rented rented, ObjectNode machine) {
        Rental.Cost cost = rental(rented).cost();
        machine.put("credits_paid", Amount.text(cost.micros()))
                .put("credits_fees", Amount.text(cost.feesMicros()))
                .put("credits_at_most", Amount.text(cost.microsMax()));
        loss(rented)
                .ifPresentOrElse(
                        why -> machine.put("lost", why),
                        () -> machine.put("answered_millis_ago", silentNanos(rented) / 1_000_000));
    }

    /** Lets a machine go on while this node is away. */
    Fleet.Leave leave(Rented rented) {
        return rental(rented).leave();
    }

    /** How much longer a VM runs if this node goes away now. */
    long aloneSeconds(Rented rented) {
        return ports.payment()
                .metering(rental(rented).current().session())
                .map(metering -> metering.aloneMillis() / 1_000)
                .orElse(0L);
    }

    /** See {@link Payment#fetched}. */
    void fetched(Rented rented) {
        ports.payment().fetched(rental(rented).current().session());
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
        ports.network().forget(rented.session());
        Files.deleteIfExists(Rented.file(folder, rented.session()));
    }

    /** All machines that are rented, or were until lately. */
    public List<Rented> list() {
        long nowMillis = nowMillis();
        return known.values().stream()
                .map(rental -> rental.rented())
                .filter(rented -> !isOld(rented, nowMillis))
                .sorted(Comparator.comparingLong(Rented::sinceMillis))
                .toList();
    }

    /** The ids of the VMs of an image that have not ended. */
    public List<String> runningFrom(String image) {
        return list().stream()
                .filter(rented -> rented.image().equals(image)
                        && tenancies.containsKey(rented.session())
                        && standing(rented).stage().compareTo(Payment.Stage.RUNNING) <= 0)
                .map(Rented::id)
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
                .filter(rented -> !id.isEmpty() && rented.session().toHex().startsWith(id.toLowerCase(Locale.ROOT)))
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
            throw new VmLostException(over(rented));
        }
        return tenancy;
    }

    /** Notes that a machine has let its consumer in. */
    void booted(Rented rented) {
        Tenancy tenancy = tenancies.get(rented.session());
        if (tenancy != null) {
            tenancy.hasBooted = true;
        }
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

    /** Where a machine has gone, and where it was not let. */
    public TrafficRecord traffic(Rented rented) {
        return ports.network().traffic(rented.session());
    }

    public List<Forward> forwards(Rented rented) {
        Tenancy tenancy = tenancies.get(rented.session());
        return tenancy == null ? List.of() : tenancy.forwards();
    }

    /** Renews what is due, and ends what is over or unwanted. To be called every second or so. */
    public void look() {
        long nowMillis = nowMillis();
        long nanos = System.nanoTime();
        boolean hasStoodStill = nanos - lookedAt.getAndSet(nanos) > Tenancy.OVERDUE_NANOS;
        for (Tenancy tenancy : List.copyOf(tenancies.values())) {
            Payment.Stage stage = standing(tenancy.rented).stage();
            if (hasStoodStill || stage.compareTo(Payment.Stage.RUNNING) < 0 || isPaused(tenancy.rented)) {
                tenancy.excuse();
            }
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
                    // A failed boot is recorded already, and a job rates its VMs itself.
                    if (tenancy.hasBooted && notices.cause(tenancy.rented).isEmpty() && !isRemembered(tenancy.rented)) {
                        ratings.ended(tenancy, rental(tenancy.rented), nowMillis);
                    }
                }
                holders.dismiss(tenancy.rented.session());
                tenancy.close();
            }
        }
        for (Rental rental : List.copyOf(known.values())) {
            Rented rented = rental.rented();
            if (isOld(rented, nowMillis) && !isRemembered(rented)) {
                deleteQuietly(rented);
            } else {
                Tenancy tenancy = tenancies.get(rented.session());
                rental.look(tenancy != null && !tenancy.unwanted);
            }
        }
    }

    /** Whether a provider that is there holds the VM back at its trust limit. */
    private boolean isPaused(Rented rented) {
        return !rental(rented).holdUp().isEmpty() && ports.neighbours().get().contains(rented.provider());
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

    private boolean isRemembered(Rented rented) {
        return !rented.network().isEmpty() && remembered.test(rented.network());
    }

    private long nowMillis() {
        return ports.nowMillis().getAsLong();
    }

    void close() {
        tenancies.values().forEach(Tenancy::close);
        holders.close();
        lookups.shutdownNow();
    }
}
