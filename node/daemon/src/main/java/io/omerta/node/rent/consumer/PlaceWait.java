package io.omerta.node.rent.consumer;

import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.rent.ProgressListener;
import io.omerta.node.rent.Wish;
import io.omerta.node.rent.offer.Offer;
import io.omerta.node.rent.offer.QueuePlace;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A request's wait while all suitable VMs are taken: for as long as was asked, or until the owner's own computer has made room. */
final class PlaceWait {
    private static final long POLL_NANOS = 1_000_000_000;

    /** Beyond the notice, for removing the other VM. */
    private static final long REMOVAL_SECONDS = 30;

    private PlaceWait() {}

    /** Returns the latest offers, whether or not one of them is free. */
    static List<Offer> offers(ConsumerService tenant, Wish wish, long waitSeconds, ProgressListener say)
            throws IOException {
        long began = System.nanoTime();
        while (true) {
            List<Offer> offers = tenant.offers();
            Wish bounded = Offer.bound(wish, offers, tenant.ownPrice());
            if (offers.stream().anyMatch(offer -> offer.suits(bounded))) {
                return offers;
            }
            long seconds = (System.nanoTime() - began) / 1_000_000_000;
            List<Offer> taken =
                    offers.stream().filter(offer -> offer.wouldSuit(bounded)).toList();
            Optional<QueuePlace> own = taken.stream()
                    .filter(tenant::isOwn)
                    .findAny()
                    .flatMap(offer -> tenant.queueing().askAsOwner(offer.provider()))
                    .filter(place -> seconds < place.noticeSeconds() + REMOVAL_SECONDS);
            if (own.isEmpty() && (taken.isEmpty() || seconds >= waitSeconds)) {
                return offers;
            }
            // Repeated, since that shows whether anybody still listens.
            say.line(own.map(QueuePlace::text).orElseGet(() -> forTurn(tenant, taken, waitSeconds)));
            RentingSteps.pause(POLL_NANOS);
        }
    }

    private static String forTurn(ConsumerService tenant, List<Offer> taken, long waitSeconds) {
        List<CompletableFuture<String>> queues = taken.stream()
                .map(offer -> tenant.queueing().answer(offer.provider()).thenApply(place -> place.map(
                                known -> ShortPeerId.of(offer.provider()).hex() + ": " + known.text())
                        .orElse("")))
                .toList();
        return "all matching VMs are taken; waiting up to " + QueuePlace.span(waitSeconds)
                + queues.stream()
                        .map(CompletableFuture::join)
                        .filter(text -> !text.isEmpty())
                        .sorted()
                        .findFirst()
                        .map(text -> ". At " + text)
                        .orElse(" until a consumer releases one");
    }
}
