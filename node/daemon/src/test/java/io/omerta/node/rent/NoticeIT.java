package io.omerta.node.rent;

import static io.omerta.node.rent.RentingPair.CONSUMER;
import static io.omerta.node.rent.RentingPair.PROVIDER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.api.VmRequests.Reclaim;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.rent.api.TakeBack;
import io.omerta.node.rent.consumer.Members;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.NoticeNotes;
import io.omerta.node.rent.offer.OfferTerms;
import io.omerta.node.rent.offer.QueuePlace;
import io.omerta.node.rent.offer.Sharing;
import io.omerta.node.rent.payment.Payment.Stage;
import io.omerta.node.rent.provider.Departure;
import io.omerta.node.rent.provider.OfferPause;
import io.omerta.node.rent.provider.Reclaimed;
import io.omerta.protocol.rental.Notice;
import io.omerta.protocol.rental.Notice.Reason;
import io.omerta.protocol.rental.Occupancy;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A provider with one place takes its VM back. Its clock stands still unless the test moves it. */
class NoticeIT {
    private static final OfferTerms FREE = RentingPair.offer(0, true);
    private static final PeerId LAB = PeerId.ofHex("1a".repeat(32));
    private static final Hash SESSION = Hash.of(LAB.toByteArray());

    @TempDir
    Path folder;

    private final AtomicLong nowMillis = new AtomicLong();

    /** What the consumer was told, with ends that count from the time of telling. */
    private final List<Optional<Notice>> heard = new CopyOnWriteArrayList<>();

    private RentingPair rent(OfferTerms terms) throws Exception {
        RentingPair pair = new RentingPair(folder, 3_600, terms);
        nowMillis.set(pair.clock.wallNanos() / 1_000_000);
        pair.landlord.goBy(nowMillis::get);
        pair.landlord.belongTo(pair.id(PROVIDER));
        pair.consumerAnswers = (peer, question, patience) -> {
            heard.add(NoticeNotes.read(Objects.requireNonNull(Note.read(question)), 0));
            return CompletableFuture.completedFuture(
                    Note.about(NoticeNotes.HEARD).encode());
        };
        pair.landlord.sharePlaces();
        return pair;
    }

    /** Lets time pass; whether the VM is still wanted. */
    private boolean runsAfter(RentingPair pair, long millis) {
        nowMillis.addAndGet(millis);
        pair.landlord.sharePlaces();
        return pair.rentals.isLent(pair.rental.rented().session());
    }

    private static void release(RentingPair pair) {
        pair.rental.look(false);
    }

    private static long free(RentingPair pair, PeerId asker) {
        return pair.ask(asker, Note.about("offers").with("leases", Value.Bool.TRUE))
                .number("free");
    }

    private static Optional<QueuePlace> waits(RentingPair pair, PeerId member) {
        return QueuePlace.of(pair.ask(member, Note.about(QueuePlace.QUESTION)));
    }

    private TakeBack takeBack(RentingPair pair, Path nodeFolder) {
        return new TakeBack(pair.landlord, new OfferPause(nodeFolder), new Members() {
            @Override
            public String nameOf(String shortId) {
                return shortId.equals(ShortPeerId.of(pair.id(CONSUMER)).hex()) ? "ann" : "";
            }
        });
    }

    @Test
    void aConsumerThatIgnoresTheNoticeLosesItsVmAndPaysNothingAfterIt() throws Exception {
        try (RentingPair pair = rent(RentingPair.offer(RentingPair.PRICE, true))) {
            Reclaimed vm = pair.landlord
                    .reclaim(each -> true, Reason.OWNER, pair.landlord.noticeMillis())
                    .get(0);

            assertEquals(List.of(Optional.of(new Notice(Reason.OWNER, 25_000))), heard);
            assertTrue(runsAfter(pair, 24_000));
            assertEquals(Optional.of(new Notice(Reason.OWNER, 1_000)), heard.get(1), "for a consumer that restarts");
            assertFalse(runsAfter(pair, 1_000));
            pair.await(() -> pair.rentals.present().isEmpty());
            long ranMillis = System.currentTimeMillis() - pair.madeMillis;

            pair.lookUntil(() -> pair.rental.standing().stage() == Stage.OVER && pair.earnedMicros() >= 0);
            assertEquals(Departure.DELETED, vm.departure());
            assertEquals(pair.earnedMicros(), pair.rental.standing().paidMicros());
            assertTrue(pair.earnedMicros() > 0);
            // A millisecond costs a micro-credit, and a receipt covers the second ahead.
            assertTrue(pair.earnedMicros() <= ranMillis + 2_000, pair.earnedMicros() + " for " + ranMillis);
        }
    }

    @Test
    void aVmIsRemovedEvenIfTheProvidersPeerTakesNoCommand() throws Exception {
        try (RentingPair pair = rent(RentingPair.offer(RentingPair.PRICE, true))) {
            pair.rentals.serve(dropped -> {});

            assertEquals(1, pair.landlord.reclaim(each -> true, Reason.OWNER, 0).size());

            pair.await(() -> pair.rentals.present().isEmpty());
        }
    }

