package io.omerta.importer;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A lock whose last claim came too late holds that amount for ever, and a jury may have added it to the payee's balance instead. The
 * books then have more than the network's money. This finds the locks that the excess has paid already.
 */
final class LateLocks {
    record Late(Hash id, PeerId payee, long heldMicros) {}

    private final Map<Hash, Long> paidMicros = new TreeMap<>();
    private long excessMicros;

    /** @param gainsMicros what juries have added to each account, as far as no checkpoint has hidden it */
    LateLocks(List<Late> locks, long excessMicros, Map<PeerId, Long> gainsMicros) {
        this.excessMicros = excessMicros;
        Map<PeerId, Long> gains = new TreeMap<>(gainsMicros);
        for (Late lock : locks) {
            gains.computeIfPresent(lock.payee(), (payee, gain) -> gain - pay(lock, gain));
        }
        // Without a record of the payee, the amount is the best evidence. In the end the sum must be right, and a payee
        // that then has less than before sees it in its status.
        locks.stream()
                .filter(lock -> restMicros(lock) == this.excessMicros)
                .findFirst()
                .ifPresent(lock -> pay(lock, Long.MAX_VALUE));
        locks.forEach(lock -> pay(lock, Long.MAX_VALUE));
    }

    private long restMicros(Late lock) {
        return lock.heldMicros() - paidMicros(lock.id());
    }

    private long pay(Late lock, long microsMax) {
        long micros = Math.clamp(Math.min(excessMicros, microsMax), 0, restMicros(lock));
        excessMicros -= micros;
        paidMicros.merge(lock.id(), micros, Long::sum);
        return micros;
    }

    /** What a jury has paid in place of a lock. */
    long paidMicros(Hash lock) {
        return paidMicros.getOrDefault(lock, 0L);
    }
}
