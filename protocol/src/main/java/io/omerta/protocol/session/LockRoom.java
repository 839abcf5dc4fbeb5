package io.omerta.protocol.session;

import io.omerta.protocol.wire.PeerId;
import java.util.Map;
import java.util.TreeMap;

/**
 * Room beyond the {@link SessionLimits} for machines that look after a lock of version 2. Whoever rents or lends many machines asks
 * the same few witnesses, meters and keepers for each, and these stay for an hour or more. Who fills it takes nothing from the
 * room that everybody has.
 */
final class LockRoom {
    /** A witness signs 30 locks of an account within a minute, and remembers each for an hour. */
    private static final int PER_PEER_MAX = 2048;

    private static final int MACHINES_MAX = 4 * PER_PEER_MAX;

    private final Map<PeerId, Integer> byOpener = new TreeMap<>();
    private int machines;

    boolean takes(PeerId opener) {
        return machines < MACHINES_MAX && byOpener.getOrDefault(opener, 0) < PER_PEER_MAX;
    }

    int machines() {
        return machines;
    }

    void add(PeerId opener) {
        machines++;
        byOpener.merge(opener, 1, Integer::sum);
    }

    void remove(PeerId opener) {
        machines--;
        byOpener.computeIfPresent(opener, (same, count) -> count == 1 ? null : count - 1);
    }
}
