package io.omerta.node.rent;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.node.api.Binding;
import io.omerta.node.api.VmRequests.Rent;
import io.omerta.node.egress.NoNetwork;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.rent.consumer.ConsumerService;
import io.omerta.node.rent.consumer.JobFleet;
import io.omerta.node.rent.consumer.JobFleets;
import io.omerta.node.rent.consumer.Members;
import io.omerta.node.rent.consumer.RankedOffer;
import io.omerta.node.rent.consumer.WishReader;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.Offer;
import io.omerta.node.rent.payment.Payment;
import io.omerta.node.swarm.Fleet;
import io.omerta.node.swarm.JobOrder;
import io.omerta.node.swarm.Preference;
import io.omerta.node.swarm.ProviderRecords;
import io.omerta.node.tunnel.Tunnels;
import io.omerta.protocol.job.ProviderOrder;
import io.omerta.protocol.job.ProviderRecord;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.rental.BalancePrice;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A consumer among providers that ask what they like, and from whom no machine comes. */
class PricesTest {
    private static final Wish ANY = Wish.of("small");

    private final Map<PeerId, Note> offers = new LinkedHashMap<>();
    private final List<PeerId> asked = new ArrayList<>();
    private final Tunnels tunnels = new Tunnels((to, message) -> {});
    private final AtomicLong clock = new AtomicLong(System.currentTimeMillis());
    private ConsumerService tenant;
    private boolean takesReservations;

    @TempDir
    private Path folder;

    private long walletMicros = Long.MAX_VALUE;
    private String paymentObstacle = "";

    private final class NoPayment implements Payment {
        @Override
        public String obstacle() {
            return paymentObstacle;
        }

        @Override
        public Optional<String> shortfall(long micros) {
            return Optional.of("too little money").filter(text -> micros > walletMicros);
        }

        @Override
        public void begin(Purchase purchase) {}

        @Override
        public Standing standing(Hash session) {
            return new Standing(Stage.OVER, "", 0);
        }

        @Override
        public void end(Hash session) {}
    }

    @BeforeEach
    void open() throws IOException {
        ImageStore images = new ImageStore(folder.resolve("images"));
        Path file = Files.write(folder.resolve("part"), new byte[1]);
        images.name(
                "small",
                new Image(List.of(images.add(Image.Role.KERNEL, file), images.add(Image.Role.INITRAMFS, file))));
        tenant = new ConsumerService(
                new ConsumerService.Ports(
                        peer(0),
                        new NoPayment(),
                        (peer, question, patience) -> CompletableFuture.completedFuture(
                                answer(peer, Note.read(question)).encode()),
                        () -> List.copyOf(offers.keySet()),
                        peer -> "",
                        tunnels,
                        NoNetwork.ofConsumer(),
                        clock::incrementAndGet),
                images,
                folder);
    }

    @AfterEach
    void close() {
        tenant.close();
        tunnels.close();
    }

    private Note answer(PeerId provider, Note question) {
        if (question.about().equals("reserve")) {
            assertEquals(
                    List.of(provider),
                    offers.keySet().stream().filter(tenant::isReservingWith).toList(),
                    "who may fetch the image");
            asked.add(provider);
        }
        if (question.about().equals("offers")) {
            return offers.get(provider);
        }
        return takesReservations ? Note.about("state").with("state", "reserved") : Note.refusal("no");
    }

    private static PeerId peer(int number) {
        byte[] key = new byte[PeerId.BYTES];
        key[0] = (byte) number;
        return PeerId.of(key);
    }

    private PeerId offers(int number, long microsPerHour, int free) {
        offers.put(
                peer(number),
                Note.about("offer")
                        .with("free", free)
                        .with("cpus", 1)
                        .with("memory", 1L << 30)
                        .with("hours", Long.MAX_VALUE)
                        .with("lock_seconds", Offer.SECONDS_MIN)
                        .with("micros_per_hour", microsPerHour));
        return peer(number);
    }

    private String refusal(Wish wish) {
        return assertThrows(RentException.class, () -> tenant.request(wish, line -> {}))
                .getMessage();
    }

