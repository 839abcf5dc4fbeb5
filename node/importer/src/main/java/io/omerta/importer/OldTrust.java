package io.omerta.importer;

import io.omerta.protocol.v3.ledger.Base;
import io.omerta.protocol.wire.PeerId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The trust limits of protocol v2. They halve at fixed days of the calendar. */
final class OldTrust {
    private static final long HALVING_SECONDS = 180 * OldTerms.DAY;

    private record Limit(long micros, long seconds) {
        long microsAt(long nowSeconds) {
            long halvings = Math.floorDiv(nowSeconds, HALVING_SECONDS) - Math.floorDiv(seconds, HALVING_SECONDS);
            return micros >> Math.max(0, Math.min(Long.SIZE - 1, halvings));
        }
    }

    private final Map<PeerId, Limit> limits = new TreeMap<>();
    private final Map<PeerId, Imported.Trust.Origin> origins = new TreeMap<>();

    void set(PeerId peer, long micros, long seconds) {
        limits.put(peer, new Limit(Math.max(0, micros), seconds));
    }

    void add(PeerId peer, long micros, long seconds) {
        if (micros > 0) {
            set(peer, Math.min(Base.MICROS_MAX, micros(peer, seconds) + micros), seconds);
        }
    }

    /** The last limit was the owner's. */
    void name(PeerId peer) {
        origins.putIfAbsent(peer, Imported.Trust.Origin.OWNER);
    }

    void convict(PeerId peer) {
        origins.put(peer, Imported.Trust.Origin.CONVICTED);
    }

    boolean isConvicted(PeerId peer) {
        return origins.get(peer) == Imported.Trust.Origin.CONVICTED;
    }

    /** All with whom the node has dealt, or to whom it was introduced. */
    Set<PeerId> peers() {
        return Collections.unmodifiableSet(limits.keySet());
    }

    private long micros(PeerId peer, long nowSeconds) {
        Limit limit = limits.get(peer);
        return limit == null || isConvicted(peer) ? 0 : limit.microsAt(nowSeconds);
    }

    /** In the order of the peers. The expelled are trusted for nothing, like strangers. */
    List<Imported.Trust> at(long nowSeconds, List<PeerId> expelled) {
        return Stream.concat(limits.keySet().stream(), origins.keySet().stream())
                .distinct()
                .sorted()
                .filter(peer -> isConvicted(peer) || !expelled.contains(peer))
                .map(peer -> new Imported.Trust(
                        peer, micros(peer, nowSeconds), origins.getOrDefault(peer, Imported.Trust.Origin.EARNED)))
                .filter(trust -> trust.micros() > 0 || trust.origin() != Imported.Trust.Origin.EARNED)
                .toList();
    }
}
