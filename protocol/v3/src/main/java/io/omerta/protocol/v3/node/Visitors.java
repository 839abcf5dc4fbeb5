package io.omerta.protocol.v3.node;

import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The peers that exchange statements with a node without being its neighbours, such as a consumer before its rental. */
final class Visitors {
    /** The one that has been silent longest gives way. */
    static final int VISITORS_MAX = 64;

    static final long SILENCE_MILLIS = Millis.MINUTE;

    /** When each was last heard or asked, the earliest first. */
    private final Map<PeerId, Long> lastMillis = new LinkedHashMap<>();

    boolean has(PeerId peer) {
        return lastMillis.containsKey(peer);
    }

    void note(PeerId peer, long nowMillis) {
        lastMillis.remove(peer);
        lastMillis.put(peer, nowMillis);
    }

    void forget(PeerId peer) {
        lastMillis.remove(peer);
    }

    /** Forgets and returns one whose visit is over; null if there is none. No timer runs for this, since a silent visitor costs nothing. */
    @Nullable
    PeerId nextGone(long nowMillis) {
        if (lastMillis.isEmpty()) {
            return null;
        }
        Map.Entry<PeerId, Long> first = lastMillis.entrySet().iterator().next();
        if (lastMillis.size() <= VISITORS_MAX && Math.abs(nowMillis - first.getValue()) < SILENCE_MILLIS) {
            return null;
        }
        forget(first.getKey());
        return first.getKey();
    }
}
