package io.omerta.protocol.machine;

import io.omerta.protocol.wire.Value;
import java.util.Arrays;

/** Counts the opinions of the members of a list, the first of each. Used again for the next count. */
final class VoteCount {
    private boolean[] voted = {};
    private Value[] opinions = {};
    private int[] counts = {};
    private int distinct;
    private int largest;

    void begin(int members) {
        if (voted.length < members) {
            voted = new boolean[members];
            opinions = new Value[members];
            counts = new int[members];
        }
        Arrays.fill(voted, 0, members, false);
        distinct = 0;
        largest = 0;
    }

    /** Whether this is the first vote of a member. */
    boolean isFirstOf(int member) {
        boolean isFirst = !voted[member];
        voted[member] = true;
        return isFirst;
    }

    void add(Value opinion) {
        int group = 0;
        while (group < distinct && !Value.areEqual(opinions[group], opinion)) {
            group++;
        }
        if (group == distinct) {
            opinions[distinct] = opinion;
            counts[distinct++] = 0;
        }
        largest = Math.max(largest, ++counts[group]);
    }

    /** How many agree, at most. */
    int largest() {
        return largest;
    }
}
