package io.omerta.protocol.money.node;

import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Neighbour lists for {@link MoneyMesh}. */
final class Overlays {
    private Overlays() {}

    /** A line in which each node knows the nearest ones. */
    static List<TreeSet<Integer>> line(int size, int degree) {
        List<TreeSet<Integer>> all = unlinked(size);
        for (int node = 0; node < size; node++) {
            for (int other = Math.max(0, node - degree / 2); other < node; other++) {
                link(all, node, other);
            }
        }
        return all;
    }

    /** Random links up to a degree, on top of a line. */
    static List<TreeSet<Integer>> random(int size, int degree) {
        List<TreeSet<Integer>> all = line(size, 2);
        SplittableRandom random = new SplittableRandom(1);
        for (int tries = 0; tries < 20 * size * degree; tries++) {
            int one = random.nextInt(size);
            int other = random.nextInt(size);
            if (one != other && all.get(one).size() < degree && all.get(other).size() < degree) {
                link(all, one, other);
            }
        }
        return all;
    }

    /** A line of fully connected clusters, each joined to the next by one link. */
    static List<TreeSet<Integer>> clusters(int size, int members) {
        List<TreeSet<Integer>> all = line(size, 2);
        for (int node = 0; node < size; node++) {
            for (int other = node / members * members; other < node; other++) {
                link(all, node, other);
            }
        }
        return all;
    }

    private static List<TreeSet<Integer>> unlinked(int size) {
        return Stream.generate(TreeSet<Integer>::new).limit(size).toList();
    }

    private static void link(List<TreeSet<Integer>> all, int one, int other) {
        all.get(one).add(other);
        all.get(other).add(one);
    }
}
