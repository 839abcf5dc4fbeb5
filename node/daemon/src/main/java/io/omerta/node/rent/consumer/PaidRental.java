package io.omerta.node.rent.consumer;

import static io.omerta.node.rent.consumer.Rental.time;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.rent.Credits;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.VmLostException;
import io.omerta.node.rent.consumer.RentalState.Term;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.Offer;
import io.omerta.node.rent.payment.MeteredPayment;
import io.omerta.node.rent.payment.Payment;
import io.omerta.node.rent.payment.Payment.Stage;
import io.omerta.node.rent.payment.Payment.Standing;
import io.omerta.node.swarm.Fleet;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.job.JobEvent;
import io.omerta.protocol.rental.LockFees;
import io.omerta.protocol.rental.Metering;
import io.omerta.protocol.rental.Renewal;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The sessions that pay for one rented VM, one after the other. Carries out what {@link Renewal} decides. The next session is on the
 * disk before money is locked for it; every later step is in the peer's journal. For use by several threads.
 */
final class PaidRental implements Rental {

    /** The lock of a renewal has to outlast the wait for its turn. */
    private static final long RENEWAL_SECONDS_MIN = 600;

    /** A reservation that the provider has not answered yet. */
    private record Request(
            Hash session,
            ByteString salt,
            long seconds,
            long microsPerHourMax,
            CompletableFuture<Optional<Note>> answer) {}

    private final Rented rented;
    private final Ports ports;
    private final Payment payment;
    private final RentalState state;
    private final RenewalRequests provider;
    private final Renewal renewal = new Renewal();
    private @Nullable Request request;

    /** Of the renewal under way: why it has failed, or an empty text. */
    private CompletableFuture<String> outcome = new CompletableFuture<>();

    /** Why the next session was given up, or an empty text. */
    private String givenUp = "";

    /** Whether the next session comes from the file: the node may have crashed before it asked for the lock. */
    private boolean isResumed;

    private boolean isContinued;
    private boolean isDeleted;
    private volatile String holdUp = "";
    private volatile boolean wasHeldUp;

    /** The trust limit at which the next session waits while the current one runs, or an empty text. */
    private String renewalHoldUp = "";

    /** The provider's price in its last answer about a renewal. */
    private long askedMicros;

    PaidRental(Rented rented, RentalState state, Ports ports) {
        this.rented = rented;
        this.state = state;
        this.ports = ports;
        this.payment = ports.payment();
        this.provider = new RenewalRequests(ports.asking(), rented);
        this.isResumed = state.next != null;
        ports.bills().read(state.current.session());
    }

    @Override
    public Term current() {
        return state.current;
    }

    @Override
    public boolean has(Hash session) {
        Term next = state.next;
        return (next != null && next.session().equals(session))
                || state.current.session().equals(session);
    }

    @Override
    public Rented rented() {
        return rented;
    }

    @Override
    public Optional<Payment.Made> made() {
        return payment.made(state.current.session());
    }

    private Stage stage(Term term) {
        return ports.bills().standing(term.session()).stage();
    }

    @Override
    public synchronized Standing standing() {
        Standing last = ports.bills().standing(state.current.session());
        Term next = state.next;
        if (next != null && (stage(next) == Stage.LOCKED || stage(next) == Stage.RUNNING)) {
            return new Standing(Stage.RUNNING, "", state.paidMicros);
        }
        boolean isCutShort = !last.problem().isEmpty() && !state.current.isLast();
        return new Standing(
                last.stage() == Stage.OVER && (next != null || !state.closing.isEmpty())
                        ? Stage.SETTLING
                        : last.stage(),
                last.problem()
                        + (isCutShort && !state.problem.isEmpty()
                                ? "; its last renewal had failed: "
                                        + state.problem.split(";", 2)[0]
                                : ""),
                state.paidMicros + last.paidMicros(),
                last.lacksMoney());
    }

    /** The price of the rental's whole time. */
    private long costMicrosMax() {
        Term next = state.next;
        Term term = next == null ? state.current : next;
        return Credits.price(term.microsPerHourMax(), Math.max(term.seconds(), Offer.SECONDS_MIN));
    }

