package io.omerta.sim.network.payment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.kernel.QueueKind;
import io.omerta.sim.network.region.NetworkPreset;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.network.region.Presets;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.stats.Observation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class PaymentsWorkloadTest {
    private static final long CREDIT = 1_000_000;
    private static final int PEERS = 5;

    private static final AttackSpec NOBODY = new AttackSpec(List.of(), List.of(), 0, 1);

    /** Peers of whom two doze, with somebody who delays news for as long as is possible. */
    private static PaymentsSpec attacked() {
        return new PaymentsSpec(
                7,
                new PaymentsSpec.Peers(0, 100 * CREDIT, 4, 100 * CREDIT, 0, true, new PaymentsSpec.Naps(24, 0, 0.4)),
                new PaymentsSpec.News(29 * 60, true, 0, 0),
                new PaymentsSpec.Purchases(0, 1, 0),
                new AttackSpec(
                        List.of(
                                new AttackSpec.Account("rich", 100 * CREDIT, 0, 1),
                                new AttackSpec.Account("liar", 0, 49 * CREDIT, 1)),
                        List.of(),
                        7,
                        1),
                10_000,
                Set.of());
    }

    private static Map<String, Double> run(PaymentsSpec spec, long seed) {
        return run(spec, PEERS, seed);
    }

    private static Map<String, Double> run(PaymentsSpec spec, int peers, long seed) {
        RandomStreams streams = new RandomStreams(seed);
        EventKernel kernel = new PrimitiveKernel(QueueKind.HEAP);
        NodePopulation nodes = NodePopulation.of(Presets.twoRegions(NetworkPreset.Assignment.QUOTA), peers, streams);
        PaymentsWorkload workload = new PaymentsWorkload(spec, kernel, nodes, streams, AttackSearch.NONE);
        workload.start();
        kernel.runUntil(EventKernel.MAX_TIME_NANOS);
        Map<String, Double> seen = new LinkedHashMap<>();
        for (Observation observation : workload.observations()) {
            seen.put(observation.name(), observation.value());
        }
        workload.checks().forEach(check -> seen.put(check.id(), check.held() ? 0.0 : 1.0));
        return seen;
    }

    private static boolean isHarmed(Map<String, Double> seen) {
        return seen.get("payments.unpaid") > 0 || seen.get("payments.overspent") > 0 || seen.get("one-word") > 0;
    }

    @Test
    void whoWaitsUntilItCanRelyOnMoneyIsPaidByEverybody() {
        int sold = 0;
        for (int seed = 0; seed < 300; seed++) {
            Map<String, Double> seen = run(attacked(), seed);
            assertTrue(!isHarmed(seen), "seed " + seed + ": " + seen);
            sold += seen.get("payments.sold") > 0 ? 1 : 0;
        }
        assertTrue(sold > 10, "only " + sold + " attacks came to a sale");
    }

    /** 5 peers, 100 days, 6 a day: Poisson of mean 3000 and standard deviation 55; each purchase loses a credit. */
    @Test
    void peersThatSleepBuyAsMuchADayAsOthers() {
        PaymentsSpec sleepy = new PaymentsSpec(
                100,
                new PaymentsSpec.Peers(0, 60 * CREDIT, 4, 0, 10_000 * CREDIT, false, new PaymentsSpec.Naps(8, 0, 0)),
                new PaymentsSpec.News(30, false, 0, 0),
                new PaymentsSpec.Purchases(6, 1, 1),
                NOBODY,
                10_000,
                Set.of());

        assertEquals(3000, run(sleepy, 1).get("payments.taken"), 5 * 55);
    }

    @Test
    void aRateTooLowForTheTimeBetweenPurchasesToBeCountedMeansNone() {
        PaymentsSpec thrifty = new PaymentsSpec(
                2,
                new PaymentsSpec.Peers(0, 60 * CREDIT, 4, 0, 10_000 * CREDIT, false, new PaymentsSpec.Naps(8, 0, 0)),
                new PaymentsSpec.News(30, false, 0, 0),
                new PaymentsSpec.Purchases(1e-300, 1, 1),
                NOBODY,
                10_000,
                Set.of());

        assertEquals(0, run(thrifty, 1).get("payments.taken"));
    }

    /** A third of them sleep from before such a lock until all is settled, and know nothing of it in the second in which they wake. */
    @Test
    void sleepersAcceptWhatWasEarnedByShortPurchases() {
        PaymentsSpec sleepy = new PaymentsSpec(
                5,
                new PaymentsSpec.Peers(
                        1000 * CREDIT, 2 * CREDIT, 20, 20 * CREDIT, 0, false, new PaymentsSpec.Naps(8, 0, 0)),
                new PaymentsSpec.News(30, false, 0, 0),
                new PaymentsSpec.Purchases(0.5, 2, 0),
                NOBODY,
                10_000,
                Set.of());

        Map<String, Double> seen = run(sleepy, 30, 1);

        assertTrue(seen.get("payments.sold") > 30, seen.toString());
        assertTrue(seen.get("payments.accepted") > 90, seen.toString());
    }

    @Test
    void honestPeersBuyFromEachOtherAndArePaidInFull() {
        PaymentsSpec honest = new PaymentsSpec(
                3,
                new PaymentsSpec.Peers(
                        100 * CREDIT, 2 * CREDIT, 4, 20 * CREDIT, 0, false, new PaymentsSpec.Naps(24, 0, 0)),
                new PaymentsSpec.News(30, false, 0, 0),
                new PaymentsSpec.Purchases(2, 2, 0),
                NOBODY,
                10_000,
                Set.of());

        Map<String, Double> seen = run(honest, 1);

        assertTrue(seen.get("payments.sold") > 10, seen.toString());
        assertEquals(0, seen.get("payments.refused"), seen.toString());
        assertEquals(0, seen.get("payments.unpaid"), seen.toString());
        assertEquals(0, seen.get("payments.wait"), seen.toString());
    }
}
