package io.omerta.sim.network;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The messages that are neither delivered nor dropped, in a linked list for each receiver. */
final class LiveTransits {
    private final @Nullable Transit[] newest;

    LiveTransits(int nodes) {
        newest = new Transit[nodes];
    }

    void add(Transit transit) {
        transit.live = true;
        transit.older = newest[transit.to];
        if (transit.older != null) {
            transit.older.newer = transit;
        }
        newest[transit.to] = transit;
    }

    /** Returns whether it was live. */
    boolean remove(Transit transit) {
        if (!transit.live) {
            return false;
        }
        if (transit.newer == null) {
            newest[transit.to] = transit.older;
        } else {
            transit.newer.older = transit.older;
        }
        if (transit.older != null) {
            transit.older.newer = transit.newer;
        }
        transit.live = false;
        transit.older = null;
        transit.newer = null;
        return true;
    }

    /** In the order of sending. */
    List<Transit> boundFor(int node) {
        List<Transit> transits = new ArrayList<>();
        for (Transit transit = newest[node]; transit != null; transit = transit.older) {
            transits.add(transit);
        }
        Collections.reverse(transits);
        return transits;
    }

    List<Transit> matching(Predicate<Transit> test) {
        List<Transit> transits = new ArrayList<>();
        for (int node = 0; node < newest.length; node++) {
            if (newest[node] != null) {
                boundFor(node).stream().filter(test).forEach(transits::add);
            }
        }
        return transits;
    }
}