    /** The most that its bills can come to: its receipts once nobody can sign more, and until then all its time. */
    private long billMicrosMax() {
        Term current = state.current;
        boolean isSignedFor = stage(current).compareTo(Stage.RUNNING) > 0
                && !isRenewing()
                && payment.metering(current.session())
                        .filter(metering -> !metering.hasMeters())
                        .isPresent();
        if (isSignedFor) {
            return signedMicros();
        }
        // Only a first lock that ends with the rental bounds what is paid ahead.
        boolean isRenewed = state.next != null || !current.session().equals(rented.session());
        long lockedSeconds =
                payment.metering(current.session()).map(Metering::lengthMillis).orElse(0L) / 1_000;
        long spareSeconds = Math.max(0, lockedSeconds - Math.max(current.seconds(), Offer.SECONDS_MIN));
        long aheadSeconds = isRenewed ? Offer.SECONDS_MIN : Math.min(spareSeconds, Offer.SECONDS_MIN);
        return costMicrosMax() + Credits.price(current.microsPerHourMax(), aheadSeconds);
    }

    @Override
    public synchronized Optional<JobEvent.PriceRose> rise(long limitMicros) {
        if (isRenewing() || askedMicros <= state.current.microsPerHourMax() || askedMicros > limitMicros) {
            return Optional.empty();
        }
        long cost = Credits.price(askedMicros, Math.max(state.current.seconds(), Offer.SECONDS_MIN));
        return Optional.of(new JobEvent.PriceRose(rented.id(), askedMicros, cost - costMicrosMax()));
    }

    @Override
    public synchronized void acceptPrice(long microsPerHour) {
        state.current = state.current.upTo(microsPerHour);
    }

    /** A provider can claim only what was signed, so the cost is final with the last receipt, however late the closing comes. */
    @Override
    public synchronized Cost cost() {
        Standing standing = standing();
        long fees = LockFees.MICROS * (state.otherLocks + (state.next == null ? 1 : 2));
        if (standing.stage() == Stage.OVER) {
            return new Cost(standing.paidMicros(), fees, standing.paidMicros() + fees);
        }
        long signed = signedMicros();
        long coming = standing.stage() == Stage.SETTLING ? 0 : comingFeesMicros();
        return new Cost(signed, fees, Math.max(signed, billMicrosMax()) + fees + coming);
    }

    private long comingFeesMicros() {
        Term next = state.next;
        Term term = next == null ? state.current : next;
        long beyondSeconds = term.seconds() - (term.untilMillis() - rented.sinceMillis()) / 1_000;
        return term.isLast() ? 0 : LockFees.ofRenewals(Math.max(1, beyondSeconds));
    }

    /** The sum of the receipts of all its sessions, closed or not. */
    synchronized long signedMicros() {
        Term next = state.next;
        return state.paidMicros
                + state.closing.entrySet().stream()
                        .mapToLong(each -> Math.max(each.getValue(), signedMicros(each.getKey())))
                        .sum()
                + signedMicros(state.current.session())
                + (next == null ? 0 : signedMicros(next.session()));
    }

    private long signedMicros(Hash session) {
        long signed = payment.metering(session).map(Metering::signedMicros).orElse(0L);
        return Math.max(signed, ports.bills().standing(session).paidMicros());
    }

    private long leftMillis(long nowMillis) {
        return payment.metering(state.current.session())
                .map(metering -> metering.leftMillis(nowMillis))
                .orElse(0L);
    }

    private long leadMillis() {
        return payment.metering(state.current.session())
                .map(metering -> Renewal.leadMillis(metering.lengthMillis(), state.isLeftToMeters))
                .orElse(0L);
    }

    /** When the VM began to run, even if no {@link #look} has recorded that yet; 0 if it has not. */
    private long startedMillis(long nowMillis) {
        if (state.startedMillis > 0 || stage(state.current) != Stage.RUNNING) {
            return state.startedMillis;
        }
        return nowMillis
                - payment.metering(state.current.session())
                        .map(Metering::servedMillis)
                        .orElse(0L);
    }

