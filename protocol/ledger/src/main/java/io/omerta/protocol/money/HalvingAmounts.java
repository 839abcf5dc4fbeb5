package io.omerta.protocol.money;

import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** An amount for each peer, halved at fixed times of the calendar. */
final class HalvingAmounts {
    private record Amount(long micros, long period) {}

    private final Map<PeerId, Amount> amounts = new LinkedHashMap<>();

    private final long halfLifeSeconds;

    HalvingAmounts(long halfLifeSeconds) {
        this.halfLifeSeconds = halfLifeSeconds;
    }

    private long period(long seconds) {
        return Math.floorDiv(seconds, halfLifeSeconds);
    }

    void add(PeerId peer, long micros, long nowSeconds) {
        amounts.put(peer, new Amount(Amounts.plus(micros(peer, nowSeconds), micros), period(nowSeconds)));
    }

    void remove(PeerId peer) {
        amounts.remove(peer);
    }

    long micros(PeerId peer, long nowSeconds) {
        Amount amount = amounts.get(peer);
        return amount == null
                ? 0
                : amount.micros() >> Math.max(0, Math.min(Long.SIZE - 1, period(nowSeconds) - amount.period()));
    }

    Set<PeerId> peers() {
        return amounts.keySet();
    }
}
