package io.omerta.node.rent.consumer;

import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.machine.Image;
import io.omerta.node.rent.Credits;
import io.omerta.node.rent.ProgressListener;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.VmLostException;
import io.omerta.node.rent.Wish;
import io.omerta.node.rent.offer.ImageNotes;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.NoticeNotes;
import io.omerta.node.rent.offer.Offer;
import io.omerta.node.rent.payment.MeteredPayment;
import io.omerta.node.rent.payment.Payment;
import io.omerta.node.swarm.Blame;
import io.omerta.node.swarm.ProviderRecords;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.job.ProviderRecord;
import io.omerta.protocol.rental.Metering;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** One request for a machine, from the offers to the greeting of its SSH server. */
public final class RentingSteps {
    private static final long LOCK_NANOS = 600_000_000_000L;
    private static final long SSH_NANOS = 60_000_000_000L;
    /** With the wait between two questions and that for the last answer, a request ends as soon as a call on a silent VM does. */
    private static final long SILENCE_NANOS = 25_000_000_000L;

    private static final long POLL_NANOS = 50_000_000;
    private static final long TELL_NANOS = 5_000_000_000L;
    private static final int SALT_BYTES = 32;
    private static final int CONSOLE_LINES = 12;
    private static final String LOCKED = "locked; the machine ";
    private static final String FREE = "free of charge; the machine ";
    private static final String BOOTS = " boots";
    static final String RESERVED = "reserved with ";

    private final ConsumerService tenant;
    private final ConsumerService.Ports ports;
    private final Wish wish;
    private final Optional<Image> stored;
    private final ProgressListener say;

    /** Whether this node has done its part, and the provider has to boot the VM. */
    private boolean isProvidersTurn;

    /** Noted at the start: if the image is removed meanwhile, the VM must not go without its files. */
    private boolean isSaved;

    /** When the provider that has reserved the VM has answered last. */
    private long heardNanos;

    RentingSteps(
            ConsumerService tenant,
            ConsumerService.Ports ports,
            Wish wish,
            Optional<Image> stored,
            ProgressListener say) {
        this.tenant = tenant;
        this.ports = ports;
        this.wish = wish;
        this.stored = stored;
        this.say = say;
    }

    /** The id of the machine if a line says that money is locked for it: from then on it may cost something, whatever comes of it. */
    public static Optional<String> locked(String line) {
        return Stream.of(LOCKED, FREE)
                .filter(start -> line.startsWith(start) && line.endsWith(BOOTS))
                .map(start -> line.substring(start.length(), line.length() - BOOTS.length()))
                .findAny();
    }

    Rented take(long waitSeconds) throws IOException {
        isSaved = tenant.imageChoice().isSaved(wish);
        List<Offer> offers = PlaceWait.offers(tenant, wish, waitSeconds, say);
        Wish bounded = Offer.bound(wish, offers, tenant.ownPrice());
        List<RankedOffer> suiting = RankedOffer.of(offers, wish, tenant).stream()
                .filter(ranked -> ranked.offer().suits(bounded))
                .toList();
        if (suiting.isEmpty()) {
            throw tenant.noOffer(
                    "" + Offer.noneSuits(offers, wish, tenant.ownPrice()).getMessage());
        }
        int number = tenant.rentals()
                .networks()
                .reserve(wish.network())
                .orElseThrow(() -> new RentException("the private network \"" + wish.network() + "\" is full"));
        try {
            return take(suiting, number, bounded);
        } finally {
            tenant.rentals().networks().release(wish.network(), number);
        }
    }

    /** What the first session locks. */
    static long lockMicros(Offer offer, Wish wish) {
        return offer.lockMicros(wish, offer.firstSeconds(wish));
    }

    /** @throws RentException if no lock can be made now */
    static void requireLockable(Payment payment) {
        String obstacle = payment.obstacle();
        if (!obstacle.isEmpty()) {
            throw new RentException(obstacle);
        }
    }

    /** What to add to a lock's problem: a lack of money may come from payments that are not confirmed. */
    static String cause(String problem, Payment payment) {
        String unconfirmed = problem.startsWith(MeteredPayment.NO_MONEY) ? payment.unconfirmed() : "";
        return unconfirmed.isEmpty() ? "" : ". " + unconfirmed;
    }

    /** Checked before an image is sent, which can take long. */
    private void requireFunds(Offer offer, String earlierRefusal) {
        ports.payment().shortfall(lockMicros(offer, wish)).ifPresent(why -> {
            throw new RentException(
                    (earlierRefusal.isEmpty() ? "" : earlierRefusal + "\n") + why + cause(why, ports.payment()), true);
        });
    }

