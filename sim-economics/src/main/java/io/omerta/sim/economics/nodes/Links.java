package io.omerta.sim.economics.nodes;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/** The links between members, by their numbers. A link works both ways, whichever end has chosen the other. */
final class Links {
    private static final int[] NONE = {};

    /** The other ends of each member's links, in no order. */
    private final List<int[]> ends = new ArrayList<>();

    private int[] copied = NONE;

    private int[] of(int member) {
        return member < ends.size() ? ends.get(member) : NONE;
    }

    void add(int one, int other) {
        if (indexOf(of(one), other) < 0) {
            append(one, other);
            append(other, one);
        }
    }

    private void append(int member, int end) {
        while (ends.size() <= member) {
            ends.add(NONE);
        }
        int[] longer = Arrays.copyOf(of(member), of(member).length + 1);
        longer[longer.length - 1] = end;
        ends.set(member, longer);
    }

    /** Removes all links of a member, and returns their other ends. */
    int[] remove(int member) {
        int[] others = of(member);
        for (int other : others) {
            int[] before = of(other);
            before[indexOf(before, member)] = before[before.length - 1];
            ends.set(other, Arrays.copyOf(before, before.length - 1));
            ends.set(member, NONE);
        }
        return others;
    }

    private static int indexOf(int[] members, int member) {
        for (int i = 0; i < members.length; i++) {
            if (members[i] == member) {
                return i;
            }
        }
        return -1;
    }

    /** The receivers that have a link to a sender. Reads the links of the smaller side only. */
    BitSet across(BitSet senders, BitSet receivers) {

        BitSet across;
        if (senders.cardinality() < receivers.cardinality()) {
            across = linkedTo(senders);
            across.and(receivers);
        } else {
            across = new BitSet();
            receivers.stream().filter(each -> leadsTo(of(each), senders)).forEach(across::set);
        }
        return across;
    }

    /** Copies the links first, so that the processor fetches those of many members at once. That more than halves the time. */
    private BitSet linkedTo(BitSet members) {
        int[][] rows = members.stream().mapToObj(this::of).toArray(int[][]::new);
        int count = 0;
        for (int[] row : rows) {
            count += row.length;
        }
        if (copied.length < count) {
            copied = new int[2 * count];
        }
        int at = 0;
        for (int[] row : rows) {
            System.arraycopy(row, 0, copied, at, row.length);
            at += row.length;
        }
        long[] words = new long[Math.ceilDiv(ends.size(), Long.SIZE)];
        for (int i = 0; i < count; i++) {
            words[copied[i] >>> 6] |= 1L << copied[i];
        }
        return BitSet.valueOf(words);
    }

    private static boolean leadsTo(int[] ends, BitSet members) {
        for (int end : ends) {
            if (members.get(end)) {
                return true;
            }
        }
        return false;
    }
}
