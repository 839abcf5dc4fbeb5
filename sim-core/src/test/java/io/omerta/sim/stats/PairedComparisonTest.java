package io.omerta.sim.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PairedComparisonTest {
    @Test
    void testsAnExampleWorkedByHand() {
        // Differences 1, 2, 3, 4: mean 2.5, standard error sqrt(5/3)/2, t = 3.873 with 3 degrees of freedom.
        PairedComparison comparison =
                PairedComparison.of(new double[] {11, 22, 33, 44}, new double[] {10, 20, 30, 40}, 0.95);

        assertEquals(2.5, comparison.difference().value(), 1e-12);
        assertEquals(0.4457, comparison.difference().low(), 1e-3);
        assertEquals(0.03047, comparison.pValue(), 1e-4);
    }

    @Test
    void sharedLuckShowsInTheVarianceRatio() {
        PairedComparison comparison =
                PairedComparison.of(new double[] {11, 22, 33, 44}, new double[] {10, 20, 30, 40}, 0.95);

        // 5/3 over 500/3 and 605/3.
        assertEquals(5.0 / 1105, comparison.varianceRatio(), 1e-12);
    }

    @Test
    void equalTreatmentsDoNotDiffer() {
        double[] values = {3, 1, 4, 1, 5};

        PairedComparison comparison = PairedComparison.of(values, values, 0.95);

        assertEquals(0, comparison.difference().value());
        assertEquals(1, comparison.pValue());
    }

    @Test
    void threeEqualDifferencesAreAsLikelyAsThreeEqualSigns() {
        assertEquals(
                0.25,
                PairedComparison.of(new double[] {3, 4, 5}, new double[] {1, 2, 3}, 0.95)
                        .pValue());
        assertEquals(
                0.25,
                PairedComparison.of(new double[] {0.3, 0.4, 0.8}, new double[] {0.1, 0.2, 0.6}, 0.95)
                        .pValue());
    }

    /** All ways in which two coins fall n times; a t test alone calls an eighth of them certain for n = 2. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void aFewTossesOfEqualCoinsShowNoDifference(int pairs) {
        int ways = 1 << (2 * pairs);
        int different = 0;
        for (int way = 0; way < ways; way++) {
            double[] treatment = new double[pairs];
            double[] baseline = new double[pairs];
            for (int i = 0; i < pairs; i++) {
                treatment[i] = (way >> i) & 1;
                baseline[i] = (way >> (pairs + i)) & 1;
            }
            different += PairedComparison.of(treatment, baseline, 0.95).pValue() < 0.005 ? 1 : 0;
        }

        assertEquals(0, different);
    }

    @Test
    void onePairTellsNothing() {
        PairedComparison comparison = PairedComparison.of(new double[] {3, Double.NaN}, new double[] {1, 2}, 0.95);

        assertEquals(1, comparison.difference().count());
        assertTrue(Double.isNaN(comparison.pValue()));
    }
}
