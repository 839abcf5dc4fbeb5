package io.omerta.sim.network.session;

import io.omerta.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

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
        return Arrays.stream(firstOfShuffle(eligible, count, stream))
                .mapToObj(place -> order[place])
                .toList();
    }

    /**
     * The same where all nodes but one are eligible, without a look at each.
     *
     * @param from in rising order
     */
    static List<Integer> byShuffling(int[] from, int except, int count, RandomStream stream) {
        int found = Arrays.binarySearch(from, except);
        int gap = found < 0 ? from.length : found;
        return Arrays.stream(firstOfShuffle(from.length - (found < 0 ? 0 : 1), count, stream))
                .mapToObj(place -> from[place < gap ? place : place + 1])
                .toList();
    }

    /**
     * The places from which {@link RandomStream#shuffle} would bring the first so many elements. It settles those last, so they
     * depend on every draw; but they can be followed back through the swaps without making them.
     */
    private static int[] firstOfShuffle(int length, int count, RandomStream stream) {
        int[] partners = new int[length];
        for (int i = length - 1; i > 0; i--) {
            partners[i] = stream.nextInt(i + 1);
        }
        int[] places = IntStream.range(0, Math.min(count, length)).toArray();
        long[] followed = new long[length / Long.SIZE + 1];
        Arrays.stream(places).forEach(place -> followed[place >>> 6] |= 1L << place);
        for (int i = 1; i < length; i++) {
            int j = partners[i];
            if (i < count || (followed[j >>> 6] >>> j & 1) != 0) {
                swap(places, followed, i, j);
            }
        }
        return places;
    }

    private static void swap(int[] places, long[] followed, int i, int j) {
        followed[j >>> 6] &= ~(1L << j);
        for (int k = 0; k < places.length; k++) {
            places[k] = places[k] == i ? j : places[k] == j ? i : places[k];
            followed[places[k] >>> 6] |= 1L << places[k];
        }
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
