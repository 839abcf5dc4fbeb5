package io.omerta.sim.network.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.inference.ChiSquareTest;
import org.junit.jupiter.api.Test;

class DrawsTest {
    private final RandomStream stream = new RandomStreams(1).stream("draws");

    /** A right draw fails for one seed in a thousand. */
    @Test
    void everyOrderedPairOfEligibleNodesIsEquallyLikely() {
        Map<List<Integer>, Long> counts = new LinkedHashMap<>();
        for (int i = 0; i < 20_000; i++) {
            counts.merge(Draws.oneByOne(new int[] {1, 2, 3, 4, 5, 6}, node -> node != 3, 2, stream), 1L, Long::sum);
        }
        double[] expected = new double[5 * 4];
        Arrays.fill(expected, 1000);
        assertEquals(expected.length, counts.size());
        assertTrue(new ChiSquareTest()
                        .chiSquareTest(
                                expected,
                                counts.values().stream()
                                        .mapToLong(count -> count)
                                        .toArray())
                > 0.001);
    }

    @Test
    void ofTooFewAllAreDrawn() {
        assertEquals(
                List.of(2, 4),
                Draws.oneByOne(new int[] {1, 2, 3, 4}, node -> node % 2 == 0, 3, stream).stream()
                        .sorted()
                        .toList());
    }

    @Test
    void ofAMillionNoMoreAreLookedAtThanAreDrawn() {
        List<Integer> seen = new ArrayList<>();
        Draws.oneByOne(IntStream.range(0, 1_000_000).toArray(), seen::add, 30, stream);
        assertEquals(30, seen.size());
    }

    @Test
    void whatIsDrawnByShufflingIsTheBeginningOfAWholeShuffle() {
        for (int seed = 0; seed < 400; seed++) {
            int[] from = IntStream.range(0, stream.nextInt(1 << stream.nextInt(11)))
                    .map(place -> 2 * place)
                    .toArray();
            int except = stream.nextInt(2 * from.length + 1);
            int count = stream.nextInt(20);
            int[] whole = Arrays.stream(from).filter(node -> node != except).toArray();
            new RandomStreams(seed).stream("draws").shuffle(whole);
            List<Integer> expected = Arrays.stream(whole).limit(count).boxed().toList();

            assertEquals(expected, Draws.byShuffling(from, except, count, new RandomStreams(seed).stream("draws")));
            assertEquals(
                    expected,
                    Draws.byShuffling(from, node -> node != except, count, new RandomStreams(seed).stream("draws")));
        }
    }
}
