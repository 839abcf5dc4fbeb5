package io.omerta.protocol.risk;

import static io.omerta.protocol.risk.Club.DAY;
import static io.omerta.protocol.risk.Club.NOW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.job.ProviderOrder;
import io.omerta.protocol.job.ProviderRecord;
import io.omerta.protocol.job.Ranking;
import io.omerta.protocol.job.VmOffer;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Provider i asks 100 + i. */
class RiskBudgetTest {
    private static final int LARGE = Ranking.LARGE_MARKET_OFFERS_MIN;

    private final Club club = new Club();
    private final RiskBudget budget = new RiskBudget(RuleSet.STANDARD);
    private final Random random = new Random(1);
    private final int[] complaints = new int[LARGE];
    private IntUnaryOperator micros = provider -> 100 + provider;

    private List<Integer> order(int providers) {
        List<VmOffer> offers = IntStream.range(0, providers)
                .mapToObj(i -> new VmOffer(
                        "" + i,
                        "",
                        1,
                        micros.applyAsInt(i),
                        0,
                        false,
                        ProviderRecord.NONE,
                        true,
                        budget.risk(club.id(i), complaints[i], NOW)))
                .toList();
        Ranking<VmOffer> ranking = ProviderOrder.BY_RISK.rank(offers, VmOffer.VIEW, 1_000 * NOW, 0);
        List<VmOffer> all = ranking.all(random::nextInt);
        assertEquals(0, ranking.compare(all.get(0), offers.get(ranking.first(random::nextInt))));
        return all.stream().map(offer -> Integer.valueOf(offer.provider())).toList();
    }

    @Test
    void everyProviderThatFailedComesLastHoweverManyTheyAre() {
        IntStream.range(0, LARGE - 1).forEach(provider -> budget.failed(club.id(provider), NOW - DAY));

        assertEquals(LARGE - 1, order(LARGE).get(0));
    }

    @Test
    void twoFailuresSpendTheBudgetAndTwentyCompletedSessionsBuyAnotherRisk() {
        budget.failed(club.id(0), NOW);
        assertEquals(1, order(LARGE).get(0));
        budget.failed(club.id(1), NOW);
        Set<Integer> tried = new TreeSet<>();
        IntStream.range(0, 300).forEach(draw -> tried.add(order(LARGE).get(0)));
        assertEquals(LARGE - 2, tried.size());

        for (int i = 0; i < 20; i++) {
            assertTrue(budget.isSpent());
            budget.completed(club.id(20), NOW);
            assertEquals(i < 19 ? 20 : 2, order(LARGE).get(0));
        }
    }

    @Test
    void theFailureOfAProvenProviderVoidsOlderProofs() {
        budget.failed(club.id(0), NOW);
        budget.completed(club.id(5), NOW);
        budget.completed(club.id(6), NOW);
        budget.failed(club.id(1), NOW);
        assertEquals(List.of(5, 6), order(LARGE).subList(0, 2));

        budget.failed(club.id(5), NOW);
        budget.completed(club.id(7), NOW);

        assertEquals(7, order(LARGE).get(0));
        assertEquals(Risk.Caution.UNPROVEN, budget.risk(club.id(6), 0, NOW).caution());
    }

    @Test
    void theVmsOfOneOutageCountOnceAndFourSessionsMakeUpForIt() {
        assertTrue(budget.failed(club.id(0), NOW));
        assertFalse(budget.failed(club.id(0), NOW + 60));
        assertFalse(budget.isSpent());

        for (int i = 1; i <= 4; i++) {
            assertEquals(i == 4, budget.completed(club.id(0), NOW + DAY));
        }
        assertEquals(Risk.NONE, budget.risk(club.id(0), 0, NOW + DAY));
    }

    @Test
    void failuresExpireAfterAYearAndLaterIfTheyRecur() {
        PeerId provider = club.id(0);
        budget.failed(provider, NOW - DAY);
        budget.failed(provider, NOW);
        assertFalse(budget.hasFailed(provider, NOW + 365 * DAY));

        budget.failed(provider, NOW + 400 * DAY);

        assertTrue(budget.risk(provider, 0, NOW + 1_100 * DAY).isRepeated());
        assertFalse(budget.hasFailed(provider, NOW + 1_200 * DAY));
    }

    @Test
    void inALargeMarketItTakesThreeComplaintsAndMoreMoveAProviderFurther() {
        complaints[0] = 6_000;
        complaints[1] = 3_000;
        complaints[2] = 2_999;

        assertEquals(2, order(LARGE).get(0));
        assertEquals(List.of(1, 0), order(LARGE).subList(LARGE - 2, LARGE));
    }

    @Test
    void inASmallMarketALowPriceMakesUpForAComplaintOrAnAccidentButNotForTwoInARow() {
        complaints[0] = 1_000;
        assertEquals(List.of(1, 2, 0), order(3));
        micros = provider -> 0;
        assertEquals(0, order(3).get(2));

        micros = provider -> provider == 0 ? 10 : 100 + provider;
        budget.failed(club.id(0), NOW - DAY);
        assertEquals(List.of(0, 1, 2), order(3));
        budget.failed(club.id(0), NOW);
        assertEquals(List.of(1, 2, 0), order(3));
    }

    @Test
    void theFirstOfferIsTheBestOfAllForAnyPricesAndRisks() {
        for (int round = 0; round < 2_000; round++) {
            boolean isSpent = random.nextBoolean();
            List<VmOffer> offers = IntStream.range(0, 1 + random.nextInt(2 * LARGE))
                    .mapToObj(i -> new VmOffer(
                            "" + i,
                            "",
                            1,
                            random.nextInt(30),
                            0,
                            random.nextInt(8) == 0,
                            ProviderRecord.NONE,
                            random.nextInt(8) > 0,
                            new Risk(
                                    1_000 * random.nextInt(2),
                                    random.nextBoolean(),
                                    1_000 * random.nextInt(5),
                                    !isSpent
                                            ? Risk.Caution.NONE
                                            : random.nextInt(9) == 0 ? Risk.Caution.PROVEN : Risk.Caution.UNPROVEN)))
                    .toList();
            Ranking<VmOffer> ranking = ProviderOrder.BY_RISK.rank(offers, VmOffer.VIEW, 1_000 * NOW, 0);

            assertEquals(
                    0,
                    ranking.compare(
                            ranking.all(random::nextInt).getFirst(), offers.get(ranking.first(random::nextInt))),
                    offers::toString);
        }
    }

    @Test
    void aSurchargeNeverOverflows() {
        assertEquals(
                Long.MAX_VALUE, new Risk(4_000, false, 8_192_000, Risk.Caution.NONE).surchargedMicros(Long.MAX_VALUE));
        assertEquals(Long.MAX_VALUE, Risk.NONE.surchargedMicros(Long.MAX_VALUE));
    }

    @Test
    void freeIdentitiesCannotFillTheMemory() {
        byte[] key = new byte[32];
        for (int i = 0; i < RiskBudget.PROVIDERS_MAX + 10; i++) {
            random.nextBytes(key);
            budget.failed(PeerId.of(key), NOW);
        }
        assertEquals(RiskBudget.PROVIDERS_MAX, budget.providers().size());
    }
}