    private Rented take(List<RankedOffer> suiting, int number, Wish bounded) throws IOException {
        String last = "";
        for (RankedOffer ranked : suiting) {
            if (!ranked.lockObstacle().isEmpty()) {
                // Skipped offers come last, so every free lease has been tried.
                throw new RentException((last.isEmpty() ? "" : last + "\n") + ranked.lockObstacle());
            }
            Offer offer = ranked.offer();
            if (offer.microsFor(wish) > 0) {
                // Earlier offers may have taken minutes since the ranking.
                requireLockable(ports.payment());
                requireFunds(offer, last);
            }
            Image image;
            try {
                image = stored.isPresent() ? stored.get() : tenant.imageChoice().smallFor(offer, say);
            } catch (RentException e) {
                last = name(offer) + ": " + e.getMessage();
                continue;
            }
            ByteString salt = salt();
            Hash session = SessionId.of(ports.self(), salt, new Sha256Hasher());
            Rented rented = new Rented(
                    session,
                    offer.provider(),
                    wish.image(),
                    wish.size(),
                    offer.microsFor(wish),
                    wish.seconds(),
                    wish.allow(),
                    wish.network(),
                    number,
                    ports.nowMillis().getAsLong(),
                    wish.start().userData());
            boolean up = false;
            try {
                if (!last.isEmpty()) {
                    say.line(last);
                }
                last = refusal(offer, image, session, number);
                if (last.isEmpty()) {
                    use(rented, image, salt, offer, tenant.renewalLimitMicros(bounded, rented));
                    up = true;
                    tenant.failedStarts()
                            .booted(FailedStarts.Vm.of(stored, wish))
                            .forEach(tenant.providerRecords()::blame);
                    return rented;
                }
            } catch (RentException e) {
                // Money may be locked by now, so nobody else is tried unasked.
                if (!e.lacksMoney() && tenant.rentals().notices().cause(rented).isEmpty()) {
                    failed(rented, e);
                }
                throw suiting.size() == 1 || e instanceof VmLostException
                        ? e
                        : new RentException(
                                e.getMessage() + "\nask again, and the other providers are tried before " + name(offer),
                                e);
            } finally {
                if (!up) {
                    cancel(rented);
                }
            }
        }
        throw new RentException("no VM is available; " + last);
    }

    /** Reserves a machine; gives why that came to nothing, or an empty text. */
    private String refusal(Offer offer, Image image, Hash session, int number) throws IOException {
        Optional<String> conflict = ports.payment().conflict(offer.provider());
        if (conflict.isPresent() && offer.microsFor(wish) > 0) {
            return name(offer) + ": " + conflict.get();
        }
        tenant.reserves(session, offer.provider());
        try {
            reserve(offer, image, session, number);
            return "";
        } catch (RentException e) {
            if (stored.isPresent() && !tenant.images().isSound(image)) {
                throw new RentException("the image \"" + wish.image() + "\" is damaged; make or add it again", e);
            }
            return name(offer) + ": " + e.getMessage();
        } finally {
            tenant.reserved(session);
        }
    }

    private void cancel(Rented rented) {
        try {
            tenant.providers().ask(rented.provider(), Note.about("cancel").with("session", rented.session()));
        } catch (RentException silent) {
            // The reservation runs out by itself.
        }
    }

    private String name(Offer offer) {
        return offer.provider().equals(ports.self())
                ? "this node"
                : ShortPeerId.of(offer.provider()).hex();
    }

    public static ByteString salt() {
        byte[] salt = new byte[SALT_BYTES];
        new SecureRandom().nextBytes(salt);
        return ByteString.of(salt);
    }

    private void reserve(Offer offer, Image image, Hash session, int number) throws IOException {
        try (OfferedInputs.Offering inputs = tenant.inputs().offer(wish.network(), offer.provider())) {
            tenant.providers()
                    .ask(
                            offer.provider(),
                            inputs.addTo(ImageNotes.letKeep(
                                            ImageNotes.write(Note.about("reserve"), image),
                                            tenant.images().cachedParts(wish.image(), image)))
                                    .with("session", session)
                                    .with("ssh", tenant.key().publicKey())
                                    .with("number", number)
                                    .with("cpus", wish.size().cpus())
                                    .with("memory", wish.size().memoryBytes())
                                    .with("scratch", wish.size().scratchBytes())
                                    .with("seconds", offer.firstSeconds(wish))
                                    .with("micros_per_hour", offer.microsFor(wish)));
            say.line(RESERVED + name(offer) + " at " + Amount.text(offer.microsFor(wish)) + " credits an hour");
            inputs.await(new ImageWatch(watching(offer.provider(), session), image.bytes(), say), say);
        }
    }

