package io.omerta.sim.network.topology;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.jgrapht.alg.shortestpath.DijkstraShortestPath;
import org.jgrapht.graph.AsWeightedGraph;
import org.junit.jupiter.api.Test;

class PathSearchTest {
    /** Directed graphs with many ties and delays of 0. Half have only short edges, and so paths long enough for landmarks. */
    @Test
    void pathsAreAsShortAsThoseOfJGraphTAndIndependentOfEarlierSearches() {
        Random random = new Random(1);
        for (int round = 0; round < 150; round++) {
            int size = 2 + random.nextInt(200);
            List<Arc> arcs = new ArrayList<>();
            for (int i = 0; i < size * (1 + round % 5); i++) {
                arcs.add(new Arc(
                        i % size,
                        i < size
                                ? (i + 1) % size
                                : round % 2 == 0
                                        ? random.nextInt(size)
                                        : Math.floorMod(i + random.nextInt(5) - 2, size),
                        random.nextInt(round % 3 == 0 ? 3 : 1000),
                        0,
                        1));
            }
            int from = random.nextInt(size);
            var expected = new DijkstraShortestPath<>(new AsWeightedGraph<>(
                            Topology.jgrapht(size, arcs),
                            arc -> (double) arcs.get(arc).nanos(),
                            false,
                            false))
                    .getPaths(from);
            PathSearch search = new PathSearch(size, arcs);
            for (int step = 1; step < size; step++) {
                int to = (from + step) % size;
                assertEquals(expected.getWeight(to), length(search.path(from, to), from, to, arcs));
            }
            assertArrayEquals(new PathSearch(size, arcs).path(1, 0), search.path(1, 0));
        }
    }

    private static double length(int[] path, int from, int to, List<Arc> arcs) {
        Set<Integer> visited = new TreeSet<>(List.of(from));
        int at = from;
        for (int arc : path) {
            assertEquals(at, arcs.get(arc).from());
            at = arcs.get(arc).to();
            assertTrue(visited.add(at), "the path has a cycle");
        }
        assertEquals(to, at);
        return Arrays.stream(path).mapToDouble(arc -> arcs.get(arc).nanos()).sum();
    }
}
