package io.omerta.protocol.gossip;

import io.omerta.protocol.chain.SignedHeader;
import io.omerta.protocol.wire.PeerId;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The links that carry no chain heads of third parties, and the schedule of their keepalives and comparisons. */
final class QuietLinks {
    /** The time of the last message of some kind. The clock may jump either way. */
    private static final class LastSent {
        @Nullable
        Long millis;

        @Nullable
        SignedHeader head;

        boolean isDue(long nowMillis) {
            return millis == null || Math.abs(nowMillis - millis) >= GossipNode.QUIET_MILLIS;
        }
    }

    private final TreeMap<PeerId, LastSent> keepalives = new TreeMap<>();
    private final LastSent comparison = new LastSent();

    /** The neighbour may have restarted, so the next keepalive and the next comparison are due. */
    void add(PeerId neighbour) {
        keepalives.put(neighbour, new LastSent());
        comparison.millis = null;
    }

    void remove(PeerId neighbour) {
        keepalives.remove(neighbour);
    }

    boolean contains(PeerId neighbour) {
        return keepalives.containsKey(neighbour);
    }

    /** Whether there are links, and all are quiet. */
    boolean areAllOf(int links) {
        return links > 0 && keepalives.size() == links;
    }

    /** Whether to send this head now, which is then noted. Always true on other links. */
    boolean takeKeepalive(PeerId to, @Nullable SignedHeader head, long nowMillis) {
        LastSent last = keepalives.get(to);
        if (last == null) {
            return true;
        }
        if (!last.isDue(nowMillis) && Objects.equals(head, last.head)) {
            return false;
        }
        last.millis = nowMillis;
        last.head = head;
        return true;
    }

    /** Whether to start a comparison now, which is then noted. Always true on other links. */
    boolean takeComparison(PeerId with, long nowMillis) {
        if (!contains(with)) {
            return true;
        }
        if (!comparison.isDue(nowMillis)) {
            return false;
        }
        comparison.millis = nowMillis;
        return true;
    }
}