    private ImageWatch.Port watching(PeerId provider, Hash session) {
        return new ImageWatch.Port() {
            @Override
            public Optional<Note> state() {
                return tenant.providers().answer(provider, Note.about("state").with("session", session));
            }

            @Override
            public String silence() {
                return tenant.providers().silence(provider);
            }

            @Override
            public long nanos() {
                return System.nanoTime();
            }

            @Override
            public void sleep(long nanos) {
                pause(nanos);
            }
        };
    }

    static void pause(long nanos) {
        try {
            TimeUnit.NANOSECONDS.sleep(nanos);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RentException("interrupted", e);
        }
    }

    /** A lock can fail for lack of money, so its failure counts only if the provider has not answered at all. */
    private void failed(Rented rented, RentException why) {
        ProviderRecords records = tenant.providerRecords();
        boolean isUnanswered =
                !isProvidersTurn && String.valueOf(why.getMessage()).endsWith(ConsumerService.SILENT);
        records.add(
                rented.provider(),
                ProviderRecord.failure(tenant.nowMillis()),
                isUnanswered ? Blame.PRIVATE : Blame.NONE,
                rented.sinceMillis());
        if (isProvidersTurn
                && !Thread.currentThread().isInterrupted()
                && !tenant.rentals().rental(rented).wasHeldUp()
                && !records.wasAbsent(rented.sinceMillis())) {
            tenant.failedStarts()
                    .failed(FailedStarts.Vm.of(stored, wish), rented.provider())
                    .forEach(records::blame);
        }
    }

    private void use(Rented rented, Image image, ByteString salt, Offer offer, long renewalMicrosMax)
            throws IOException {
        Tenancy tenancy = tenant.rentals().begin(rented, offer.firstSeconds(wish), renewalMicrosMax);
        heardNanos = System.nanoTime();
        boolean up = false;
        try {
            if (rented.microsPerHour() == 0) {
                say.line(FREE + rented.id() + BOOTS);
            } else {
                lock(rented, salt, offer);
            }
            isProvidersTurn = true;
            await(rented, Payment.Stage.RUNNING);
            if (tenant.rentals()
                    .rental(rented)
                    .made()
                    .filter(made -> made.contradicts(image.digest(rented.size())))
                    .isPresent()) {
                throw new RentException("the provider created a different VM than was ordered; it is released");
            }
            awaitSsh(tenancy, image);
            isProvidersTurn = false; // the files may not fit
            if (isSaved) {
                tenant.imageChoice().restore(rented, say);
            }
            up = true;
        } finally {
            if (!up) {
                tenant.rentals().release(rented); // what was locked comes back
            }
        }
    }

    private void lock(Rented rented, ByteString salt, Offer offer) throws IOException {
        long amount = lockMicros(offer, wish);
        long firstSeconds = offer.firstSeconds(wish);
        if (firstSeconds < rented.seconds()) {
            say.line("a lock covers " + firstSeconds / 3_600
                    + " h, and this node must be online to renew it; the whole time costs "
                    + Amount.text(Credits.price(rented.microsPerHour(), rented.seconds())) + " credits");
        }
        long limit = tenant.rentals().rental(rented).current().microsPerHourMax();
        if (limit > rented.microsPerHour()) {
            say.line("a renewal may cost more, and is accepted up to " + Amount.text(limit)
                    + " credits an hour; --price-max sets that limit");
        }
        say.line("locking " + Amount.text(amount) + " credits");
        try {
            ports.payment()
                    .begin(new Payment.Purchase(
                            rented.session(),
                            salt,
                            rented.provider(),
                            amount,
                            rented.microsPerHour(),
                            wish.mayLeave()));
        } catch (RentException nothingLocked) {
            tenant.rentals().forget(rented);
            throw nothingLocked;
        }
        await(rented, Payment.Stage.LOCKED);
        say.line(LOCKED + rented.id() + BOOTS);
    }

    private void awaitSsh(Tenancy tenancy, Image image) throws IOException {
        long until = System.nanoTime() + (image.isCloud() ? Tenancy.BOOT_NANOS : SSH_NANOS);
        while (!tenancy.awaitSsh(TELL_NANOS)) {
            await(tenancy.rented, Payment.Stage.RUNNING); // says so if it has ended meanwhile
            requireComing(tenancy.rented);
            if (System.nanoTime() - until > 0) {
                throw new RentException("the VM runs, but its SSH server does not answer" + console(tenancy.rented));
            }
            say.line("the VM runs; waiting up to " + (image.isCloud() ? Tenancy.BOOT_NANOS : SSH_NANOS) / 1_000_000_000
                    + " s for its SSH server to start");
        }
    }

