package io.omerta.node.rent.provider;

import io.omerta.node.compute.Rentals;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.machine.CloudDisk;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.machine.MachineSize;
import io.omerta.node.machine.Order;
import io.omerta.node.machine.QemuCheck;
import io.omerta.node.machine.QemuMachines;
import io.omerta.node.rent.Credits;
import io.omerta.node.rent.offer.Asking;
import io.omerta.node.rent.offer.ImageNotes;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.NoticeNotes;
import io.omerta.node.rent.offer.Offer;
import io.omerta.node.rent.offer.OfferTerms;
import io.omerta.node.rent.offer.PartFetch;
import io.omerta.node.rent.offer.QueuePlace;
import io.omerta.protocol.rental.Notice;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The provider's word: what it offers, what it has promised to whom, and what has become of it. A promise is kept in memory
 * alone and is gone after a quarter of an hour, unless a session has begun. For use by several threads.
 */
public final class ProviderService implements AutoCloseable {

    /** A lock outlasts its machine's hours by the time to boot, and by what clocks may differ. */
    private static final long BEYOND_HOURS_MILLIS = Offer.BOOT_MILLIS + 120_000;

    private static final String TOO_SHORT = "it pays for less than a minute";

    /** Gives what machines wrote to their consoles last. */
    @FunctionalInterface
    public interface Consoles {
        String console(Hash session) throws IOException;
    }

    private final Supplier<OfferTerms> terms;
    private final Admission admission;
    private final ImageStore images;

    private final PartFetch fetch;

    private final Promises promises = new Promises();
    private final Places places;
    private final InputCache inputs;
    private final AtomicBoolean mayHavePrivateParts = new AtomicBoolean();

