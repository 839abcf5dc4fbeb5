package io.omerta.protocol.crypto;

import io.omerta.protocol.wire.PeerId;
import org.jspecify.annotations.Nullable;

/**
 * A number for each peer of a simulation, found by open addressing. Peers that choose their ids could make searches long: it is for
 * ids that the simulation has made.
 */
public final class PeerIndex {

    public static final int NONE = -1;

    private @Nullable PeerId[] peers = new PeerId[16];
    private int[] numbers = new int[peers.length];
    private int size;

    /** The number of a peer, or {@link #NONE}. */
    public int of(PeerId peer) {
        int slot = slot(peer);
        return peers[slot] == null ? NONE : numbers[slot];
    }

    /** @param number at least 0; it replaces the one that the peer had */
    public void put(PeerId peer, int number) {
        if (of(peer) == NONE && 3 * ++size > peers.length) {
            @Nullable PeerId[] fewer = peers;
            int[] theirs = numbers;
            peers = new PeerId[2 * fewer.length];
            numbers = new int[peers.length];
            for (int slot = 0; slot < fewer.length; slot++) {
                PeerId known = fewer[slot];
                if (known != null) {
                    set(known, theirs[slot]);
                }
            }
        }
        set(peer, number);
    }

    private void set(PeerId peer, int number) {
        int slot = slot(peer);
        peers[slot] = peer;
        numbers[slot] = number;
    }

    /** Where the peer is, or would be. */
    private int slot(PeerId peer) {
        int slot = (int) peer.firstWord() & (peers.length - 1);
        while (peers[slot] != null && !peer.equals(peers[slot])) {
            slot = (slot + 1) & (peers.length - 1);
        }
        return slot;
    }
}