    private void await(Rented rented, Payment.Stage wanted) throws IOException {
        long until = System.nanoTime() + LOCK_NANOS;
        long firmAt = System.nanoTime() + ports.payment().firmMillis() * 1_000_000;
        long askedAt = System.nanoTime();
        while (true) {
            Payment.Standing standing = tenant.rentals().standing(rented);
            if (standing.stage() == Payment.Stage.OVER && wanted == Payment.Stage.LOCKED) {
                tenant.rentals().forget(rented);
            }
            if (standing.stage().compareTo(Payment.Stage.RUNNING) > 0) {
                String trouble = trouble(rented); // has the end of the console, which says more than the session does
                throw new RentException(
                        "the rental failed: "
                                + (trouble.isEmpty()
                                        ? standing.problem() + cause(standing.problem(), ports.payment())
                                        : trouble),
                        standing.lacksMoney());
            }
            if (standing.stage().compareTo(wanted) >= 0) {
                return;
            }
            Optional<Payment.HoldUp> held = ports.payment().holdUp(rented.session());
            if (held.isPresent() && (!held.get().isBrief() || System.nanoTime() - firmAt > 0)) {
                isProvidersTurn = false;
                throw new RentException(
                        "the rental did not start: " + held.get().text());
            } else if (held.isPresent()) {
                until = System.nanoTime() + LOCK_NANOS;
            } else if (System.nanoTime() - until > 0) {
                throw new RentException("the rental did not start within ten minutes");
            }
            if (System.nanoTime() - askedAt > TELL_NANOS) {
                askedAt = System.nanoTime();
                requireComing(rented);
                // Repeated, since that shows whether anybody still listens.
                say.line(held.map(why -> "waiting, because " + why.text()).orElseGet(() -> waitingFor(rented, wanted)));
            }
            if (rented.microsPerHour() == 0) {
                tenant.rentals()
                        .rental(rented)
                        .look(true); // the node's own round would add two seconds to a warm start
            }
            pause(POLL_NANOS);
        }
    }

    private String waitingFor(Rented rented, Payment.Stage wanted) {
        if (wanted == Payment.Stage.LOCKED) {
            return "waiting up to ten minutes for the provider to take the lock";
        }
        boolean isStranger = ports.payment()
                .metering(rented.session())
                .filter(Metering::beginsSoon)
                .isPresent();
        return isStranger
                ? "waiting two minutes before the VM boots, because its provider does not trust this node for the locked"
                        + " amount. Its owner can spare later rentals the wait: omerta node trust "
                        + ShortPeerId.of(ports.self()).hex() + "=CREDITS"
                : "waiting up to ten minutes for the provider to boot the VM";
    }

    private String trouble(Rented rented) {
        try {
            Optional<Note> answer = tenant.providers()
                    .answer(rented.provider(), Note.about("state").with("session", rented.session()));
            if (answer.isEmpty()) {
                return "";
            }
            heardNanos = System.nanoTime();
            Note state = answer.get();
            // The end of the session may overtake the notice.
            NoticeNotes.read(state, tenant.nowMillis())
                    .ifPresent(notice -> tenant.rentals().notices().hear(rented, Optional.of(notice)));
            return state.text("trouble");
        } catch (RentException refused) {
            heardNanos = System.nanoTime();
            return "";
        }
    }

    /** Asks whether the VM has failed to come up, and so also whether its provider is still there. */
    private void requireComing(Rented rented) throws IOException {
        String trouble = trouble(rented);
        if (!trouble.isEmpty()) {
            throw new RentException("the VM did not come up: " + trouble + "\nwhat was locked comes back");
        }
        long silentNanos = System.nanoTime() - heardNanos;
        if (silentNanos >= SILENCE_NANOS) {
            throw new VmLostException("the VM " + rented.id() + " is given up, because for "
                    + silentNanos / 1_000_000_000 + " s " + ConsumerService.SILENT);
        }
        if (silentNanos >= Tenancy.OVERDUE_NANOS) {
            say.line(tenant.providers().silence(rented.provider()));
        }
    }

    private String console(Rented rented) {
        try {
            List<String> lines = tenant.console(rented).lines().toList();
            return "; its console ends with:\n"
                    + String.join("\n", lines.subList(Math.max(0, lines.size() - CONSOLE_LINES), lines.size()));
        } catch (RentException silent) {
            return "";
        }
    }
}
