package io.omerta.sim.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.testing.SeededTest;
import java.util.Arrays;
import java.util.function.DoubleSupplier;
import org.junit.jupiter.api.Test;

class SequentialStoppingTest {
    private static final SequentialStopping RULE = new SequentialStopping(10, 1000, 0.05);

    @Test
    void startsWithTheSafeStart() {
        assertEquals(10, RULE.wanted(new double[0], 0.95));
    }

    @Test
    void equalValuesAreEnoughOnceAnyOtherIsRarerThanTheDemand() {
        // 1 - 0.05^(1/n) is below 0.05 / 1.05 from n = 62 on, and the rule looks back at five sizes.
        assertEquals(66, stop(RULE, () -> 7).length);
    }

    @Test
    void whatNeverHappensIsLookedForToTheEnd() {
        assertEquals(1000, stop(RULE, () -> 0).length);
    }

    @SeededTest
    void somethingRareIsMeasuredThoughTheFirstReplicationsMissIt(long seed) {
        var stream = new RandomStreams(seed).stream("values");
        double[] values = stop(new SequentialStopping(10, 100_000, 0.2), () -> stream.nextBernoulli(0.01) ? 1 : 0);
        var share = ReplicationSummary.estimate(values, 0.95);
        assertEquals(0.01, share.value(), 0.005);
        assertTrue(share.high() - share.value() <= 0.2 * share.value());
    }

    private static double[] stop(SequentialStopping rule, DoubleSupplier next) {
        double[] values = new double[0];
        while (rule.wanted(values, 0.95) > values.length) {
            int before = values.length;
            values = Arrays.copyOf(values, rule.wanted(values, 0.95));
            for (int i = before; i < values.length; i++) {
                values[i] = next.getAsDouble();
            }
        }
        return values;
    }

    @Test
    void aMeanOfNothingIsNeverPreciseEnough() {
        double[] nothing = new double[10];
        Arrays.fill(nothing, Double.NaN);

        assertEquals(20, RULE.wanted(nothing, 0.95));
    }

    @Test
    void neverAsksForMoreThanTheMost() {
        double[] rough = new double[600];
        for (int i = 0; i < rough.length; i++) {
            rough[i] = i % 2 == 0 ? 100 : -99;
        }
        assertEquals(1000, RULE.wanted(rough, 0.95));
    }

    @Test
    void oneSampleSizeThatIsPreciseEnoughDoesNotStop() {
        // Half widths over means: 0.234 with six values, 0.128 with ten; 0.2 is demanded.
        SequentialStopping rule = new SequentialStopping(10, 100, 0.25);
        double[] values = {1, 1.6, 1, 1, 1, 1, 1, 1, 1, 1};

        assertFalse(rule.isPrecise(values, 0.95));
        assertTrue(rule.isPrecise(new double[] {1, 1.6, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1}, 0.95));
    }

    @SeededTest
    void theDemandIsMetAtTheReplicationWhereItStops(long seed) {
        var stream = new RandomStreams(seed).stream("values");
        double[] values = stop(RULE, () -> 1 + stream.nextExponential());
        assertTrue(values.length < 1000, () -> "no precision reached");
        var mean = MeanInterval.studentT(values, 0.95);
        assertTrue(mean.high() - mean.value() <= 0.05 * mean.value());
    }

    @Test
    void refusesAnUnsafeStart() {
        assertThrows(IllegalArgumentException.class, () -> new SequentialStopping(5, 100, 0.05));
    }

    @Test
    void replicationsThatObservedNothingAreNoPartOfTheSafeStart() {
        double[] two = new double[10];
        Arrays.fill(two, 2, 10, Double.NaN);

        assertTrue(RULE.wanted(two, 0.95) > 10);
    }
}
