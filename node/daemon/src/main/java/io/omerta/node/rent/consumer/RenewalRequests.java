package io.omerta.node.rent.consumer;

import io.omerta.node.rent.RentException;
import io.omerta.node.rent.offer.Asking;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.Offer;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.rental.Renewal;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Value;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The consumer's questions to the provider about renewing one VM. None of them blocks. Guarded by its {@link Rental}. */
final class RenewalRequests {
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** An older "ready" is no ground for ending a session, as after a suspend. */
    private static final long FRESH_MILLIS = 15_000;

    /** What the provider asks for the next session, and how long that may be. */
    record Quote(long microsPerHour, long seconds) {}

    private final Asking asking;
    private final Rented rented;
    private @Nullable CompletableFuture<Optional<Note>> asked;
    private long askedMillis;
    private Optional<Note> answer = Optional.empty();
    private long answerMillis;

    RenewalRequests(Asking asking, Rented rented) {
        this.asking = asking;
        this.rented = rented;
    }

    private CompletableFuture<Optional<Note>> ask(Note question) {
        return asking.ask(rented.provider(), question.encode(), PATIENCE)
                .handle((bytes, silent) -> Optional.ofNullable(bytes).map(Note::read));
    }

    /** Asks to reserve the VM for a session; the answer is for {@link #quote}. */
    CompletableFuture<Optional<Note>> reserve(Hash session, long microsPerHourMax) {
        asked = null;
        answer = Optional.empty();
        return ask(Note.about("renew")
                .with("machine", rented.session())
                .with("session", session)
                .with("micros_per_hour", microsPerHourMax));
    }

    /** @throws RentException if the VM was not reserved, with the next step */
    Quote quote(Optional<Note> reply, long microsPerHourMax) {
        Note note = reply.orElseThrow(
                () -> new RentException(ConsumerService.SILENT + "; \"omerta node peers\" shows who is connected"));
        String instead = "; copy your data with \"omerta machine copy\" and rent another VM";
        long price = note.number("micros_per_hour");
        if (price > microsPerHourMax) {
            throw new RentException(
                    "the provider now asks " + Amount.text(price) + " credits an hour, above the limit of "
                            + Amount.text(microsPerHourMax) + "; to accept that, run \"omerta machine extend "
                            + rented.id() + "\" with --price-max " + Amount.text(price));
        }
        if (!note.refusal().isEmpty()) {
            String why = note.refusal().replaceAll("\\p{Cc}", " ");
            throw new RentException("the provider says: " + why.substring(0, Math.min(why.length(), 200)) + instead);
        }
        if (price < 1 || price > MoneyTerms.RATE_MAX || note.number("hours") < 1) {
            throw new RentException("the provider names no valid price and time" + instead);
        }
        return new Quote(
                price, Math.min(Offer.sessionSeconds(note.number("hours")), note.number("seconds", Long.MAX_VALUE)));
    }

    /**
     * What the provider has last said of a session that is locked; asks again.
     *
     * @param hasEnded whether this side has ended the session before it
     */
    Renewal.Next state(Hash session, boolean hasEnded, long nowMillis) {
        if (asked != null && asked.isDone()) {
            answer = asked.join();
            answerMillis = askedMillis;
            asked = null;
        }
        if (asked == null) {
            askedMillis = nowMillis;
            asked = ask(Note.about("renewal_state").with("session", session).with("ended", new Value.Bool(hasEnded)));
        }
        if (answer.isEmpty() || nowMillis - answerMillis > FRESH_MILLIS) {
            return Renewal.Next.UNKNOWN;
        }
        if (!answer.get().refusal().isEmpty()) {
            return Renewal.Next.REFUSED;
        }
        return answer.get().truth("ready") ? Renewal.Next.READY : Renewal.Next.WAITING;
    }
}