    @Override
    public synchronized OptionalLong startedMillis() {
        long started = startedMillis(ports.nowMillis().getAsLong());
        if (started > 0) {
            return OptionalLong.of(started);
        }
        // A rental of one session does not store its start.
        return standing().paidMicros() > 0 ? OptionalLong.of(rented.sinceMillis()) : OptionalLong.empty();
    }

    @Override
    public synchronized OptionalLong endMillis() {
        long started = startedMillis(ports.nowMillis().getAsLong());
        return started > 0 && payment.metering(state.current.session()).isPresent()
                ? OptionalLong.of(started + state.current.seconds() * 1_000)
                : OptionalLong.empty();
    }

    /** When the VM ends unless it is renewed. */
    private long lockedUntilMillis(long nowMillis) {
        return Math.min(nowMillis + leftMillis(nowMillis), startedMillis(nowMillis) + state.current.seconds() * 1_000);
    }

    @Override
    public synchronized ObjectNode describe(ObjectNode machine) {
        long now = ports.nowMillis().getAsLong();
        machine.put("renewing", isRenewing());
        if (state.next != null) {
            noteRenewalHoldUp(state.next);
            if (!renewalHoldUp.isEmpty()) {
                machine.put("renewal_waits_because", renewalHoldUp);
            }
        }
        OptionalLong end = endMillis();
        if (end.isPresent()) {
            machine.put("until", time(end.getAsLong())).put("locked_until", time(lockedUntilMillis(now)));
            if (!state.current.isLast()) {
                machine.put("renews_from", time(now + leftMillis(now) - leadMillis()));
            }
        }
        return state.problem.isEmpty() ? machine : machine.put("renewal_problem", state.problem);
    }

    private boolean isRenewing() {
        return request != null || state.next != null;
    }

    @Override
    public synchronized boolean waitsLong() {
        Term next = state.next;
        return next != null && isContinued && givenUp.isEmpty() && beginsLater(next);
    }

    private boolean beginsLater(Term next) {
        return payment.metering(next.session()).filter(Metering::beginsLater).isPresent();
    }

    @Override
    public synchronized CompletableFuture<String> extend(long seconds, long microsPerHourMax) {
        Term current = state.current;
        if (standing().stage() == Stage.OVER) {
            throw new VmLostException("the VM " + rented.id() + " is over; rent another one");
        }
        if (isRenewing()) {
            throw new RentException("the VM " + rented.id()
                    + " is being renewed; try again when \"omerta machine list\" no longer says so");
        }
        if (stage(current) != Stage.RUNNING) {
            throw new RentException("the VM " + rented.id() + " does not run; \"omerta machine list\" shows its state");
        }
        if (seconds == 0 && current.isLast()) {
            throw new RentException("all the time of the VM " + rented.id()
                    + " is locked already; add more with --time, such as --time 2h");
        }
        reserve(current.seconds() + seconds, microsPerHourMax == 0 ? current.microsPerHourMax() : microsPerHourMax);
        return outcome;
    }

    @Override
    public synchronized Fleet.Leave leave() {
        Term current = state.current;
        state.isLeftToMeters = true;
        Fleet.Leave leave = payment.leave(
                current.session(),
                Credits.price(current.microsPerHour(), current.seconds()),
                ports.nowMillis().getAsLong() + current.seconds() * 1_000);
        boolean renewsFirst = isRenewing() || isDue(ports.nowMillis().getAsLong());
        return leave == Fleet.Leave.GOES_ON && renewsFirst ? Fleet.Leave.ASKED : leave;
    }

    private boolean hasMeters() {
        return payment.metering(state.current.session())
                .filter(Metering::hasMeters)
                .isPresent();
    }

    private boolean isDue(long nowMillis) {
        return !state.current.isLast() && renewal.isDue(nowMillis, leftMillis(nowMillis), leadMillis());
    }

