package io.omerta.node.rent.consumer;

import io.omerta.node.rent.RentException;
import io.omerta.node.rent.offer.Asking;
import io.omerta.node.rent.offer.Note;
import io.omerta.protocol.wire.PeerId;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/** A consumer's blocking requests to providers. */
final class ProviderRequests {
    private static final Duration ANSWER = Duration.ofSeconds(5);

    private final Asking asking;
    private final Function<PeerId, String> obstacles;

    ProviderRequests(Asking asking, Function<PeerId, String> obstacles) {
        this.asking = asking;
        this.obstacles = obstacles;
    }

    /** Asks a provider, and gives an answer that is none of its refusals. */
    Note ask(PeerId provider, Note question) {
        return answer(provider, question).orElseThrow(() -> new RentException(silence(provider)));
    }

    /** That a provider does not answer, and why if that is known. */
    String silence(PeerId provider) {
        String obstacle = obstacles.apply(provider);
        return obstacle.isEmpty() ? ConsumerService.SILENT : ConsumerService.SILENT + ": " + obstacle;
    }

    /** What {@link #ask} gives, or nothing if it does not answer in time. */
    Optional<Note> answer(PeerId provider, Note question) {
        Note answer;
        try {
            answer = Note.read(asking.ask(provider, question.encode(), ANSWER).join());
        } catch (CompletionException silent) {
            return Optional.empty();
        }
        if (answer == null) {
            throw new RentException("the provider does not understand what it is asked");
        }
        if (!answer.refusal().isEmpty()) {
            throw new RentException("the provider says: " + answer.refusal());
        }
        return Optional.of(answer);
    }
}
