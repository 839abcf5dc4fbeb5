package io.omerta.protocol.v3.node;

import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The peers that exchange statements with a node without being its neighbours, such as a consumer before its rental. */
final class Visitors {
    /** Of unlisted ones. The one that has been silent longest gives way, so free identities push out no member. */
    static final int VISITORS_MAX = 64;

    static final long SILENCE_MILLIS = Millis.MINUTE;

    /** When each was last heard or asked, the earliest first. */
    private final Map<PeerId, Long> lastMillis = new LinkedHashMap<>();

    private final Predicate<PeerId> isListed;

    Visitors(Predicate<PeerId> isListed) {
        this.isListed = isListed;
    }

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
        PeerId gone = Math.abs(nowMillis - first.getValue()) >= SILENCE_MILLIS ? first.getKey() : surplus();
        if (gone != null) {
            forget(gone);
        }
        return gone;
    }

    private @Nullable PeerId surplus() {
        if (lastMillis.size() <= VISITORS_MAX) {
            return null;
        }
        List<PeerId> strangers =
                lastMillis.keySet().stream().filter(isListed.negate()).toList();
        return strangers.size() > VISITORS_MAX ? strangers.get(0) : null;
    }
}
