package io.omerta.sim.network.observe;

import static io.omerta.sim.network.TestNetworks.FAR_NANOS;
import static io.omerta.sim.network.TestNetworks.NEAR_NANOS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.TestNetwork;
import io.omerta.sim.network.TestNetworks;
import io.omerta.sim.network.region.NodePopulation;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the statistics of delays know. */
final class DelayStatisticsTest {
    private static final NodePopulation TWO = TestNetworks.population(TestNetworks.CONSTANT, "fast", "far:fast");

    private static DelayStatistics of(long... delays) {
        DelayStatistics statistics = new DelayStatistics(TWO);
        for (long delay : delays) {
            statistics.onDelivered(0, 0, 0, 1, 100, delay);
        }
        return statistics;
    }

    @Test
    void delaysOfANetworkAreKeptApartByOrderedPairOfRegions() {
        TestNetwork network = TestNetwork.plain(TWO);
        DelayStatistics statistics = new DelayStatistics(TWO);
        network.network().addObserver(statistics);
        network.send(0, 1, 0, 1);
        network.send(0, 1, 0, 2);
        network.send(1, 0, 0, 3);
        network.send(0, 0, 0, 4);
        network.run();
        assertEquals(List.of("near", "far"), statistics.regionKeys());
        assertEquals(2, statistics.between(0, 1).count());
        assertEquals(1, statistics.between(1, 0).count());
        assertEquals(1, statistics.between(0, 0).count());
        assertEquals(0, statistics.between(1, 1).count());
        assertEquals(FAR_NANOS, statistics.between(0, 1).meanNanos());
        assertEquals(NEAR_NANOS, statistics.between(0, 0).meanNanos());
        assertEquals(4, statistics.all().count());
        assertEquals((3 * FAR_NANOS + NEAR_NANOS) / 4.0, statistics.all().meanNanos());
    }

    @Test
    void quantilesAreWithinOnePercent() {
        DelayStatistics statistics = of();
        for (long i = 1; i <= 1000; i++) {
            statistics.onDelivered(0, 0, 0, 1, 100, i * i * 1000);
        }
        for (double p : new double[] {0.001, 0.01, 0.1, 0.5, 0.9, 0.99, 1}) {
            double exact = StrictMath.pow(Math.round(p * 1000), 2) * 1000;
            assertEquals(exact, statistics.all().quantileNanos(p), 0.01 * exact);
        }
    }

    @Test
    void theMeanIsExactHoweverLongTheDelays() {
        long longest = EventKernel.MAX_TIME_NANOS;
        assertEquals(
                (double) longest, of(longest, longest, longest, longest).all().meanNanos());
        assertEquals(2.5, of(1, 2, 3, 4).all().meanNanos());
    }

    @Test
    void anEmptyDistributionHasNoMean() {
        assertTrue(Double.isNaN(of().all().meanNanos()));
        assertEquals(0, of().all().quantileNanos(0.5));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 63, 64, 65, 500})
    void fewOrManyDelaysPoolToWhatOneHistogramHasOfThem(int count) {
        Histogram expected = new Histogram(2);
        DelayDistribution pooled = new DelayDistribution();
        SplittableRandom random = new SplittableRandom(count);
        for (int replication = 1; replication <= 3; replication++) {
            long[] delays = random.longs(count, 0, 1L << 12 * replication).toArray();
            Arrays.stream(delays).forEach(expected::recordValue);

            pooled.add(Objects.requireNonNull(of(delays).packed()[1]).unpacked());

            assertEquals(expected.getTotalCount(), pooled.count());
        }
        for (int percent = 0; percent <= 100; percent += 25) {
            assertEquals(expected.getValueAtPercentile(percent), pooled.quantileNanos(percent / 100.0));
        }
    }

    @Test
    void packedDelaysAreTheSameDelays() {
        DelayStatistics plain = of(5, 1_000, 250_000_000, 3_600_000_000_000L);
        DelayDistribution packed = Objects.requireNonNull(plain.packed()[1]).unpacked();
        assertEquals(4, packed.count());
        assertEquals(plain.all().meanNanos(), packed.meanNanos());
        for (double p : new double[] {0, 0.25, 0.5, 0.75, 1}) {
            assertEquals(plain.between(0, 1).quantileNanos(p), packed.quantileNanos(p));
        }
        DelayDistribution pooled = plain.all();
        pooled.add(packed);
        assertEquals(8, pooled.count());
        assertEquals(packed.quantileNanos(1), pooled.quantileNanos(1));
    }

    @Test
    void aFractionOutsideOfZeroToOneHasNoQuantile() {
        assertThrows(IllegalArgumentException.class, () -> of(1).all().quantileNanos(1.1));
        assertThrows(IllegalArgumentException.class, () -> of(1).all().quantileNanos(Double.NaN));
    }
}