    @Test
    void whoAsksAFortuneIsNotPaidJustBecauseTheOthersAreTaken() {
        offers(1, 3 * Credits.MICROS, 0);
        PeerId greedy = offers(2, 900 * Credits.MICROS, 1);

        assertEquals(
                "all VMs of up to 30 credits an hour are taken; try again later, or allow dearer ones with --price-max",
                refusal(ANY));
        assertEquals(List.of(), asked);

        refusal(ANY.atMost(900 * Credits.MICROS));
        assertEquals(List.of(greedy), asked);

        assertTrue(refusal(ANY.from(greedy)).contains("more than the default limit of 30 credits"));
        assertEquals(List.of(greedy), asked);
    }

    @Test
    void aSoleProviderDoesNotSetItsOwnLimit() {
        PeerId sole = offers(1, 21 * Credits.MICROS, 1);

        assertEquals(
                "every matching VM costs more than the default limit of 20 credits an hour;"
                        + " see \"omerta machine offers\", and allow the price with --price-max",
                refusal(ANY));
        assertEquals(List.of(), asked);

        refusal(ANY.atMost(21 * Credits.MICROS));
        assertEquals(List.of(sole), asked);
    }

    @Test
    void anOfferForNextToNothingMakesNoUsualOneTooDear() {
        offers(1, 1, 0);
        PeerId usual = offers(2, 20 * Credits.MICROS, 1);

        refusal(ANY);

        assertEquals(List.of(usual), asked);
        assertFalse(tenant.isReservingWith(usual));
    }

    @Test
    void theDearestThatMayBePaidIsNotWhatAnybodyAsks() {
        offers(1, Credits.MICROS, 0);
        offers(2, 3 * Credits.MICROS, 1);
        offers(3, 500 * Credits.MICROS, 1);

        assertEquals(3 * Credits.MICROS, Offer.dearest(ANY, tenant.offers(), tenant.ownPrice()));
        assertEquals(
                500 * Credits.MICROS,
                Offer.dearest(ANY.atMost(600 * Credits.MICROS), tenant.offers(), tenant.ownPrice()));
    }

    @Test
    void theCheapestProviderCannotMakeEveryRequestFail() {
        PeerId cheapest = offers(1, Credits.MICROS, 1);
        PeerId dearer = offers(2, 2 * Credits.MICROS, 1);
        takesReservations = true;

        assertTrue(refusal(ANY)
                .endsWith("ask again, and the other providers are tried before "
                        + ShortPeerId.of(cheapest).hex()));
        refusal(ANY);
        assertFalse(refusal(ANY.from(cheapest)).contains("ask again"));
        refusal(ANY);

        assertEquals(List.of(cheapest, dearer, cheapest, dearer), asked);
    }

    @Test
    void aProviderIsAskedLastForAQuarterOfAnHourAlsoAfterARestart() throws IOException {
        PeerId cheapest = offers(1, Credits.MICROS, 1);
        PeerId dearer = offers(2, 2 * Credits.MICROS, 1);
        tenant.providerRecords().add(ProviderRecords.id(cheapest), ProviderRecord.failure(clock.get()));
        tenant.close();
        open();

        clock.addAndGet(MINUTES.toMillis(14));
        refusal(ANY);
        clock.addAndGet(MINUTES.toMillis(1));
        refusal(ANY);

        assertEquals(List.of(dearer, cheapest, cheapest, dearer), asked);
    }

    @Test
    void aProviderIsMeantByTheBeginningOfTheIdThatOffersShow() throws IOException {
        offers(1, 1_000_000, 1);
        PeerId meant = offers(2, 1_000_000, 1);
        String request = "{\"from\": [\"" + ShortPeerId.of(meant).hex().substring(0, 6)
                + "\"], \"image\": \"small\", \"seconds\": 60, \"cpus\": 1, \"memory_bytes\": 268435456}";

        assertEquals(
                List.of(meant),
                new WishReader(tenant)
                        .read(Binding.read(new JsonMapper().readTree(request), Rent.class))
                        .from());
    }

    @Test
    void aProviderThatNamesNoSmallestLockGetsOneForTenMinutes() {
        PeerId old = peer(1);
        offers.put(
                old,
                Note.about("offer")
                        .with("free", 1)
                        .with("cpus", 1)
                        .with("memory", 1L << 30)
                        .with("hours", 24)
                        .with("micros_per_hour", 6 * Credits.MICROS));
        takesReservations = true;
        List<String> lines = new ArrayList<>();

        assertThrows(RentException.class, () -> tenant.request(ANY.lasting(120), lines::add));

        assertEquals(
                List.of("locking 1 credits"),
                lines.stream().filter(line -> line.startsWith("locking")).toList());
        assertEquals(
                List.of(new Fleet.Place(old, 1, 1_001_000, 1_001_000, false)),
                new JobFleet(tenant, folder.resolve("socket"), ANY.lasting(120)).places());
    }

