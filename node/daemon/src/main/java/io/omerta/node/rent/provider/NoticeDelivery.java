package io.omerta.node.rent.provider;

import io.omerta.node.rent.offer.Asking;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.NoticeNotes;
import io.omerta.protocol.rental.Notice;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Brings one notice, or its withdrawal, to a consumer. It is repeated even after an answer, since the consumer may have restarted.
 * Guarded by its {@link ProviderService}.
 */
final class NoticeDelivery {
    private static final Duration PATIENCE = Duration.ofSeconds(3);
    private static final long RETRY_MILLIS = 1_000;
    private static final long REPEAT_MILLIS = 10_000;

    /** A consumer that is silent for so long will save nothing. */
    private static final long SILENT_MILLIS = 10_000;

    private final Asking asking;
    private final Hash machine;
    private final PeerId consumer;
    private final Optional<Notice> notice;
    private final long givenMillis;
    private CompletableFuture<Optional<Note>> answer;
    private long askedMillis;
    private boolean isHeard;
    private boolean isRefused;

    /** @param notice empty for a withdrawal */
    NoticeDelivery(Asking asking, Hash machine, PeerId consumer, Optional<Notice> notice, long nowMillis) {
        this.asking = asking;
        this.machine = machine;
        this.consumer = consumer;
        this.notice = notice;
        this.givenMillis = nowMillis;
        this.answer = send(nowMillis);
    }

    private CompletableFuture<Optional<Note>> send(long nowMillis) {
        askedMillis = nowMillis;
        return asking.ask(
                        consumer,
                        NoticeNotes.question(machine, notice, nowMillis).encode(),
                        PATIENCE)
                .handle((bytes, silent) -> Optional.ofNullable(bytes).map(Note::read));
    }

    void look(long nowMillis) {
        if (!answer.isDone()) {
            return;
        }
        answer.join().ifPresent(said -> {
            isHeard |= said.about().equals(NoticeNotes.HEARD);
            isRefused = !isHeard;
        });
        boolean isOver = isRefused || (isHeard && notice.isEmpty());
        if (!isOver && nowMillis - askedMillis >= (isHeard ? REPEAT_MILLIS : RETRY_MILLIS)) {
            answer = send(nowMillis);
        }
    }

    /** Whether the consumer has refused the notice, or has not answered in time. */
    boolean isInVain(long nowMillis) {
        return isRefused || (!isHeard && nowMillis - givenMillis >= SILENT_MILLIS);
    }
}
