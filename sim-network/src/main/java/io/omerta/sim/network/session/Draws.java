package io.omerta.sim.network.session;

import io.omerta.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/** Draws eligible nodes without replacement, all of them if there are too few. Both ways have the same law, but not the same luck. */
final class Draws {
    private Draws() {}

    /** In a time that grows with the nodes. */
    static List<Integer> byShuffling(int[] from, IntPredicate isEligible, int count, RandomStream stream) {
        int[] order = new int[from.length];
        int eligible = 0;
        for (int node : from) {
            if (isEligible.test(node)) {
                order[eligible++] = node;
            }
        }
        order = Arrays.copyOf(order, eligible);
        stream.shuffle(order);
        return Arrays.stream(order, 0, Math.min(count, eligible)).boxed().toList();
    }

    /** In a time that grows with the count: the beginning of a Fisher-Yates shuffle, of which only the swaps are kept. */
    static List<Integer> oneByOne(int[] from, IntPredicate isEligible, int count, RandomStream stream) {
        Map<Integer, Integer> swapped = new LinkedHashMap<>();
        List<Integer> drawn = new ArrayList<>();
        for (int first = 0; first < from.length && drawn.size() < count; first++) {
            int place = first + stream.nextInt(from.length - first);
            int node = swapped.getOrDefault(place, from[place]);
            swapped.put(place, swapped.getOrDefault(first, from[first]));
            if (isEligible.test(node)) {
                drawn.add(node);
            }
        }
        return drawn;
    }
}