    @Override
    public synchronized void look(boolean isWanted) {
        if (isDeleted) {
            return;
        }
        long now = ports.nowMillis().getAsLong();
        Stage stage = stage(state.current);
        boolean runs = stage == Stage.RUNNING;
        if (runs) {
            state.startedMillis = startedMillis(now);
        }
        Term next = state.next;
        noteHoldUp(payment.holdUp(state.current.session())
                .or(() -> next == null || runs ? Optional.empty() : payment.holdUp(next.session())));
        if (next != null) {
            if (runs) {
                noteRenewalHoldUp(next);
            }
            advance(next, runs, isWanted, now);
        } else if (request != null) {
            lock(request, runs && isWanted, now);
        } else if (runs && now - state.startedMillis >= state.current.seconds() * 1_000) {
            payment.end(state.current.session());
        } else if (runs && isWanted && isDue(now)) {
            reserve(state.current.seconds(), state.current.microsPerHourMax());
        } else if (runs && isWanted && state.isLeftToMeters) {
            Fleet.Leave unused = leave();
        }
        if (!isWanted && (runs || stage == Stage.LOCKED)) {
            payment.end(state.current.session());
        }
        settle();
    }

    private void noteHoldUp(Optional<Payment.HoldUp> why) {
        if (why.isPresent() && holdUp.isEmpty()) {
            ports.warn().accept("the VM " + rented.id() + " waits: " + why.get().text());
        }
        holdUp = why.map(Payment.HoldUp::text).orElse("");
        wasHeldUp = why.isPresent() || (wasHeldUp && stage(state.current).compareTo(Stage.RUNNING) > 0);
    }

    @Override
    public boolean wasHeldUp() {
        return wasHeldUp;
    }

    private void noteRenewalHoldUp(Term next) {
        String why = payment.holdUp(next.session()).map(Payment.HoldUp::text).orElse("");
        if (!why.isEmpty() && renewalHoldUp.isEmpty()) {
            ports.warn().accept("the renewal of the VM " + rented.id() + " waits: " + why);
        }
        renewalHoldUp = why;
    }

    @Override
    public String holdUp() {
        return holdUp;
    }

    private void reserve(long seconds, long microsPerHourMax) {
        ByteString salt = RentingSteps.salt();
        Hash session = SessionId.of(ports.self(), salt, new Sha256Hasher());
        outcome = new CompletableFuture<>();
        givenUp = "";
        renewalHoldUp = "";
        isResumed = false;
        isContinued = false;
        request = new Request(session, salt, seconds, microsPerHourMax, provider.reserve(session, microsPerHourMax));
    }

    private void lock(Request asked, boolean isWanted, long nowMillis) {
        if (!asked.answer().isDone()) {
            return;
        }
        request = null;
        if (!isWanted) {
            outcome.complete("it has ended");
            return;
        }
        askedMicros = asked.answer()
                .join()
                .map(note -> note.number("micros_per_hour"))
                .orElse(0L);
        try {
            RenewalRequests.Quote quote = provider.quote(asked.answer().join(), asked.microsPerHourMax());
            RentingSteps.requireLockable(payment);
            long wanted = asked.seconds() - (nowMillis - state.startedMillis) / 1_000;
            long seconds = Math.max(RENEWAL_SECONDS_MIN, Math.min(wanted, quote.seconds()));
            state.next = new Term(
                    asked.session(),
                    asked.seconds(),
                    quote.microsPerHour(),
                    asked.microsPerHourMax(),
                    nowMillis + seconds * 1_000,
                    seconds >= wanted);
            state.save();
            payment.begin(new Payment.Purchase(
                    asked.session(),
                    asked.salt(),
                    rented.provider(),
                    Credits.price(quote.microsPerHour(), seconds),
                    quote.microsPerHour(),
                    hasMeters()));
        } catch (RentException e) {
            fail(String.valueOf(e.getMessage()), nowMillis);
        } catch (IOException e) {
            fail("the node's folder cannot be written: " + FileTrouble.describe(e), nowMillis);
        }
    }

