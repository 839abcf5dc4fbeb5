package io.omerta.node.rent.consumer;

import static io.omerta.node.rent.consumer.Rental.time;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.consumer.RentalState.Term;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.Offer;
import io.omerta.node.rent.payment.Payment;
import io.omerta.node.rent.payment.Payment.Stage;
import io.omerta.node.rent.payment.Payment.Standing;
import io.omerta.node.rent.payment.ProviderFaults;
import io.omerta.node.swarm.Fleet;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The consumer's side of a free lease: no lock and no session. A keepalive says for how much longer the VM is wanted, and so starts,
 * renews and ends the lease.
 */
final class FreeRental implements Rental {
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final long KEEPALIVE_MILLIS = 10_000;

    /** The end of the lease is stored when it has moved by so much. */
    private static final long STORED_MILLIS = 60_000;

    static final String OVER =
            "the lease is over: the VM has halted, its time has run out, or its provider's node has stopped";

    private static final String NOT_RENEWED =
            "the provider does not extend this free lease; copy your data with \"omerta machine copy\" and rent another VM";

    private final Rented rented;
    private final RentalState state;
    private final Rental.Ports ports;
    private @Nullable CompletableFuture<Optional<Note>> answer;
    private long askedMillis;
    private boolean isEnding;
    private boolean isDeleted;
    private Optional<Payment.Made> made = Optional.empty();

    /** Of an extension by {@link #moreSeconds}; done if there is none. */
    private CompletableFuture<String> outcome = CompletableFuture.completedFuture("");

    private long moreSeconds;

    FreeRental(Rented rented, RentalState state, Rental.Ports ports) {
        this.rented = rented;
        this.state = state;
        this.ports = ports;
        ports.bills().read(rented.session());
    }

    @Override
    public Rented rented() {
        return rented;
    }

    @Override
    public Term current() {
        return state.current;
    }

    @Override
    public boolean has(Hash session) {
        return false;
    }

    @Override
    public synchronized Standing standing() {
        Standing bill = ports.bills().standing(rented.session());
        if (bill.stage() == Stage.OVER) {
            return bill;
        }
        return new Standing(isEnding ? Stage.SETTLING : state.startedMillis == 0 ? Stage.LOCKED : Stage.RUNNING, "", 0);
    }

    @Override
    public synchronized Optional<Payment.Made> made() {
        return made;
    }

    @Override
    public synchronized OptionalLong startedMillis() {
        return state.startedMillis == 0 ? OptionalLong.empty() : OptionalLong.of(state.startedMillis);
    }

    @Override
    public synchronized OptionalLong endMillis() {
        return state.startedMillis == 0
                ? OptionalLong.empty()
                : OptionalLong.of(state.startedMillis + state.current.seconds() * 1_000);
    }

    @Override
    public Cost cost() {
        return new Cost(0, 0, 0);
    }

    @Override
    public synchronized ObjectNode describe(ObjectNode machine) {
        Term term = state.current;
        machine.put("renewing", !outcome.isDone())
                .put("until", time(state.startedMillis + term.seconds() * 1_000))
                .put("locked_until", time(term.untilMillis()));
        if (!term.isLast()) {
            machine.put("renews_from", time(askedMillis + KEEPALIVE_MILLIS));
        }
        return state.problem.isEmpty() ? machine : machine.put("renewal_problem", state.problem);
    }

    @Override
    public synchronized CompletableFuture<String> extend(long seconds, long microsPerHourMax) {
        if (standing().stage() != Stage.RUNNING || !outcome.isDone()) {
            throw new RentException("the VM " + rented.id()
                    + " does not run, or is being extended; \"omerta machine list\" shows its state");
        }
        moreSeconds = seconds;
        outcome = new CompletableFuture<>();
        ask(ports.nowMillis().getAsLong());
        return outcome;
    }

    @Override
    public boolean waitsLong() {
        return false;
    }

    @Override
    public Fleet.Leave leave() {
        return Fleet.Leave.GOES_ON;
    }

    private long wantedSeconds(long nowMillis) {
        long ran = state.startedMillis == 0 ? 0 : (nowMillis - state.startedMillis) / 1_000;
        return isEnding ? 0 : Math.max(0, state.current.seconds() + moreSeconds - ran);
    }

    @Override
    public synchronized void look(boolean isWanted) {
        if (isDeleted || standing().stage() == Stage.OVER) {
            return;
        }
        long now = ports.nowMillis().getAsLong();
        if (!isEnding && (!isWanted || wantedSeconds(now) == 0)) {
            isEnding = true;
            ask(now);
        } else if (answer != null && answer.isDone()) {
            Optional<Note> said = answer.join();
            answer = null;
            said.ifPresentOrElse(this::take, () -> missed(now));
        } else if (answer == null && (state.startedMillis == 0 || now - askedMillis >= KEEPALIVE_MILLIS)) {
            ask(now);
        }
    }

    private void ask(long nowMillis) {
        askedMillis = nowMillis;
        Note question = Note.about("lease").with("session", rented.session()).with("seconds", wantedSeconds(nowMillis));
        answer = ports.asking()
                .ask(rented.provider(), question.encode(), PATIENCE)
                .handle((bytes, silent) -> Optional.ofNullable(bytes).map(Note::read));
    }

    private void missed(long nowMillis) {
        conclude(ConsumerService.SILENT);
        if (nowMillis > state.current.untilMillis() + Offer.BOOT_MILLIS) {
            end(ProviderFaults.UNREACHABLE);
        }
    }

    private void take(Note said) {
        if (isEnding || !said.refusal().isEmpty()) {
            end(OVER);
            return;
        }
        byte[] key = said.bytes("key").toByteArray();
        if (key.length != PeerId.BYTES) {
            conclude("it does not run");
            return;
        }
        made = Optional.of(new Payment.Made(PeerId.of(key), said.bytes("made_of")));
        boolean isNew = state.startedMillis == 0;
        if (isNew) {
            state.startedMillis = askedMillis;
        }
        long granted = Math.max(0, Math.min(said.number("seconds"), WishReader.SECONDS_MAX));
        boolean goesOn = said.truth("renews") || granted >= wantedSeconds(askedMillis);
        long more = goesOn ? moreSeconds : 0;
        long wanted = wantedSeconds(askedMillis) - moreSeconds + more;
        long until = askedMillis + Math.min(granted, wanted) * 1_000;
        Term term = state.current;
        if (isNew
                || more > 0
                || term.isLast() != (granted >= wanted)
                || Math.abs(until - term.untilMillis()) > STORED_MILLIS) {
            state.current = new Term(term.session(), term.seconds() + more, 0, 0, until, granted >= wanted);
        }
        boolean isCutShort = !goesOn && granted < wanted;
        if (isCutShort && state.problem.isEmpty()) {
            ports.warn().accept("the VM " + rented.id() + " ends at " + time(until) + ": " + NOT_RENEWED);
        }
        state.problem = isCutShort ? NOT_RENEWED : "";
        try {
            state.save();
        } catch (IOException e) {
            // The next keepalive tries again.
        }
        conclude(goesOn ? "" : NOT_RENEWED);
    }

    private void conclude(String problem) {
        moreSeconds = 0;
        outcome.complete(problem);
    }

    private void end(String problem) {
        conclude("it has ended");
        ports.bills().keep(rented.session(), new Standing(Stage.OVER, isEnding ? "" : problem, 0));
    }

    @Override
    public synchronized void delete() throws IOException {
        isDeleted = true;
        ports.bills().forget(rented.session());
        state.delete();
    }
}