    @Test
    void whatNobodyCouldPayIsNoOffer() {
        offers(1, 0, 1);
        offers(2, -5, 1);
        offers(3, Long.MAX_VALUE, 1);

        assertEquals(List.of(), tenant.offers());
        assertEquals(Long.MAX_VALUE / 3_600 - 1, Credits.price(MoneyTerms.RATE_MAX, 1L << 32), 1);
    }

    @Test
    void aJobIsNotSpreadToWhoAsksAFortuneNorRentsAtAPriceThatHasRisen() {
        PeerId usual = offers(1, Credits.MICROS, 1);
        offers(2, 900 * Credits.MICROS, 1);
        JobFleet fleet = new JobFleet(tenant, folder.resolve("socket"), ANY);

        assertEquals(List.of(new Fleet.Place(usual, 1, 1_001_000, 17_667, false)), fleet.places());

        offers(1, 900 * Credits.MICROS, 1);
        assertThrows(RentException.class, () -> fleet.rent(usual, line -> {}));
        assertEquals(List.of(), asked);
    }

    @Test
    void aProviderThatIsNotAdmittedIsAskedOnlyIfItIsNamed() {
        PeerId stranger = offers(1, Credits.MICROS, 1);
        PeerId member = offers(2, 5 * Credits.MICROS, 1);
        offers.put(member, offers.get(member).with("factor_permille", 2_500));
        tenant.providerRecords()
                .follow(() -> new Preference(ProviderOrder.ADMITTED_FIRST, member::equals, BalancePrice.START));

        refusal(ANY);
        refusal(ANY.from(stranger));
        walletMicros = 2 * Credits.MICROS;
        assertTrue(refusal(ANY).endsWith("too little money"));

        walletMicros = Long.MAX_VALUE;
        Note free = offers.put(member, Note.read(offers.get(member).encode()).with("free", 0));
        assertTrue(refusal(ANY).startsWith("all matching VMs are taken"));
        offers.remove(member);
        assertTrue(refusal(ANY).contains("one needs its provider to be admitted, or named with --from"));
        offers.put(member, free);
        walletMicros = 2 * Credits.MICROS;

        assertEquals(List.of(member, stranger), asked);
        assertEquals(
                "admitted, skipped since this node cannot pay for it",
                RankedOffer.of(tenant.offers(), ANY, tenant).get(1).reason());
        walletMicros = Long.MAX_VALUE;
        assertEquals(
                List.of(
                        "admitted, cheapest; 2.5 x its configured price, by its balance",
                        "not admitted, skipped since it needs its provider to be admitted, or named with --from; fixed price"),
                RankedOffer.of(tenant.offers(), ANY, tenant).stream()
                        .map(offer -> offer.reason() + "; " + offer.pricing())
                        .toList());
    }

    @Test
    void aJobHasNoPlaceAtAProviderThatIsNotAdmittedUnlessItNamesIt() throws IOException {
        PeerId stranger = offers(1, Credits.MICROS, 1);
        PeerId member = offers(2, 5 * Credits.MICROS, 0);
        List.of(stranger, member).forEach(each -> offers.get(each).with("networks", Value.Bool.TRUE));
        tenant.providerRecords()
                .follow(() -> new Preference(ProviderOrder.ADMITTED_FIRST, member::equals, BalancePrice.START));

        assertEquals(List.of(member), providersOfAJob(ANY));
        assertEquals(List.of(stranger), providersOfAJob(ANY.from(stranger)));
    }

    private List<PeerId> providersOfAJob(Wish wish) throws IOException {
        JobOrder order = new JobOrder("abc", 1, "true", "", 1, 1, Long.MAX_VALUE, false, wish.request(), 0);
        return new JobFleets(tenant, folder, Members.UNKNOWN)
                .survey().of(order).places().stream().map(Fleet.Place::provider).toList();
    }

