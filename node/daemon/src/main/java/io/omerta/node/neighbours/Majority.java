package io.omerta.node.neighbours;

import io.omerta.protocol.wire.PeerId;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Who says something about this node. What only a few say is their own trouble; what nobody has repeated for a while is over. For
 * use by several threads.
 */
final class Majority {
    /** Whoever means it says it again within that time. */
    static final long FORGOTTEN_NANOS = 60_000_000_000L;

    private static final int PEERS_MAX = 1_024;

    private final LongSupplier clockNanos;
    private final Map<PeerId, Long> said = new LinkedHashMap<>();

    Majority(LongSupplier clockNanos) {
        this.clockNanos = clockNanos;
    }

    /** A peer says it; whether that is news. */
    synchronized boolean say(PeerId peer) {
        forget();
        boolean isNews = said.remove(peer) == null;
        if (said.size() < PEERS_MAX) {
            said.put(peer, clockNanos.getAsLong());
        }
        return isNews;
    }

    /** A peer says the opposite. */
    synchronized void unsay(PeerId peer) {
        said.remove(peer);
    }

    /** Whether more than half of some peers, and of those who say it, say it. */
    synchronized boolean isMostOf(Set<PeerId> peers) {
        forget();
        Set<PeerId> all = new HashSet<>(peers);
        all.addAll(said.keySet());
        return 2 * said.size() > all.size();
    }

    synchronized Set<PeerId> sayers() {
        forget();
        return Set.copyOf(said.keySet());
    }

    private void forget() {
        long now = clockNanos.getAsLong();
        said.values().removeIf(at -> now - at > FORGOTTEN_NANOS);
    }
}
