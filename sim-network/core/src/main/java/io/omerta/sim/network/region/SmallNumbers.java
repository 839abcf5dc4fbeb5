package io.omerta.sim.network.region;

import java.util.Arrays;
import java.util.Objects;

/**
 * A number for each node, in as few bits as the largest needs. Every message asks for the regions of two nodes; those of a
 * million stay in the processor's cache this way.
 */
final class SmallNumbers {
    private final long[] words;
    private final int size;

    /** A power of two, so that no number straddles two words; 0 if all numbers are 0. */
    private final int bits;

    /** @param numbers at least 0 */
    SmallNumbers(int[] numbers) {
        int needed = Integer.SIZE
                - Integer.numberOfLeadingZeros(Arrays.stream(numbers).max().orElse(0));
        this.size = numbers.length;
        this.bits = needed == 0 ? 0 : Integer.highestOneBit(2 * needed - 1);
        this.words = new long[(int) ((long) size * bits / Long.SIZE) + 1];
        for (int i = 0; i < size; i++) {
            long at = (long) i * bits;
            words[(int) (at >>> 6)] |= (long) numbers[i] << at;
        }
    }

    int size() {
        return size;
    }

    int get(int index) {
        long at = (long) Objects.checkIndex(index, size) * bits;
        return (int) (words[(int) (at >>> 6)] >>> at & ((1L << bits) - 1));
    }
}