    private void advance(Term next, boolean runs, boolean isWanted, long nowMillis) {
        Stage stage = stage(next);
        Hash current = state.current.session();
        if (!isContinued) {
            payment.renews(next.session(), current);
            isContinued = stage != Stage.LOCKING;
            if (!isResumed && beginsLater(next) && leftMillis(nowMillis) < payment.firmMillis()) {
                givenUp = payment.notFirmSoon(next.session());
            }
        }
        Renewal.Next known = switch (stage) {
            case LOCKING -> isResumed && !payment.knows(next.session()) ? Renewal.Next.OVER : Renewal.Next.LOCKING;
            case LOCKED ->
                isWanted && givenUp.isEmpty() ? provider.state(next.session(), !runs, nowMillis) : Renewal.Next.REFUSED;
            case RUNNING -> Renewal.Next.RUNNING;
            case SETTLING, OVER -> Renewal.Next.OVER;
        };
        // The rental's file must not get ahead of the journal: after a crash, nothing would finish this renewal.
        if ((known == Renewal.Next.RUNNING || known == Renewal.Next.OVER) && !payment.sync()) {
            return;
        }
        switch (renewal.decide(
                nowMillis,
                runs,
                known == Renewal.Next.WAITING && beginsLater(next) ? Renewal.Next.WAITING_LONG : known)) {
            case WAIT -> {}
            case END_CURRENT -> {
                payment.renews(next.session(), current);
                payment.end(current);
            }
            case ADOPT -> {
                payment.end(current);
                retire(current);
                state.current = next;
                state.next = null;
                state.problem = "";
                outcome.complete("");
            }
            case END_NEXT -> {
                if (givenUp.isEmpty()) {
                    givenUp = isWanted
                            ? payment.holdUp(next.session())
                                    .map(Payment.HoldUp::text)
                                    .orElse("the provider has not started the new session")
                            : "it was released";
                }
                payment.end(next.session());
            }
            case FORGET -> {
                retire(next.session());
                fail(givenUp.isEmpty() ? failure(next, nowMillis) : givenUp, nowMillis);
            }
        }
    }

    private String failure(Term next, long nowMillis) {
        String problem = payment.standing(next.session()).problem();
        if (problem.startsWith(MeteredPayment.NO_MONEY)) {
            long minutes = (next.untilMillis() - nowMillis + 59_999) / 60_000;
            return "the account cannot lock about " + Amount.text(Credits.price(next.microsPerHour(), minutes * 60))
                    + " credits for the next session while the current lock is open; \"omerta node wallet\" shows what is free"
                    + RentingSteps.cause(problem, payment);
        }
        return problem.isEmpty() ? "the renewal was interrupted" : problem;
    }

    private void fail(String why, long nowMillis) {
        state.next = null;
        renewal.failed(nowMillis, leftMillis(nowMillis));
        String text = stage(state.current) == Stage.RUNNING
                ? why + ". Without a renewal it ends at " + time(lockedUntilMillis(nowMillis))
                : why;
        if (!why.equals(state.problem)) {
            ports.warn().accept("the VM " + rented.id() + " was not renewed: " + text);
        }
        state.problem = why;
        outcome.complete(text);
    }

    private void retire(Hash session) {
        state.closing.put(session, signedMicros(session));
        state.otherLocks += payment.metering(session).isPresent() ? 1 : 0;
    }

    /** Adds up the sessions that are closed, and stores what has changed. */
    private void settle() {
        List<Hash> closed = new ArrayList<>();
        state.closing.forEach((session, signedMicros) -> {
            Standing standing = payment.standing(session);
            if (standing.stage() == Stage.OVER || !payment.knows(session)) {
                state.paidMicros += standing.stage() == Stage.OVER ? standing.paidMicros() : signedMicros;
                closed.add(session);
            } else {
                payment.end(session); // a crash may have come before that was in the journal
            }
        });
        closed.forEach(state.closing::remove);
        ports.bills().keep(state.current.session());
        try {
            state.save();
            for (Hash session : closed) {
                ports.bills().forget(session);
            }
        } catch (IOException e) {
            // The next look tries again, and a restart comes to the same state from the older file.
        }
    }

    @Override
    public synchronized void delete() throws IOException {
        isDeleted = true;
        ports.bills().forget(state.current.session());
        state.delete();
    }
}
