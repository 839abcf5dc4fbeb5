package io.omerta.sim.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.record.Estimate;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.correlation.SpearmansCorrelation;
import org.junit.jupiter.api.Test;

class RankCorrelationTest {
    private static final int POINTS = 40;

    private final SplittableRandom random = new SplittableRandom(120);
    private final double[] weak = random.doubles(POINTS).toArray();
    private final double[] strong = random.doubles(POINTS).toArray();
    private final double[] output = IntStream.range(0, POINTS)
            .mapToDouble(i -> Math.exp(weak[i] + 5 * strong[i]))
            .toArray();

    private static double spearman(double[] x, double[] y) {
        return new SpearmansCorrelation().correlation(x, y);
    }

    @Test
    void withOneOtherFactorItIsTheTextbookFormula() {
        double xy = spearman(weak, output);
        double xz = spearman(weak, strong);
        double yz = spearman(output, strong);
        Estimate partial = RankCorrelation.partial(weak, output, List.of(strong), 0.95);

        assertEquals(xy, RankCorrelation.of(weak, output, 0.95).value(), 1e-12);
        assertEquals((xy - xz * yz) / Math.sqrt((1 - xz * xz) * (1 - yz * yz)), partial.value(), 1e-12);
        assertTrue(partial.low() > xy, "the strong factor no longer hides the weak one");
    }

    @Test
    void constantAndRepeatedOthersChangeNothing() {
        assertEquals(
                RankCorrelation.partial(weak, output, List.of(strong), 0.95).value(),
                RankCorrelation.partial(weak, output, List.of(strong, new double[POINTS], strong), 0.95)
                        .value(),
                1e-9);
    }

    @Test
    void whatOthersExplainWhollyOrTooFewPointsGiveNoCorrelation() {
        double[] few = output.clone();
        Arrays.fill(few, 4, POINTS, Double.NaN);

        assertEquals(
                0, RankCorrelation.partial(weak, strong, List.of(strong), 0.95).value());
        assertEquals(
                Double.NaN,
                RankCorrelation.partial(strong, output, List.of(strong), 0.95).value());
        assertEquals(
                Double.NaN,
                RankCorrelation.partial(weak, few, List.of(strong), 0.95).value());
    }

    /** Of 1,000 intervals of 95 %, fewer than 925 or more than 975 cover in one of 1,000 such tests. */
    @Test
    void theIntervalOfAFactorWithoutEffectCoversZero() {
        long covering = IntStream.range(0, 1_000)
                .mapToObj(_ ->
                        RankCorrelation.partial(random.doubles(POINTS).toArray(), output, List.of(weak, strong), 0.95))
                .filter(estimate -> estimate.low() <= 0 && estimate.high() >= 0)
                .count();

        assertTrue(covering >= 925 && covering <= 975, covering + " cover");
    }
}
