package io.omerta.node.rent.consumer;

import io.omerta.node.rent.offer.Asking;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.QueuePlace;
import io.omerta.protocol.rental.Occupancy;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/** Tells providers that this node waits for a VM, however many of its jobs and commands do. For use by several threads. */
final class Queueing {
    private static final Duration REPEAT = Duration.ofSeconds(5);

    private record Asked(long atMillis, CompletableFuture<Optional<QueuePlace>> answer, Optional<QueuePlace> before) {
        Optional<QueuePlace> latest() {
            return answer.getNow(before);
        }
    }

    private final Asking asking;
    private final LongSupplier nowMillis;
    private final Map<PeerId, Asked> asked = new HashMap<>();

    Queueing(Asking asking, LongSupplier nowMillis) {
        this.asking = asking;
        this.nowMillis = nowMillis;
    }

    /** Repeats the wait if that is due, and gives the latest answer without blocking. */
    Optional<QueuePlace> waitAt(PeerId provider) {
        return repeat(provider).latest();
    }

    /** The same, with the answer to the latest question. */
    CompletableFuture<Optional<QueuePlace>> answer(PeerId provider) {
        return repeat(provider).answer();
    }

    private synchronized Asked repeat(PeerId provider) {
        long now = nowMillis.getAsLong();
        asked.values().removeIf(old -> Math.abs(now - old.atMillis()) > Occupancy.WAIT_MILLIS);
        Asked last = asked.get(provider);
        if (last == null || Math.abs(now - last.atMillis()) >= REPEAT.toMillis()) {
            Optional<QueuePlace> before = last == null ? Optional.empty() : last.latest();
            last = new Asked(now, ask(provider, Note.about(QueuePlace.QUESTION)), before);
            asked.put(provider, last);
        }
        return last;
    }

    /** Waits at this node's own computer, but only if that puts it first. */
    Optional<QueuePlace> askAsOwner(PeerId self) {
        return ask(self, Note.about(QueuePlace.QUESTION).with(QueuePlace.ONLY_FIRST, Value.Bool.TRUE))
                .join();
    }

    /** Empty if the provider has no place in a queue for this node, or is silent. */
    private CompletableFuture<Optional<QueuePlace>> ask(PeerId provider, Note question) {
        return asking.ask(provider, question.encode(), REPEAT)
                .handle((bytes, silent) ->
                        Optional.ofNullable(bytes).map(Note::read).flatMap(QueuePlace::of));
    }
}
