package io.omerta.sim.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import org.junit.jupiter.api.Test;

class ChanceShareTest {
    private static final int POINTS = 4_000;

    /** An effect of the variance 1, luck that all points share, and luck of their own. */
    private static ChanceShare of(int replications, double own) {
        RandomStream stream = new RandomStreams(1).stream("values");
        double[][] values = new double[POINTS][replications];
        for (double[] point : values) {
            double effect = stream.nextGaussian();
            for (int i = 0; i < replications; i++) {
                point[i] = effect + 100 * i + own * stream.nextGaussian();
            }
        }
        return ChanceShare.of(values);
    }

    @Test
    void itIsTheVarianceOfAMeanOverAllThatIsSeen() {
        assertEquals(2 / 3.0, of(2, 2).share(), 0.04);
        assertEquals(1 / 3.0, of(8, 2).share(), 0.04);
    }

    @Test
    void luckThatAllPointsShareIsNoPartOfIt() {
        assertEquals(0, of(3, 0).share(), 1e-12);
    }

    @Test
    void meansThatDoNotVaryHaveNone() {
        assertEquals(0, ChanceShare.of(new double[][] {{1, 3}, {1, 3}}).share());
    }

    @Test
    void moreReplicationsMakeItSmaller() {
        assertEquals(6, new ChanceShare(0.5, 2).replicationsFor(0.25));
        assertEquals(Double.POSITIVE_INFINITY, new ChanceShare(1, 2).replicationsFor(0.25));
    }
}
