package io.omerta.node.rent;

import static io.omerta.node.rent.RentingPair.CONSUMER;
import static io.omerta.node.rent.RentingPair.PRICE;
import static io.omerta.node.rent.RentingPair.PROVIDER;
import static io.omerta.node.rent.RentingPair.WITNESS;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.rent.consumer.RentalState;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.OfferTerms;
import io.omerta.node.rent.payment.Payment;
import io.omerta.node.rent.payment.Payment.Stage;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.rental.BalancePrice;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Renewals between live peers: refusals, and a crash of either side after each step. */
class RenewalIT {
    private static final long HOUR = 3_600;

    /** Long enough for time that is counted twice to show in whole seconds. */
    private static final long DOWN_MILLIS = 4_000;

    @TempDir
    Path folder;

    private enum Step {
        RESERVED,
        STORED,
        LOCK_REQUESTED,
        LOCK_ACCEPTED,
        OLD_ENDED,
        MOVED,
        ADOPTED
    }

    @Test
    void aCrashOfEitherSideAfterAnyStepLeavesOneMachineAndNoTimePaidTwice() {
        ExecutorService pairs = Executors.newFixedThreadPool(Step.values().length);
        List<Future<?>> runs = new ArrayList<>();
        for (int side : List.of(CONSUMER, PROVIDER)) {
            for (Step step : Step.values()) {
                runs.add(pairs.submit(() -> assertAll(
                        (side == CONSUMER ? "consumer" : "provider") + " after " + step, () -> crash(side, step))));
            }
        }
        pairs.shutdown();
        assertAll(runs.stream().map(run -> run::get));
    }

    @Test
    void theRentalsFileIsNeverAheadOfASlowJournal() throws Exception {
        try (RentingPair pair = RentingPair.withSlowableDisk(folder, HOUR)) {
            renewUpTo(Step.LOCK_ACCEPTED, pair);
            pair.hasSlowDisk = true;
            pair.lookUntil(() -> pair.stored().next == null);
            pair.isCut = true;
            pair.crash(CONSUMER);
            pair.hasSlowDisk = false;
            pair.start(CONSUMER);

            assertEquals(2 * HOUR, pair.rental.current().seconds());
            assertEquals(Stage.RUNNING, pair.rental.standing().stage());
        }
    }

    private void crash(int side, Step step) throws Exception {
        try (RentingPair pair = new RentingPair(Files.createTempDirectory(folder, "pair"), HOUR)) {
            renewUpTo(step, pair);
            pair.crash(side);
            Thread.sleep(DOWN_MILLIS);
            pair.isCut = false;
            pair.start(side);
            if (side == PROVIDER) {
                pair.lookUntil(() -> pair.rental.standing().stage() == Stage.OVER);
            } else {
                pair.lookUntil(() -> pair.stored().next == null);
                if (step.compareTo(Step.LOCK_ACCEPTED) < 0
                        && pair.rental.current().seconds() == HOUR) {
                    assertEquals("", extend(pair, HOUR, 0), "its owner asks again");
                }
                assertEquals(2 * HOUR, pair.rental.current().seconds());
                assertEquals(Stage.RUNNING, pair.rental.standing().stage());
                assertEquals(1, pair.rentals.size());
            }
            long paidMicros = release(pair);
            long mostMillis = System.currentTimeMillis() - pair.madeMillis;
            assertTrue(paidMicros > 0 && paidMicros <= mostMillis, paidMicros + " ms paid of " + mostMillis);
        }
    }

    private static void renewUpTo(Step step, RentingPair pair) throws Exception {
        Hash old = pair.rental.current().session();
        var unused = pair.rental.extend(HOUR, 0);
        if (step == Step.STORED) { // the file is written, and the command for the lock is not in the journal
            RentalState state = pair.stored();
            state.next = new RentalState.Term(Hash.of(new byte[Hash.BYTES]), 2 * HOUR, PRICE, PRICE, 0, true);
            state.save();
        }
        if (step.compareTo(Step.STORED) <= 0) {
            return;
        }
        pair.isCut = step == Step.LOCK_REQUESTED;
        pair.rental.look(true);
        Hash next = Objects.requireNonNull(pair.stored().next).session();
        pair.await(() -> pair.isCut ? pair.payment.knows(next) : pair.rentals.hasBegun(next));
        if (step.compareTo(Step.LOCK_ACCEPTED) <= 0) {
            return;
        }
        pair.isCut = step == Step.OLD_ENDED;
        pair.rental.look(true); // asks
        pair.rental.look(true); // reads the answer, and ends the old session
        pair.await(() -> pair.isCut
                ? pair.payment.standing(old).stage() == Stage.SETTLING
                : pair.payment.standing(next).stage() == Stage.RUNNING);
        if (step == Step.ADOPTED) {
            pair.lookUntil(() -> pair.rental.current().session().equals(next));
        }
    }