    @Test
    void aNodesOfferToItselfIsNotShownAsAnAdmittedMembersFreeLease() {
        PeerId self = offers(0, 0, 1);
        offers.put(self, offers.get(self).with("lease", new Value.Bool(true)));
        tenant.providerRecords()
                .follow(() -> new Preference(ProviderOrder.ADMITTED_FIRST, self::equals, BalancePrice.START));

        RankedOffer own = RankedOffer.of(tenant.offers(), ANY, tenant).get(0);

        assertEquals("this node, cheapest; own use is free", own.reason() + "; " + own.pricing());
    }

    @Test
    void afterTwoFailuresItsOwnVmAndAProvenProviderComeBeforeCheaperOnes() {
        PeerId self = offers(0, 0, 1);
        offers.put(self, offers.get(self).with("lease", new Value.Bool(true)));
        ProviderRecords records = tenant.providerRecords();
        records.follow(() -> new Preference(ProviderOrder.ADMITTED_FIRST, any -> true, BalancePrice.START));
        for (int i = 1; i < 16; i++) {
            String id = ProviderRecords.id(offers(i, i * Credits.MICROS, 1));
            records.add(
                    id, i < 3 ? ProviderRecord.failure(1) : i == 6 ? ProviderRecord.COMPLETED : ProviderRecord.NONE);
        }

        List<RankedOffer> ranked = RankedOffer.of(tenant.offers(), ANY, tenant);

        assertTrue(ranked.get(0).isOwn());
        assertEquals(6 * Credits.MICROS, ranked.get(1).offer().microsPerHour());
        assertEquals(
                "admitted, known to work, which counts first since others broke off",
                ranked.get(1).reason());
        assertEquals(
                "admitted, in the cheaper half, whose prices are not compared since others broke off",
                ranked.get(2).reason());

        for (int failed = 1; failed < 3; failed++) {
            offers.remove(peer(failed));
            offers(15 + failed, (15 + failed) * Credits.MICROS, 1);
        }
        assertEquals(
                6 * Credits.MICROS,
                RankedOffer.of(tenant.offers(), ANY, tenant).get(1).offer().microsPerHour(),
                "failed providers cannot end the caution by withdrawing their offers");
    }

    @Test
    void oneCheapStrangerDoesNotPutAnInflatedMarketOverTheLimit() {
        PeerId stranger = offers(1, 2, 1);
        PeerId member = offers(2, 25 * Credits.MICROS, 1);
        offers(3, 251 * Credits.MICROS, 1);
        tenant.providerRecords()
                .follow(() -> new Preference(
                        ProviderOrder.ADMITTED_FIRST, peer -> !peer.equals(stranger), new BalancePrice(12.5)));

        refusal(ANY);

        assertEquals(List.of(member), asked);
    }

    @Test
    void offersThatCannotBeTakenChangeNoRankAndAreListedLast() {
        ProviderRecords records = tenant.providerRecords();
        records.follow(() -> new Preference(ProviderOrder.ADMITTED_FIRST, any -> true, BalancePrice.START));
        for (int i = 1; i <= 17; i++) {
            String id = ProviderRecords.id(offers(i, (i == 17 ? 500 : i) * Credits.MICROS, i == 4 ? 0 : 1));
            records.add(
                    id, i < 3 ? ProviderRecord.failure(i) : i == 6 ? ProviderRecord.COMPLETED : ProviderRecord.NONE);
        }

        List<RankedOffer> listed = RankedOffer.of(tenant.offers(), ANY, tenant);
        refusal(ANY);

        assertEquals(peer(3), asked.get(0));
        assertEquals(
                asked,
                listed.stream().limit(15).map(each -> each.offer().provider()).toList());
        assertEquals(
                List.of(
                        "admitted, skipped since all its VMs are taken",
                        "admitted, skipped since it costs 500 credits an hour"),
                listed.stream().skip(15).map(RankedOffer::reason).toList());
    }

    @Test
    void aFailureOfItsOwnVmCountsForFifteenMinutesOnly() {
        PeerId self = offers(0, 0, 1);
        offers.put(self, offers.get(self).with("lease", new Value.Bool(true)));
        offers(1, Credits.MICROS, 1);
        ProviderRecords records = tenant.providerRecords();
        records.follow(() -> new Preference(ProviderOrder.ADMITTED_FIRST, any -> true, BalancePrice.START));
        records.add(ProviderRecords.id(self), ProviderRecord.failure(clock.get()));

        assertTrue(RankedOffer.of(tenant.offers(), ANY, tenant).get(1).isOwn());
        assertEquals(0, records.failedMembers());
        clock.addAndGet(15 * 60_000);
        assertTrue(RankedOffer.of(tenant.offers(), ANY, tenant).get(0).isOwn());
    }