    /** A thread for each open promise, so that a consumer that sends nothing holds up nobody else. */
    private final ExecutorService fetching = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "images");
        thread.setDaemon(true);
        return thread;
    });

    private @Nullable PeerId owner;
    private @Nullable Rentals rentals;
    private @Nullable FreeLeases leases;
    private @Nullable RenewalOffers renewals;
    private LongSupplier nowMillis = System::currentTimeMillis;
    private Consoles consoles = session -> "";
    private Supplier<QemuMachines.Speed> speed = () -> new QemuMachines.Speed("", 0);

    /**
     * Begins without machines to rent out.
     *
     * @param terms as they are now
     */
    public ProviderService(
            Supplier<OfferTerms> terms, QemuCheck check, ImageStore images, Asking asking, Capacity capacity) {
        this.admission = new Admission(check, capacity, images, promises);
        this.places = new Places(promises, capacity, asking);
        this.images = images;
        this.terms = terms;

        this.fetch = new PartFetch(images, asking, System::nanoTime);
        this.inputs = new InputCache(images, fetch, capacity);
    }

    /** Gives it what it rents out; it promises nothing before. */
    public synchronized void open(
            Rentals theirRentals, Consoles theirConsoles, Supplier<QemuMachines.Speed> theirSpeed) {
        speed = theirSpeed;
        rentals = theirRentals;
        promises.open(theirRentals);
        leases = new FreeLeases(theirRentals);
        renewals = new RenewalOffers(theirRentals);
        consoles = theirConsoles;
    }

    /** What was promised for a session whose machine is made now: from here on that takes the place, for however short a time. */
    public synchronized Optional<Order> order(Hash session) {
        Promise promise = promises.get(session);
        if (promise == null || !promise.trouble.isEmpty()) {
            return Optional.empty();
        }
        promise.used = true;
        return Optional.of(promise.order);
    }

    /** Answers a question of a peer; null if it is none of a consumer. */
    public @Nullable Note answer(PeerId from, Note question) throws IOException {
        return switch (question.about()) {
            case "offers" -> offer(from);
            case "lease" -> lease(from, question);
            case "reserve" -> reserve(from, question);
            case "renew", "renewal_state" -> renewal(from, question);
            case QueuePlace.QUESTION -> enqueue(from, question);
            case "cancel" -> cancel(from, question);
            case "state" -> state(from, question);
            case "console" -> Note.about("console").with("text", console(from, question));
            default -> null;
        };
    }

    private OfferTerms termsFor(PeerId consumer) {
        return Objects.equals(consumer, owner) ? terms.get().forOwner() : terms.get();
    }

    private synchronized Note offer(PeerId from) {
        OfferTerms offered = termsFor(from);
        return admission.offer(from, offered, places.free(from, offered, nowMillis.getAsLong()), speed.get());
    }

    private synchronized Note enqueue(PeerId from, Note question) {
        OfferTerms offered = termsFor(from);
        if (!offered.excludes(from).isEmpty()) {
            return Note.refusal(offered.excludes(from));
        }
        return places.enqueue(from, question, offered, nowMillis.getAsLong());
    }

    /** Gives the notices that are due, and ends the VMs whose notices are over; to be called every second or so. */
    public synchronized void sharePlaces() {
        if (rentals != null) {
            places.look(rentals, terms.get(), this::serves, nowMillis.getAsLong());
        }
    }

    /** The notice that the owner has configured. */
    public long noticeMillis() {
        return terms.get().sharing().rules().noticeMillis();
    }

    /** Gives notice to some VMs, and cancels those that do not run yet. */
    public synchronized List<Reclaimed> reclaim(Predicate<HostedVm> chosen, Notice.Reason reason, long noticeMillis) {
        long now = nowMillis.getAsLong();
        Notice notice = new Notice(reason, now + noticeMillis);
        List<Reclaimed> all = new ArrayList<>();
        for (HostedVm vm : places.reclaim(chosen, notice, terms.get(), now)) {
            Promise promise = promises.get(vm.session());
            if (promise != null) {
                all.add(new Reclaimed(
                        vm, promise, places.notice(vm.session()).orElse(notice).secondsLeft(now)));
            }
        }
        sharePlaces();
        return all;
    }

    public synchronized Optional<Notice> notice(HostedVm vm) {
        return places.notice(vm.session());
    }

    /** The members that wait for a VM, the next one first. */
    public synchronized List<PeerId> waiting() {
        return places.waiting();
    }

    public synchronized boolean isOwner(PeerId peer) {
        return Objects.equals(peer, owner);
    }

    /** Whether a peer gets an offer now. */
    synchronized boolean serves(PeerId consumer) {
        return termsFor(consumer).excludes(consumer).isEmpty();
    }

    /** Names this node, which uses its own VMs free. */
    public synchronized void belongTo(PeerId self) {
        owner = self;
        places.belongTo(self);
    }

    private synchronized Note reserve(PeerId from, Note question) {
        Hash session = question.hash("session");
        OfferTerms offered = termsFor(from);
        Order order;
        try {
            order = new Order(
                    from,
                    new MachineSize(
                            Math.toIntExact(question.number("cpus")),
                            question.number("memory"),
                            question.number("scratch")),
                    ImageNotes.read(question),
                    question.text("ssh"),
                    Math.toIntExact(question.number("number", Order.ALONE)));
            order = order.withPrivate(images.privateParts(order.image(), ImageNotes.kept(question)));
        } catch (IllegalArgumentException | ArithmeticException e) {
            return Note.refusal(String.valueOf(e.getMessage()));
        }
        if (session == null) {
            return Note.refusal("a reservation names its session");
        }
        String refusal = refusal(from, session, order, question, offered);
        if (!refusal.isEmpty()) {
            return Note.refusal(refusal);
        }
        InputCache.Request request = inputs.admit(
                order, question, promises.promised(), offered.sharing().inputCacheBytes());
        Promise promise = new Promise(request.order(), offered, question.number("micros_per_hour") == 0);
        promise.inputs = request;
        promises.put(session, promise);
        try {
            promise.fetch = fetching.submit(() -> fetch(promise));
        } catch (RejectedExecutionException closing) {
            return Note.refusal("it is stopping");
        }
        return Note.about("reserved").with("seconds", Promise.LIFE_NANOS / 1_000_000_000);
    }

    private String refusal(PeerId from, Hash session, Order order, Note question, OfferTerms offered) {
        if (rentals == null || !offered.excludes(from).isEmpty()) {
            return rentals == null ? "it is starting" : offered.excludes(from);
        }
        if (promises.get(session) != null || rentals.isRenewal(session)) {
            return "there is a VM for this session already";
        }
        if (places.areHeldAgainst(from, offered, nowMillis.getAsLong())) {
            return "its free VMs are held for members whose turn it is";
        }
        return admission.refusal(from, order, question, offered);
    }

    private synchronized Note lease(PeerId from, Note question) {
        Hash machine = question.hash("session");
        Promise promise = machine == null ? null : promises.promise(machine, from);
        if (leases == null || machine == null || promise == null || promise.microsPerHour > 0) {
            return Note.refusal("it has no such lease of yours");
        }
        long seconds = question.number("seconds");
        if (seconds <= 0 && promise.isOpen()) {
            fail(promise, "its consumer has cancelled the reservation");
        } else if (promise.isOpen() && promise.ready && !promise.leased) {
            promise.leased = true;
            leases.begin(machine, promise.seconds, nowMillis.getAsLong());
        }
        OfferTerms offered = termsFor(from);
        return leases.keep(
                machine,
                seconds,
                admission.refusesRenewal(promise, offered).isEmpty() ? offered.seconds() : 0,
                nowMillis.getAsLong());
    }

    /** Ends the free leases whose time is over; to be called every second or so. */
    public synchronized void endLeases() {
        if (leases != null) {
            leases.endOverdue(nowMillis.getAsLong());
        }
    }

    /** Drops the inputs that a lowered quota no longer allows; to be called every second or so. */
    public synchronized void fitInputs() {
        inputs.fit(promises.promised(), terms.get().sharing().inputCacheBytes());
    }

    /** Sets the clock by which free leases end. */
    public synchronized void goBy(LongSupplier clockMillis) {
        nowMillis = clockMillis;
    }

    private synchronized Note renewal(PeerId from, Note question) {
        if (renewals != null && question.about().equals("renewal_state")) {
            return renewals.state(from, question);
        }
        Hash machine = question.hash("machine");
        Hash session = question.hash("session");
        Promise promise = machine == null ? null : promises.promise(machine, from);
        if (renewals == null
                || machine == null
                || promise == null
                || session == null
                || promises.get(session) != null) {
            return RenewalOffers.refusal("it has no such VM of yours");
        }
        OfferTerms offered = termsFor(from);
        String refusal = admission.refusesRenewal(promise, offered);
        return refusal.isEmpty()
                ? renewals.reserve(promise, machine, session, question.number("micros_per_hour"), offered)
                : RenewalOffers.refusal(refusal);
    }

    private void fetch(Promise promise) {
        try {
            PartFetch.Progress progress = bytes -> {
                if (!promise.trouble.isEmpty()) {
                    throw new IOException(promise.trouble);
                }
                promise.fetchedBytes = bytes;
                promise.until = System.nanoTime() + Promise.LIFE_NANOS; // a large image takes its time
            };
            ImageStore store = images.seenBy(promise.order);
            fetch.all(promise.order.consumer(), promise.order.image(), store, progress);
            CloudDisk.requireUsable(store, promise.order.image(), promise.order.size());
            if (promise.inputs != null) {
                promise.inputs.fetch(progress);
            }
            promise.ready = true;
        } catch (IOException e) {
            fail(promise, FileTrouble.reason(e));
        } finally {
            mayHavePrivateParts.set(true);
        }
    }

    /** Deletes the private parts whose last VM is gone; to be called every second or so. */
    public synchronized void forgetPrivateParts() {
        promises.forgetOld();
        try {
            if (mayHavePrivateParts.getAndSet(false) && images.forgetPrivate(promises.promised())) {
                mayHavePrivateParts.set(true);
            }
        } catch (IOException e) {
            mayHavePrivateParts.set(true); // the next call tries again
        }
    }

    private synchronized void fail(Promise promise, String why) {
        promise.fail(why);
    }

    /** Frees the place of a machine that its consumer will not lock for. */
    private synchronized Note cancel(PeerId from, Note question) {
        promises.forgetOld();
        Promise promise = promises.get(question.hash("session"));
        if (promise != null && promise.order.consumer().equals(from) && promise.isOpen()) {
            fail(promise, "its consumer has cancelled the reservation");
        }
        return Note.about("cancelled");
    }

    private synchronized Note state(PeerId from, Note question) {
        Hash session = question.hash("session");
        Promise promise = session == null ? null : promises.get(session);
        if (session == null || promise == null || !promise.order.consumer().equals(from)) {
            return Note.refusal("it knows no such session of yours");
        }
        Rentals mine = Objects.requireNonNull(rentals);
        String failure = mine.failure(session).orElse(promise.trouble);
        String state = !failure.isEmpty()
                ? "failed"
                : mine.isRunning(session)
                        ? "running"
                        : mine.present().contains(session) ? "making" : promise.ready ? "reserved" : "fetching";
        Note answer = Note.about("state")
                .with("state", state)
                .with("trouble", failure)
                .with("fetched", promise.fetchedBytes);
        return NoticeNotes.write(
                promise.inputs == null ? answer : promise.inputs.describe(answer),
                Optional.ofNullable(promise.notice),
                nowMillis.getAsLong());
    }

    private String console(PeerId from, Note question) throws IOException {
        Hash session = question.hash("session");
        Consoles mine;
        synchronized (this) {
            Promise promise = session == null ? null : promises.get(session);
            mine = consoles;
            if (session == null || promise == null || !promise.order.consumer().equals(from)) {
                throw new IOException("it knows no such session of yours");
            }
        }
        return mine.console(session);
    }

    /** What was promised for a first session or a renewal. */
    private Optional<RenewalOffers.Quote> quote(Hash session) {
        promises.forgetOld();
        Promise promise = promises.get(session);
        if (promise != null) {
            return Optional.of(
                            new RenewalOffers.Quote(promise.order.consumer(), promise.microsPerHour, promise.seconds))
                    .filter(quote -> quote.microsPerHour() > 0);
        }
        return renewals == null ? Optional.empty() : renewals.quote(session);
    }

    /** Why so little is not worth the machine that was promised for a session, whoever brings the lock, or an empty text. */
    synchronized String refusesAmount(Hash session, long amountMicros) {
        return quote(session)
                        .filter(quote -> amountMicros < Credits.price(quote.microsPerHour(), Offer.SECONDS_MIN))
                        .isPresent()
                ? TOO_SHORT
                : "";
    }

    /** Whether the machine that was promised for this very session can still be made, for a lock that lasts so long. */
    public synchronized boolean awaits(Hash session, PeerId consumer, long lastingMillis) {
        Promise promise = promises.promise(session, consumer);
        return (promise == null || (promise.isOpen() && promise.ready))
                && quote(session)
                        .filter(quote -> quote.consumer().equals(consumer)
                                && lastingMillis <= quote.seconds() * 1_000 + BEYOND_HOURS_MILLIS)
                        .isPresent();
    }

    /** What an hour cost when the machine of a session was promised: a price that has changed since is for others. */
    public synchronized OptionalLong promisedPrice(Hash session, PeerId consumer) {
        return quote(session).stream()
                .filter(quote -> quote.consumer().equals(consumer))
                .mapToLong(RenewalOffers.Quote::microsPerHour)
                .findAny();
    }

    public synchronized List<HostedVm> hosted() {
        return promises.hosted();
    }

    @Override
    public void close() {
        fetching.shutdownNow();
        try {
            boolean unused = images.forgetPrivate(List.of());
        } catch (IOException e) {
            // The next start deletes them.
        }
    }
}
