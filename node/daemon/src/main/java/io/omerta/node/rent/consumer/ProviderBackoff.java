package io.omerta.node.rent.consumer;

import io.omerta.node.rent.offer.Offer;
import io.omerta.protocol.wire.PeerId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Providers that took a reservation of late, and from whom no machine came. They are asked last: else the cheapest one could make
 * every request fail. For use by several threads.
 */
public final class ProviderBackoff {
    /** Not for long: the fault may have been the consumer's, and the others are dearer. */
    private static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(15);

    private final Map<PeerId, Long> sinceNanos = new ConcurrentHashMap<>();

    public void add(PeerId provider, long nowNanos) {
        sinceNanos.put(provider, nowNanos);
    }

    /** The other providers first, in the order that they had; then these, the latest last. */
    public List<Offer> last(List<Offer> offers, long nowNanos) {
        sinceNanos.values().removeIf(since -> nowNanos - since >= KEPT_NANOS);
        Map<PeerId, Long> now = Map.copyOf(sinceNanos);
        return offers.stream()
                .sorted(Comparator.comparingLong(
                        offer -> now.getOrDefault(offer.provider(), nowNanos - KEPT_NANOS) - nowNanos))
                .toList();
    }
}
