package io.omerta.sim.stats;

import io.omerta.sim.random.RandomStream;
import java.util.List;
import java.util.stream.IntStream;

/** A Latin hypercube sample of the unit cube: each parameter has exactly one point in each of n equal parts of its range. */
public final class LatinHypercubeDesign {
    private LatinHypercubeDesign() {}

    /**
     * Draws a design.
     *
     * @param parameters at least 1
     * @param count number of points, at least 2
     * @param stream source of the pairing of parts, and of the place within each
     * @return the coordinates of each point, each in [0, 1]
     */
    public static List<double[]> points(int parameters, int count, RandomStream stream) {
        if (parameters < 1 || count < 2) {
            throw new IllegalArgumentException(
                    "needs a parameter and 2 points, but got " + parameters + " and " + count);
        }
        double[][] points = new double[count][parameters];
        for (int parameter = 0; parameter < parameters; parameter++) {
            int[] parts = IntStream.range(0, count).toArray();
            stream.shuffle(parts);
            for (int point = 0; point < count; point++) {
                points[point][parameter] = (parts[point] + stream.nextDouble()) / count;
            }
        }
        return List.of(points);
    }
}
