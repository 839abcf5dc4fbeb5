package io.omerta.sim.network.kademlia;

import io.omerta.sim.random.RandomStream;
import java.util.Arrays;

/**
 * Whom each node knows: for each distance, as many random nodes of that distance as a bucket holds. Ids are 64 random bits, in
 * which two of a million nodes hardly ever meet.
 */
final class Contacts {
    private final long[] ids;

    /** Nodes by ascending id, unsigned: those with a common prefix stand side by side. */
    private final int[] order;

    private final int[][][] buckets;

    Contacts(int nodes, int bucket, RandomStream idStream, RandomStream contactStream) {
        ids = new long[nodes];
        Arrays.setAll(ids, node -> idStream.nextLong());
        Integer[] sorted = new Integer[nodes];
        Arrays.setAll(sorted, i -> i);
        Arrays.sort(sorted, (a, b) -> Long.compareUnsigned(ids[a], ids[b]));
        order = Arrays.stream(sorted).mapToInt(Integer::intValue).toArray();
        buckets = new int[nodes][][];
        fill(0, nodes, 0, bucket, contactStream);
    }

    /** Makes the buckets between the two halves of the nodes that share a prefix, then those within each half. */
    private void fill(int from, int to, int depth, int bucket, RandomStream stream) {
        if (to - from < 2) {
            for (int i = from; i < to; i++) {
                buckets[order[i]] = new int[depth][];
            }
            return;
        }
        int middle = from;
        while (middle < to && ids[order[middle]] >>> (63 - depth) << 63 == 0) {
            middle++;
        }
        fill(from, middle, depth + 1, bucket, stream);
        fill(middle, to, depth + 1, bucket, stream);
        for (int i = from; i < to; i++) {
            buckets[order[i]][depth] =
                    i < middle ? some(middle, to, bucket, stream) : some(from, middle, bucket, stream);
        }
    }

    /** Distinct nodes of a stretch, uniformly; all of them if a bucket holds them. */
    private int[] some(int from, int to, int bucket, RandomStream stream) {
        if (to - from <= bucket) {
            return Arrays.copyOfRange(order, from, to);
        }
        int[] chosen = new int[bucket];
        for (int i = 0; i < bucket; i++) {
            // Floyd's way to draw without replacement (Bentley, "Programming pearls: a sample of brilliance", 1987).
            int last = to - bucket + i;
            int drawn = order[from + stream.nextInt(last - from + 1)];
            chosen[i] = contains(chosen, i, drawn) ? order[last] : drawn;
        }
        return chosen;
    }

    private static boolean contains(int[] nodes, int count, int node) {
        for (int i = 0; i < count; i++) {
            if (nodes[i] == node) {
                return true;
            }
        }
        return false;
    }

    long id(int node) {
        return ids[node];
    }

    /** The nodes nearest to another node's id that a node knows, nearest first. */
    int[] closest(int node, int target, int count) {
        // Nobody is as near to a node as itself: all its buckets are then above.
        int own = Math.min(Long.numberOfLeadingZeros(ids[node] ^ ids[target]), buckets[node].length);
        int[] found = new int[count];
        // The bucket of the target's own distance is nearest, then all below it together, then one by one those above.
        int size = add(found, 0, node, own, own + 1, target);
        size = add(found, size, node, own + 1, buckets[node].length, target);
        for (int bit = own - 1; bit >= 0 && size < count; bit--) {
            size = add(found, size, node, bit, bit + 1, target);
        }
        return Arrays.copyOf(found, size);
    }

    /** Puts the contacts of some buckets behind those that were found, nearest first, as far as there is room. */
    private int add(int[] found, int size, int node, int fromBit, int toBit, int target) {
        int end = size;
        for (int bit = fromBit; bit < Math.min(toBit, buckets[node].length) && size < found.length; bit++) {
            for (int contact : buckets[node][bit]) {
                int at = end;
                while (at > size && isNearer(contact, found[at - 1], target)) {
                    at--;
                }
                if (at < found.length) {
                    end = Math.min(end + 1, found.length);
                    System.arraycopy(found, at, found, at + 1, end - 1 - at);
                    found[at] = contact;
                }
            }
        }
        return end;
    }

    private boolean isNearer(int a, int b, int target) {
        return Long.compareUnsigned(ids[a] ^ ids[target], ids[b] ^ ids[target]) < 0;
    }
}
