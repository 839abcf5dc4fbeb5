package io.omerta.protocol.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProviderOrderTest {
    private static final long NOW = 86_400_000;

    private final SplittableRandom random = new SplittableRandom(1);

    private static VmOffer offer(String name, long micros, boolean isAdmitted, long failedAtMillis) {
        return new VmOffer(
                name,
                name,
                9,
                micros,
                false,
                failedAtMillis == 0 ? ProviderRecord.NONE : ProviderRecord.failure(failedAtMillis),
                isAdmitted);
    }

    private static Ranking<VmOffer> rank(ProviderOrder order, List<VmOffer> offers) {
        long failed = offers.stream()
                .filter(offer -> offer.isAdmitted() && offer.record().failedAtMillis() > 0)
                .count();
        return order.rank(offers, VmOffer.VIEW, NOW, failed);
    }

    private String ranked(ProviderOrder order, VmOffer... offers) {
        return rank(order, List.of(offers)).all(random::nextInt).stream()
                .map(VmOffer::name)
                .collect(Collectors.joining());
    }

    @Test
    void admissionAndOldFailuresCountOnlyInTheOrderForGrants() {
        VmOffer[] offers = {offer("s", 1, false, 0), offer("b", 2, true, 5), offer("m", 3, true, 0)};

        assertEquals("mbs", ranked(ProviderOrder.ADMITTED_FIRST, offers));
        assertEquals("sbm", ranked(ProviderOrder.CHEAPEST, offers));
    }

    @Test
    void everyOrderAsksADearerAcceleratedOfferBeforeAnEmulatedOneThatIsNotFree() {
        VmOffer accelerated = new VmOffer("a", "a", 9, 5, true, ProviderRecord.NONE, true);

        for (ProviderOrder order : ProviderOrder.values()) {
            assertEquals(
                    "aef", ranked(order, offer("f", 2, true, 0), offer("e", 1, true, 0), accelerated), order.name());
            assertEquals("za", ranked(order, accelerated, offer("z", 0, true, 0)), order.name());
        }
    }

    @Test
    void onlyTheLatestQuarterOfFailuresCountsAndStrangersCannotFillIt() {
        VmOffer[] offers = IntStream.range(0, 10)
                .mapToObj(i -> offer("" + i, i, i < 8, i < 3 || i > 7 ? i + 1 : 0))
                .toArray(VmOffer[]::new);

        assertEquals("0345671289", ranked(ProviderOrder.ADMITTED_FIRST, offers));
    }

    private static VmOffer proven(String name, long micros) {
        return new VmOffer(name, name, 9, micros, false, ProviderRecord.COMPLETED, true);
    }

    /** The prices that can win among offers at 1, 2, 3 and so on, of which the cheapest have failed and one is proven. */
    private List<Integer> winners(int count, int failed, boolean failedAreAdmitted, int provenMicros) {
        List<VmOffer> offers = IntStream.rangeClosed(1, count)
                .mapToObj(i -> i == provenMicros
                        ? proven("" + i, i)
                        : offer("" + i, i, i > failed || failedAreAdmitted, i > failed ? 0 : i))
                .toList();
        Ranking<VmOffer> ranking = rank(ProviderOrder.ADMITTED_FIRST, offers);
        return IntStream.range(0, 300)
                .mapToObj(i -> 1 + ranking.first(random::nextInt))
                .distinct()
                .sorted()
                .toList();
    }

    @Test
    void afterTwoFailuresAProvenProviderOfTheCheaperHalfBeatsTheCheapest() {
        assertEquals(List.of(9), winners(16, 2, true, 9));
    }

    @Test
    void withoutSuchAProviderAnyOfTheCheaperHalfCanWin() {
        assertEquals(List.of(3, 4, 5, 6, 7, 8, 9), winners(16, 2, true, 10));
    }

    @Test
    void oneFailureFewOffersOrFailingStrangersLeaveTheCheapestFirst() {
        assertEquals(List.of(2), winners(16, 1, true, 5));
        assertEquals(List.of(3), winners(15, 2, true, 5));
        assertEquals(List.of(3), winners(20, 2, false, 5));
    }

    @Test
    void failingProvidersBeyondTheQuarterDoNotWinByTheirPrice() {
        assertEquals(List.of(9), winners(16, 7, true, 9));
    }

    @Test
    void neitherHidingFailedOffersNorClaimingAccelerationEvadesCaution() {
        List<VmOffer> offers = IntStream.rangeClosed(1, 16)
                .mapToObj(i -> new VmOffer("" + i, "" + i, 9, i, i == 1, ProviderRecord.NONE))
                .toList();

        assertEquals(
                0,
                ProviderOrder.ADMITTED_FIRST.rank(offers, VmOffer.VIEW, NOW, 2).compare(offers.get(0), offers.get(7)));
    }

    @Test
    void askingAgainReachesAStrangerIfTheOnlyAdmittedProviderHasJustFailed() {
        assertEquals("sm", ranked(ProviderOrder.ADMITTED_FIRST, offer("m", 1, true, NOW - 1), offer("s", 2, false, 0)));
    }

    @Test
    void theSinglePassFindsTheHeadOfTheSortedOrder() {
        for (int run = 0; run < 2_000; run++) {
            List<VmOffer> offers = IntStream.rangeClosed(0, random.nextInt(60))
                    .mapToObj(i -> random.nextInt(12) == 0
                            ? proven("" + i, random.nextInt(6))
                            : offer(
                                    "" + i,
                                    random.nextInt(6),
                                    random.nextBoolean(),
                                    random.nextBoolean() ? 0 : NOW - random.nextInt(9_000_000)))
                    .toList();
            Ranking<VmOffer> ranking = rank(ProviderOrder.values()[run % 2], offers);

            assertEquals(
                    0,
                    ranking.compare(ranking.all(random::nextInt).get(0), offers.get(ranking.first(random::nextInt))));
        }
    }

    /** The margin is five standard deviations. */
    @Test
    void tiesAreSpreadEvenly() {
        Ranking<VmOffer> ranking =
                ProviderOrder.ADMITTED_FIRST.rank(Collections.nCopies(3, offer("m", 1, true, 0)), VmOffer.VIEW, NOW, 0);
        int[] wins = new int[3];
        IntStream.range(0, 3_000).forEach(i -> wins[ranking.first(random::nextInt)]++);

        IntStream.of(wins).forEach(count -> assertEquals(1_000, count, 130));
    }

    @Test
    void aJobFillsAdmittedProvidersFirstAndAcceptsRisesWithinItsSum() {
        Scheduler job = new Scheduler(new JobSettings(2, 2, 3, 100, 3_600, 0, 1, 500, List.of()), List.of());
        job.on(NOW, new JobEvent.Opened(List.of()));
        job.on(NOW, new JobEvent.Tick(0));

        List<JobAction> actions = job.on(
                NOW,
                new JobEvent.Offers(
                        List.of(offer("s", 1, false, 0), offer("m", 30, true, 0)), ProviderOrder.ADMITTED_FIRST, 0));
        assertEquals(2, Collections.frequency(actions, new JobAction.Rent("m", 30)));

        job.on(NOW, new JobEvent.Rented("one", "m"));
        job.on(NOW, new JobEvent.Rented("two", "m"));
        assertTrue(job.on(NOW, new JobEvent.PriceRose("one", 55, 25)).contains(new JobAction.AcceptPrice("one", 55)));
        assertFalse(job.on(NOW, new JobEvent.PriceRose("two", 55, 25)).contains(new JobAction.AcceptPrice("two", 55)));
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 7"})
    void aJobCountsFailedMembersThatMakeNoOffer(long failedMembers, int chosen) {
        Scheduler job = new Scheduler(new JobSettings(1, 1, 3, 100, 3_600, 0, 1, 500, List.of()), List.of());
        job.on(NOW, new JobEvent.Opened(List.of()));
        job.on(NOW, new JobEvent.Tick(0));
        List<VmOffer> offers = IntStream.rangeClosed(1, 16)
                .mapToObj(i -> i == 7 ? proven("7", 7) : offer("" + i, i, true, 0))
                .toList();

        List<JobAction> actions = job.on(NOW, new JobEvent.Offers(offers, ProviderOrder.ADMITTED_FIRST, failedMembers));

        assertEquals(
                List.of(new JobAction.Rent("" + chosen, chosen)),
                actions.stream().filter(JobAction.Rent.class::isInstance).toList());
    }
}
