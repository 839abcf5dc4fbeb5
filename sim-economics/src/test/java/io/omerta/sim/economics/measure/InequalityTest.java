package io.omerta.sim.economics.measure;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.testing.SeededTest;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class InequalityTest {
    @SeededTest(seeds = 20)
    void theGiniCoefficientIsHalfTheMeanDifferenceOverTheMean(RandomStreams streams) {
        RandomStream random = streams.stream("test");
        double[] values = new double[1 + random.nextInt(40)];
        double sum = 0;
        for (int i = 0; i < values.length; i++) {
            values[i] = random.nextBernoulli(0.2) ? 0 : random.nextExponential();
            sum += values[i];
        }
        values[0]++;
        sum++;
        double differences = 0;
        for (double one : values) {
            for (double other : values) {
                differences += Math.abs(one - other);
            }
        }
        assertEquals(differences / (2 * values.length * sum), Inequality.gini(values), 1e-12);
    }

    @Test
    void equalsHaveNoInequality() {
        double[] equals = {2, 2, 2};
        assertEquals(0, Inequality.gini(equals), 1e-12);
        assertEquals(0, Inequality.theil(equals), 1e-12);
    }

    @Test
    void oneWhoHasEverythingGivesTheLargestValues() {
        double[] one = {0, 0, 0, 5};
        assertEquals(0.75, Inequality.gini(one), 1e-12);
        assertEquals(Math.log(4), Inequality.theil(one), 1e-12);
    }

    @Test
    void nothingHasNoInequalityToSpeakOf() {
        assertEquals(Double.NaN, Inequality.gini(new double[] {0, 0}));
        assertEquals(Double.NaN, Inequality.theil(new double[0]));
    }

    @Test
    void theLorenzCurveIsStraightWhereAllHaveTheSame() {
        assertArrayEquals(
                new double[] {0, 0.3, 1},
                Inequality.lorenz(new double[] {2, 2, 2, 2}, new double[] {0, 0.3, 1}),
                1e-12);
    }

    @Test
    void theLorenzCurveTellsWhatThePoorestHave() {
        assertArrayEquals(
                new double[] {0.1, 0.3, 0.45},
                Inequality.lorenz(new double[] {4, 1, 3, 2}, new double[] {0.25, 0.5, 0.625}),
                1e-12);
    }

    @Test
    void whereThereIsNothingThereIsNoLorenzCurve() {
        assertTrue(Double.isNaN(Inequality.lorenz(new double[] {0, 0}, new double[] {0.5})[0]));
    }

    @Test
    void equalValuesAreNeverLessUnequalThanNotAtAll() {
        for (int count = 1; count < 50; count++) {
            double[] equal = new double[count];
            Arrays.fill(equal, 0.1 * count);
            assertTrue(Inequality.gini(equal) >= 0 && Inequality.theil(equal) >= 0, "of " + count);
        }
    }
}