    private static String extend(RentingPair pair, long seconds, long priceMax) throws Exception {
        CompletableFuture<String> outcome = pair.rental.extend(seconds, priceMax);
        pair.lookUntil(outcome::isDone);
        return outcome.get();
    }

    /** Ends the rental, of which nothing may stay open; gives what it has cost. */
    private static long release(RentingPair pair) throws Exception {
        pair.await(() -> {
            pair.rental.look(false);
            return pair.rental.standing().stage() == Stage.OVER
                    && pair.rentals.present().isEmpty()
                    && pair.earnedMicros() >= 0;
        });
        assertEquals(1, pair.made.get(), "VMs made");
        assertFalse(pair.countedTwice, "two sessions ran at once");
        assertEquals(pair.earnedMicros(), pair.rental.standing().paidMicros());
        return pair.earnedMicros();
    }

    private static void assertRefused(RentingPair pair, long seconds, String pattern) throws Exception {
        RentalState.Term before = pair.rental.current();
        String why = extend(pair, seconds, 0);
        assertTrue(why.matches(pattern + ". Without a renewal it ends at \\S+Z"), why);
        assertEquals(before, pair.rental.current());
        assertEquals(new Payment.Standing(Stage.RUNNING, "", 0), pair.rental.standing());
    }

    @Test
    void aRefusedRenewalSaysWhatToDoAndLeavesTheRentalAsItWas() throws Exception {
        try (RentingPair pair = new RentingPair(folder, HOUR)) {
            assertRefused(pair, 40 * HOUR, "the account cannot lock about 86.4 credits .*omerta node wallet.*");
            pair.offer = RentingPair.offer(PRICE, false);
            assertRefused(pair, HOUR, "the provider says: it does not renew this rental; copy your data .*");
            pair.hasStoppedLending = true;
            assertRefused(pair, HOUR, "the provider says: it rents out no machines; copy your data .*");
            pair.hasStoppedLending = false;
            pair.offer = RentingPair.offer(4_000_000, true);
            assertRefused(
                    pair, HOUR, "the provider now asks 4 credits an hour, above the limit of 3.6; .* --price-max 4");
            assertEquals(4, pair.warnings.size());

            assertEquals("", extend(pair, HOUR, 5_000_000));
            assertEquals(4_000_000, pair.rental.current().microsPerHour());
            release(pair);
        }
    }

    @Test
    void aLongRentalRenewsItselfAfterARestartAndTriesAgainAfterARefusal() throws Exception {
        try (RentingPair pair = new RentingPair(folder, 3 * HOUR)) {
            assertEquals(pair.rental.rented().session(), pair.rental.current().session(), "not due yet");
            pair.crash(CONSUMER);
            pair.start(CONSUMER);
            pair.offer = RentingPair.offer(PRICE + 1, true);
            pair.clock.move(Duration.ofMinutes(41));
            pair.lookUntil(() -> !pair.warnings.isEmpty());
            assertTrue(pair.warnings.get(0).contains("--price-max 3.600001"), pair.warnings::toString);

            pair.offer = RentingPair.offer(PRICE, true);
            pair.clock.move(Duration.ofMinutes(5));
            pair.lookUntil(() -> pair.rental.current().isLast());
            assertEquals(3 * HOUR, pair.rental.current().seconds());
            release(pair);
        }
    }

    @Test
    void aReleaseDuringARenewalEndsBothSessions() throws Exception {
        try (RentingPair pair = new RentingPair(folder, HOUR)) {
            renewUpTo(Step.LOCK_ACCEPTED, pair);
            assertThrows(RentException.class, () -> pair.rental.extend(HOUR, 0).join());
            release(pair);
        }
    }

    @Test
    void onlyItsConsumerRenewsAMachineAndOnlyInANewSession() throws Exception {
        try (RentingPair pair = new RentingPair(folder, HOUR)) {
            Hash machine = pair.rental.rented().session();
            Note question = Note.about("renew")
                    .with("machine", machine)
                    .with("session", machine)
                    .with("micros_per_hour", PRICE);
            assertNotEquals("", pair.ask(pair.id(CONSUMER), question).refusal());
            question.with("session", Hash.of(new byte[Hash.BYTES]));
            assertNotEquals(
                    "", pair.ask(PeerId.of(new byte[PeerId.BYTES]), question).refusal());
            assertEquals("", pair.ask(pair.id(CONSUMER), question).refusal());
        }
    }

