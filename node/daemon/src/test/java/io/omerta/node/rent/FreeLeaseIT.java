package io.omerta.node.rent;

import static io.omerta.node.rent.RentingPair.CONSUMER;
import static io.omerta.node.rent.RentingPair.PROVIDER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.availability.Availability;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.OfferTerms;
import io.omerta.node.rent.payment.Payment.Stage;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Free leases of a provider whose hours are 24. */
class FreeLeaseIT {
    private static final long HOUR = 3_600;
    private static final OfferTerms FREE = RentingPair.offer(0, true);

    @TempDir
    Path folder;

    /** Lets time pass without the consumer; whether the VM is still lent. */
    private static boolean runsAfter(RentingPair pair, int minutes) {
        pair.clock.move(Duration.ofMinutes(minutes));
        pair.landlord.endLeases();
        return pair.rentals.isLent(pair.rental.rented().session());
    }

    private static String extend(RentingPair pair, long seconds) throws Exception {
        CompletableFuture<String> outcome = pair.rental.extend(seconds, 0);
        pair.lookUntil(outcome::isDone);
        return outcome.get();
    }

    private static void assertEndsWithoutATrace(RentingPair pair) throws Exception {
        pair.lookUntil(() -> pair.rental.standing().stage() == Stage.OVER
                && pair.rentals.present().isEmpty());
        assertEquals(1, pair.made.get());
        assertFalse(pair.payment.knows(pair.rental.rented().session()), "no lock was made");
    }

    @Test
    void aLeaseLastsToItsEndWhileItsConsumerIsAway() throws Exception {
        try (RentingPair pair = new RentingPair(folder, HOUR, FREE)) {
            assertEquals("", extend(pair, HOUR));
            pair.crash(CONSUMER);
            assertTrue(runsAfter(pair, 110));
            pair.start(CONSUMER);
            assertEquals(Stage.RUNNING, pair.rental.standing().stage());
            assertEquals(2 * HOUR, pair.rental.current().seconds());
            assertFalse(runsAfter(pair, 11));
            assertEndsWithoutATrace(pair);
        }
    }

    @Test
    void keepalivesRenewALeaseUntilItsProviderPauses() throws Exception {
        try (RentingPair pair = new RentingPair(folder, 100 * HOUR, FREE)) {
            long until = pair.rental.current().untilMillis();
            assertTrue(runsAfter(pair, 20 * 60));
            pair.lookUntil(() -> pair.rental.current().untilMillis() > until);
            pair.offer = FREE.withdrawn();
            assertTrue(runsAfter(pair, 23 * 60));
            assertTrue(extend(pair, HOUR).startsWith("the provider does not extend"));
            assertEquals(100 * HOUR, pair.rental.current().seconds());
            assertEquals(1, pair.warnings.size());
            assertFalse(runsAfter(pair, 61));
            assertEndsWithoutATrace(pair);
        }
    }

    @Test
    void aProviderThatCrashesDoesNotCreateTheMachineAgain() throws Exception {
        try (RentingPair pair = new RentingPair(folder, HOUR, FREE)) {
            pair.crash(PROVIDER);
            pair.start(PROVIDER);
            assertFalse(runsAfter(pair, 1));
            assertEndsWithoutATrace(pair);
            assertTrue(pair.rental.standing().problem().contains("provider's node has stopped"));
        }
    }

    @Test
    void onlyItsConsumerEndsALeaseAndALateKeepaliveDoesNotBringItBack() throws Exception {
        try (RentingPair pair = new RentingPair(folder, HOUR, FREE)) {
            Note keepalive =
                    Note.about("lease").with("session", pair.rental.rented().session());
            pair.ask(pair.id(PROVIDER), keepalive.with("seconds", 0));
            assertTrue(runsAfter(pair, 0));
            pair.rental.look(false);
            assertNotEquals(
                    "",
                    pair.ask(pair.id(CONSUMER), keepalive.with("seconds", HOUR)).refusal());
            assertEndsWithoutATrace(pair);
        }
    }

    @Test
    void othersAreOfferedTheUsualPriceAndAPaidMachineIsNoLease() throws Exception {
        try (RentingPair pair = new RentingPair(folder, HOUR)) {
            PeerId friend = pair.id(CONSUMER);
            pair.offer = new OfferTerms(
                    2,
                    FREE.size(),
                    24,
                    7,
                    List.of(),
                    List.of(),
                    true,
                    List.of(ShortPeerId.of(friend).hex()));
            Note offers = Note.about("offers").with("leases", Value.Bool.TRUE);
            assertEquals(0, pair.ask(friend, offers).number("micros_per_hour", -1));
            assertEquals(7, pair.ask(pair.id(PROVIDER), offers).number("micros_per_hour"));
            Note reservation = pair.reservation(Hash.of(new byte[Hash.BYTES]), 0);
            assertEquals(
                    "its price is 0.000007 credits an hour",
                    pair.ask(pair.id(PROVIDER), reservation).refusal());
            assertEquals("", pair.ask(friend, reservation).refusal());
            assertNotEquals(
                    "",
                    pair.ask(
                                    friend,
                                    Note.about("lease")
                                            .with(
                                                    "session",
                                                    pair.rental.rented().session())
                                            .with("seconds", HOUR))
                            .refusal());
        }
    }

    @Test
    void aLeaseEndsWithTheProvidersHours() throws Exception {
        try (RentingPair pair = new RentingPair(folder, 5 * HOUR, FREE.during(new Availability("", HOUR / 2)))) {
            assertTrue(runsAfter(pair, 29));
            assertFalse(runsAfter(pair, 2));
        }
    }
}