    @Test
    void theOwnerEndsOneConsumersVmByNameAndSeesWhatHappened() throws Exception {
        try (RentingPair pair = rent(FREE)) {
            TakeBack command = takeBack(pair, folder);
            for (Reclaim wrong : List.of(
                    new Reclaim(null, "lab", null),
                    new Reclaim(null, "", null),
                    new Reclaim("zz", null, null),
                    new Reclaim(null, null, -1L))) {
                assertThrows(RentException.class, () -> command.answer(wrong, line -> {}), wrong::toString);
            }
            assertFalse(new OfferPause(folder).isOn());
            assertEquals(List.of(), heard);

            List<String> lines = new ArrayList<>();
            JsonNode answer = command.answer(new Reclaim(null, "ann", 90L), line -> {
                lines.add(line);
                release(pair);
            });

            assertTrue(answer.path("paused").asBoolean());
            assertEquals("released", answer.at("/machines/0/outcome").asText());
            assertEquals("ann", answer.at("/machines/0/consumer_name").asText());
            assertTrue(lines.get(0).endsWith("has notice, and ends within 90 s"), lines::toString);
            assertTrue(lines.get(1).endsWith(Departure.RELEASED.meaning()), lines::toString);
            assertEquals(List.of(), pair.rentals.present());
        }
    }

    @Test
    void aConsumerThatKnowsNoNoticeLosesItsVmAtOnceEvenIfThePauseCannotBeStored() throws Exception {
        try (RentingPair pair = rent(FREE)) {
            pair.consumerAnswers = (peer, question, patience) -> CompletableFuture.completedFuture(
                    Note.refusal("it rents out no VMs").encode());

            JsonNode answer =
                    takeBack(pair, Files.createFile(folder.resolve("file"))).answer(Reclaim.ALL, line -> {});

            assertEquals("unheard", answer.at("/machines/0/outcome").asText());
            assertTrue(answer.path("paused").asBoolean(), "or its job would rent the next VM at once");
            assertTrue(answer.has("pause_problem"));
        }
    }

    @Test
    void aSilentConsumerGetsTenSecondsAndAReservationNone() throws Exception {
        try (RentingPair pair = rent(new OfferTerms(2, FREE.size(), 24, 0, List.of(), List.of()))) {
            pair.consumerAnswers = (peer, question, patience) -> CompletableFuture.failedFuture(new IOException());
            assertEquals("", pair.ask(LAB, pair.reservation(SESSION, 0)).refusal());

            List<Reclaimed> vms = pair.landlord.reclaim(each -> true, Reason.STOP, 25_000);

            Note state = pair.ask(LAB, Note.about("state").with("session", SESSION));
            assertEquals(List.of("failed", "stop"), List.of(state.text("state"), state.text("reason")));
            assertTrue(runsAfter(pair, 9_000));
            assertFalse(runsAfter(pair, 1_000));
            assertEquals(
                    List.of(Departure.UNHEARD, Departure.CANCELLED),
                    vms.stream().map(Reclaimed::departure).toList());
        }
    }

    @Test
    void anOwnerWhoComesFirstGetsThePlaceAlsoDuringAPause() throws Exception {
        try (RentingPair pair = rent(FREE)) {
            PeerId owner = pair.id(PROVIDER);
            assertEquals(Optional.empty(), waits(pair, owner), "it needs a key");
            pair.offer = FREE.shared(new Sharing(new Occupancy.Rules(25_000, 0, 0, true), 0))
                    .paused();

            assertEquals(Optional.of(new QueuePlace(1, true, 0, 25)), waits(pair, owner));
            assertTrue(runsAfter(pair, 0));
            assertEquals(List.of(Optional.of(new Notice(Reason.OWN_USE, 25_000))), heard);
            assertFalse(runsAfter(pair, 25_000));

            pair.await(() -> free(pair, owner) == 1);
            assertEquals(
                    "its owner has paused it",
                    pair.ask(LAB, pair.reservation(SESSION, 0)).refusal());
            assertEquals("", pair.ask(owner, pair.reservation(SESSION, 0)).refusal());
        }
    }

    @Test
    void aVmThatIsGivenUpForATurnGoesToTheMemberThatWaited() throws Exception {
        try (RentingPair pair = rent(FREE)) {
            assertEquals(Optional.empty(), waits(pair, LAB), "it needs a key");
            pair.offer = FREE.shared(new Sharing(new Occupancy.Rules(25_000, 30_000, 600_000, false), 0));
            assertEquals(Optional.of(new QueuePlace(1, false, 30, 600)), waits(pair, LAB));
            assertTrue(runsAfter(pair, 29_000));
            assertEquals(List.of(), heard);
            assertTrue(runsAfter(pair, 1_000));
            assertEquals(List.of(Optional.of(new Notice(Reason.TURN, 600_000))), heard);

            release(pair);

            pair.await(() -> free(pair, LAB) == 1);
            assertEquals(0, free(pair, pair.id(CONSUMER)));
            assertEquals(
                    "its free VMs are held for members whose turn it is",
                    pair.ask(pair.id(CONSUMER), pair.reservation(SESSION, 0)).refusal());
            assertEquals("", pair.ask(LAB, pair.reservation(SESSION, 0)).refusal());
            pair.landlord.sharePlaces();
            assertEquals(List.of(), pair.landlord.waiting());
        }
    }
}
