package io.omerta.protocol.session;

import io.omerta.protocol.wire.PeerId;

/**
 * Room beyond the {@link SessionLimits} for machines that look after a lock. Whoever rents or lends many machines asks
 * the same few meters for each, and these stay for an hour or more. Who fills it takes nothing from the
 * room that everybody has.
 */
final class LockRoom {
    /** A meter takes 30 locks of an account within a minute, each for an hour or more. */
    private static final int PER_PEER_MAX = 2048;

    private static final int MACHINES_MAX = 4 * PER_PEER_MAX;

    private final Openers openers = new Openers();
    private int machines;

    boolean takes(PeerId opener) {
        return machines < MACHINES_MAX && openers.sessionsOf(opener) < PER_PEER_MAX;
    }

    int machines() {
        return machines;
    }

    void add(PeerId opener) {
        machines++;
        openers.count(opener, 1);
    }

    void remove(PeerId opener) {
        machines--;
        openers.count(opener, -1);
    }
}
