package io.omerta.node.mesh;

import io.omerta.node.transfer.Box;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Bounds the unfinished messages of one direction for all peers together: names are free, so a bound for each is none. Beyond it,
 * that peer loses them whose messages weigh most by length and age. Those of a peer that works are soon finished.
 */
final class Backlog {
    private final long bytesMax;

    /** What each held when it was last looked at. */
    private final Map<Box, Integer> counted = new LinkedHashMap<>();

    private long bytes;

    Backlog(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** A box may have grown. Gives how many were emptied. */
    int look(Box box, long now) {
        count(box);
        if (bytes <= bytesMax) {
            return 0;
        }
        Collection<Box> all = List.copyOf(counted.keySet());
        all.forEach(this::count);
        int emptied = 0;
        for (; bytes > bytesMax; emptied++) {
            Box heaviest = Collections.max(
                    all, Comparator.comparingDouble(each -> each.heldBytes() * (1.0 + each.waitedNanos(now))));
            heaviest.giveUp();
            count(heaviest);
        }
        return emptied;
    }

    private void count(Box box) {
        int held = box.heldBytes();
        Integer before = held == 0 ? counted.remove(box) : counted.put(box, held);
        bytes += held - (before == null ? 0 : before);
    }

    /** The peer of a box is forgotten. */
    void forget(Box box) {
        box.giveUp();
        count(box);
    }
}
