package io.omerta.scenarios.load;

import java.util.HashSet;
import java.util.Set;

/** Which options of some choices have come up together, two at a time. */
final class SeenPairs {
    private final Set<Pair> seen = new HashSet<>();
    private final long all;

    /** A choice is paired with itself too, so that one alone counts. */
    private record Pair(int choice, int option, int otherChoice, int otherOption) {}

    /** @param options how many each choice has */
    SeenPairs(int[] options) {
        long pairs = 0;
        long before = 0;
        for (int count : options) {
            pairs += count * (before + 1);
            before += count;
        }
        this.all = pairs;
    }

    /**
     * Notes an option of each choice.
     *
     * @return whether two of them had not come up together yet
     */
    boolean add(int[] drawn) {
        boolean isNew = false;
        for (int choice = 0; choice < drawn.length; choice++) {
            for (int other = 0; other <= choice; other++) {
                isNew |= seen.add(new Pair(choice, drawn[choice], other, drawn[other]));
            }
        }
        return isNew;
    }

    boolean isComplete() {
        return seen.size() == all;
    }
}