    @Test
    void aPriceByBalanceHoldsUntilThePresentOneIsTwiceAsHigh() throws Exception {
        try (RentingPair pair = new RentingPair(folder, HOUR)) {
            OfferTerms configured = pair.offer;
            pair.offer = configured.scaled(new BalancePrice(2.5));
            assertRefused(pair, HOUR, "the provider now asks 4.5 credits an hour, above the limit of 3.6; .*");
            assertEquals(Optional.empty(), pair.rental.rise(4_499_999));
            assertEquals(900_000, pair.rental.rise(4_500_000).orElseThrow().extraMicros());
            pair.rental.acceptPrice(4_500_000);
            assertEquals("", extend(pair, HOUR, 0));

            pair.offer = configured.scaled(new BalancePrice(0.1));
            assertEquals("", extend(pair, HOUR, 0));

            assertEquals(4_500_000, pair.rental.current().microsPerHour());
            release(pair);
        }
    }

    /** Asks for a renewal that the provider serves only once a witness has testified, which is away. */
    private static CompletableFuture<String> extendAtATrustLimit(RentingPair pair) throws Exception {
        pair.orderProvider(new MemberCommand.Admit(List.of(pair.id(WITNESS))).toInput());
        pair.orderProvider(new MemberCommand.SetWitnesses(List.of(pair.id(WITNESS))).toInput());
        pair.orderProvider(new PeerCommand.Trust(pair.id(CONSUMER), 0).toInput());
        CompletableFuture<String> outcome = pair.rental.extend(HOUR, 0);
        pair.lookUntil(pair.rental::waitsLong);
        pair.rental.look(true);
        return outcome;
    }

    private static String whyItWaits(RentingPair pair) {
        return pair.rental
                .describe(JsonNodeFactory.instance.objectNode())
                .path("renewal_waits_because")
                .asText();
    }

    @Test
    void aRenewalAtATrustLimitGoesOnWhenTheWitnessIsBack() throws Exception {
        try (RentingPair pair = new RentingPair(folder, HOUR)) {
            CompletableFuture<String> outcome = extendAtATrustLimit(pair);
            Hash next = Objects.requireNonNull(pair.stored().next).session();
            // Longer than the steward's own testimony takes, and than a consumer waits for a provider within its
            // limits.
            long backNanos = pair.clock.wallNanos() + Duration.ofMinutes(12).toNanos();
            pair.passUntil(() -> pair.clock.wallNanos() > backNanos);
            assertFalse(outcome.isDone() || pair.rentals.hasBegun(next), pair.warnings::toString);
            assertTrue(whyItWaits(pair).contains("not connected"), whyItWaits(pair));

            pair.start(WITNESS);
            pair.passUntil(outcome::isDone);

            assertEquals("", outcome.get());
            assertTrue(
                    pair.clock.wallNanos() - backNanos < Duration.ofMinutes(12).toNanos());
            assertEquals(next, pair.rental.current().session());
            assertEquals(Stage.RUNNING, pair.rental.standing().stage());
            assertEquals("", whyItWaits(pair));
            assertEquals(1, pair.warnings.size(), pair.warnings::toString);
            long paidMicros = release(pair);
            // Without trust the new session is paid ahead, and an early release does not return that.
            long mostMillis = pair.clock.wallNanos() / 1_000_000 - pair.madeMillis + ProtocolRule.AHEAD_MAX.standard();
            assertTrue(paidMicros > 700_000 && paidMicros <= mostMillis, paidMicros + " ms paid of " + mostMillis);
        }
    }

    @Test
    void aRenewalAtATrustLimitNamesTheMissingWitnessAndGoesOnWithMoreTrust() throws Exception {
        try (RentingPair pair = new RentingPair(folder, HOUR)) {
            CompletableFuture<String> outcome = extendAtATrustLimit(pair);

            String why = whyItWaits(pair);
            assertTrue(
                    why.contains("trust limit")
                            && why.contains("not connected: "
                                    + ShortPeerId.of(pair.id(WITNESS)).hex()),
                    why);
            assertEquals(
                    1, pair.warnings.stream().filter(line -> line.contains(why)).count(), pair.warnings::toString);
            assertEquals("", pair.rental.holdUp());

            pair.orderProvider(new PeerCommand.Trust(pair.id(CONSUMER), 10_000_000).toInput());
            pair.passUntil(outcome::isDone);
            assertEquals("", outcome.get());
            assertEquals(1, pair.made.get());
        }
    }
}
