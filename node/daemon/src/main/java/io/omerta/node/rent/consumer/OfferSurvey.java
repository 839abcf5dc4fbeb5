package io.omerta.node.rent.consumer;

import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.Offer;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Asks peers what they rent out. */
final class OfferSurvey {
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private OfferSurvey() {}

    /**
     * The offers of all peers that can be reached; the cheapest first, then the nearest, but another's before this node's own.
     *
     * @param refused is told why a peer makes none
     */
    static List<Offer> of(ConsumerService.Ports ports, Predicate<PeerId> isAdmitted, Consumer<String> refused) {
        List<CompletableFuture<Optional<Offer>>> asked = ports.neighbours().get().stream()
                .map(peer -> ask(ports, peer, peer.equals(ports.self()) || isAdmitted.test(peer), refused))
                .toList();
        return asked.stream()
                .flatMap(answer -> answer.join().stream())
                .filter(Offer::isPossible)
                .sorted(Comparator.comparingLong(Offer::microsPerHour)
                        .thenComparing(offer -> offer.provider().equals(ports.self()))
                        .thenComparingDouble(Offer::roundTripMillis))
                .toList();
    }

    /** Nothing if the peer does not rent out, or not to this node, or does not answer. */
    private static CompletableFuture<Optional<Offer>> ask(
            ConsumerService.Ports ports, PeerId peer, boolean isAdmitted, Consumer<String> refused) {
        long began = System.nanoTime();
        // Without these two fields, a provider of release 0.5 offers neither free leases nor arm64.
        return ports.asking()
                .ask(
                        peer,
                        Note.about("offers")
                                .with("leases", Value.Bool.TRUE)
                                .with("architectures", Value.Bool.TRUE)
                                .encode(),
                        PATIENCE)
                .thenApply(answer -> Optional.ofNullable(Note.read(answer)))
                .whenComplete((answer, silent) -> {
                    if (silent == null) {
                        answer.map(Note::refusal).filter(why -> !why.isEmpty()).ifPresent(refused);
                    }
                })
                .thenApply(answer -> answer.filter(note -> note.about().equals("offer"))
                        .filter(note -> note.truth("lease") == (note.number("micros_per_hour") == 0))
                        .map(note -> Offer.of(peer, note, (System.nanoTime() - began) / 1e6, isAdmitted)))
                .exceptionally(silent -> Optional.empty());
    }
}
