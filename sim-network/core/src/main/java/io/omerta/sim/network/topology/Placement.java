package io.omerta.sim.network.topology;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Places each vertex without coordinates at the centre of its neighbours. Wherever that is, no route through it is shorter than
 * the great circle between its ends.
 */
final class Placement {
    /** Rounds of Gauss-Seidel relaxation, which spreads out chains of such vertices. */
    private static final int ROUNDS = 50;

    private Placement() {}

    /**
     * Fills in the positions of all vertices that are connected to one with a position.
     *
     * @param latitudes in radians, as the longitudes; NaN if unknown
     */
    static void fill(List<GraphFile.Edge> edges, double[] latitudes, double[] longitudes) {
        List<List<Integer>> neighbours = Stream.<List<Integer>>generate(ArrayList::new)
                .limit(latitudes.length)
                .toList();
        for (GraphFile.Edge edge : edges) {
            neighbours.get(edge.from()).add(edge.to());
            neighbours.get(edge.to()).add(edge.from());
        }
        double[][] points = new double[latitudes.length][3];
        BitSet reached = new BitSet();
        for (int vertex = 0; vertex < points.length; vertex++) {
            if (!Double.isNaN(latitudes[vertex] + longitudes[vertex])) {
                double radius = StrictMath.cos(latitudes[vertex]);
                points[vertex] = new double[] {
                    radius * StrictMath.cos(longitudes[vertex]),
                    radius * StrictMath.sin(longitudes[vertex]),
                    StrictMath.sin(latitudes[vertex])
                };
                reached.set(vertex);
            }
        }
        List<Integer> unplaced = breadthFirst(reached, neighbours);
        for (int round = 0; round < ROUNDS; round++) {
            unplaced.forEach(vertex -> points[vertex] = centre(neighbours.get(vertex), points));
        }
        for (int vertex : unplaced) {
            double[] point = points[vertex];
            latitudes[vertex] = StrictMath.atan2(point[2], StrictMath.hypot(point[0], point[1]));
            longitudes[vertex] = StrictMath.atan2(point[1], point[0]);
        }
    }

    /** The further vertices that can be reached, nearest first. */
    private static List<Integer> breadthFirst(BitSet reached, List<List<Integer>> neighbours) {
        List<Integer> order = reached.stream().boxed().collect(Collectors.toCollection(ArrayList::new));
        int given = order.size();
        for (int i = 0; i < order.size(); i++) {
            for (int neighbour : neighbours.get(order.get(i))) {
                if (!reached.get(neighbour)) {
                    reached.set(neighbour);
                    order.add(neighbour);
                }
            }
        }
        return order.subList(given, order.size());
    }

    /** On the unit sphere, so that it also holds across the date line. */
    private static double[] centre(List<Integer> vertices, double[][] points) {
        double[] sum = new double[3];
        vertices.forEach(vertex -> Arrays.setAll(sum, axis -> sum[axis] + points[vertex][axis]));
        double length = Math.sqrt(sum[0] * sum[0] + sum[1] * sum[1] + sum[2] * sum[2]);
        Arrays.setAll(sum, axis -> length == 0 ? 0 : sum[axis] / length);
        return sum;
    }
}