    @Test
    void aNodeThatCannotPayYetAsksForAFreeLeaseThatRanksLower() {
        PeerId member = offers(1, Credits.MICROS, 1);
        tenant.providerRecords()
                .follow(() -> new Preference(ProviderOrder.ADMITTED_FIRST, member::equals, BalancePrice.START));
        paymentObstacle = "this node was restored";
        assertEquals(paymentObstacle, refusal(ANY));

        PeerId friend = offers(2, 0, 1);
        offers.put(friend, offers.get(friend).with("lease", new Value.Bool(true)));
        Wish both = new Wish(List.of(member, friend), "small", ANY.size(), 3_600, Long.MAX_VALUE, List.of(), "");
        refusal(both);
        assertEquals(List.of(friend), asked);

        paymentObstacle = "";
        refusal(both);
        assertEquals(List.of(friend, member, friend), asked);
    }

    @Test
    void whileANodeCannotPayYetPaidOffersAreListedAsSkippedAndNotAsked() {
        offers(1, Credits.MICROS, 1);
        PeerId friend = offers(2, 0, 1);
        offers.put(friend, offers.get(friend).with("lease", new Value.Bool(true)));
        tenant.providerRecords()
                .follow(() -> new Preference(ProviderOrder.ADMITTED_FIRST, any -> true, BalancePrice.START));
        paymentObstacle = "this node was restored";

        List<RankedOffer> listed = RankedOffer.of(tenant.offers(), ANY, tenant);
        List<String> said = refusal(ANY).lines().toList();

        assertEquals(
                List.of("admitted, cheapest", "admitted, skipped since this node cannot pay yet"),
                listed.stream().map(RankedOffer::reason).toList());
        assertEquals(List.of(listed.get(0).offer().provider()), asked);
        assertTrue(said.get(0).startsWith(ProviderRecords.id(friend) + ": "), said.get(0));
        assertEquals(List.of(paymentObstacle), said.subList(1, said.size()));
    }

    private PeerId offers(int number, long microsPerHour, String accelerator) {
        PeerId provider = offers(number, microsPerHour, 1);
        offers.put(provider, offers.get(provider).with("accelerator", accelerator));
        return provider;
    }

    @Test
    void emulatedAndUntriedOffersComeLastAndCanBeExcluded() {
        PeerId emulated = offers(1, Credits.MICROS, "none");
        PeerId untried = offers(2, 2 * Credits.MICROS, "");
        PeerId accelerated = offers(3, 3 * Credits.MICROS, "kvm");
        refusal(ANY);
        assertEquals(List.of(accelerated, emulated, untried), asked);

        Wish fast = new WishReader(tenant)
                .read(new Wish(
                                List.of(),
                                "small",
                                ANY.size(),
                                600,
                                Long.MAX_VALUE,
                                List.of(),
                                "",
                                false,
                                new Wish.Start(false, "", "", true))
                        .request());
        asked.clear();
        refusal(fast);
        assertEquals(List.of(accelerated), asked);
        offers.remove(accelerated);
        assertTrue(refusal(fast).contains("one emulates its VMs, one has not proved an accelerator yet"));
    }

    @Test
    void theLongestTimeOfAnOfferCanBeHadAndNoSecondMore() {
        PeerId provider = offers(1, Credits.MICROS, 1);
        Supplier<Note> twelveHours =
                () -> Note.read(offers.get(provider).encode()).with("hours", 12);
        Map<Note, Long> expected = Map.of(
                twelveHours.get(), 12 * 3_600L,
                twelveHours.get().with("renews", Value.Bool.TRUE).with("seconds_left", 83 * 60), 83 * 60L,
                twelveHours.get().with("renews", Value.Bool.TRUE).with("seconds_left", 14 * 3_600), 14 * 3_600L);

        expected.forEach((note, seconds) -> {
            Offer offer = Offer.of(provider, note, 0, true);
            assertEquals(seconds, offer.secondsMax());
            assertTrue(offer.suits(new Wish(List.of(), "small", ANY.size(), seconds, Long.MAX_VALUE, List.of(), "")));
            assertFalse(
                    offer.suits(new Wish(List.of(), "small", ANY.size(), seconds + 1, Long.MAX_VALUE, List.of(), "")));
        });
    }
}
