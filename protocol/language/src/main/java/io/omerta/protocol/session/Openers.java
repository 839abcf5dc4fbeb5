package io.omerta.protocol.session;

import io.omerta.protocol.wire.PeerId;
import org.jspecify.annotations.Nullable;

/** How many sessions each peer has opened here. A full node asks that of all of them for every further opening. */
final class Openers {
    private static final class Tally {
        final PeerId peer;
        int sessions;

        Tally(PeerId peer) {
            this.peer = peer;
        }
    }

    private final Slots<Tally> tallies = new Slots<>();

    int sessionsOf(PeerId peer) {
        Tally tally = find(peer);
        return tally == null ? 0 : tally.sessions;
    }

    /** @param change 1 for a session that comes, -1 for one that was counted and goes */
    void count(PeerId peer, int change) {
        Tally tally = find(peer);
        if (tally == null) {
            tally = new Tally(peer);
            tallies.add(peer.hashCode(), tally);
        }
        tally.sessions += change;
        if (tally.sessions == 0) {
            tallies.remove(peer.hashCode(), tally);
        }
    }

    private @Nullable Tally find(PeerId peer) {
        for (int slot = tallies.first(peer.hashCode()); slot != Slots.NONE; slot = tallies.next(slot)) {
            if (tallies.get(slot).peer.equals(peer)) {
                return tallies.get(slot);
            }
        }
        return null;
    }
}
