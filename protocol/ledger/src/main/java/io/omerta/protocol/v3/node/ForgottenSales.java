package io.omerta.protocol.v3.node;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.Hash;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The locks for which a restored provider may have served more than its backup says. {@link Provider} charges an estimate for each. */
final class ForgottenSales {
    /** A lock's start is by its consumer's clock, which may be wrong by this much. */
    private static final long CLOCK_ERROR_MILLIS = 60 * Millis.MINUTE;

    private static final String RESTORED = "restored";

    private final Map<String, Long> times;

    /** What the backup or a closing shows to have been served. */
    private final Map<Hash, Long> knownMicros;

    ForgottenSales(Store store) {
        this.times = store.summary("provider.times", Codec.TEXT, Codec.LONG);
        this.knownMicros = store.summary("provider.forgotten", Codec.HASH, Codec.LONG);
    }

    static long latestStartMillis(MoneyLock lock) {
        return lock.startSeconds() * Millis.SECOND + CLOCK_ERROR_MILLIS;
    }

    void restored(long nowMillis) {
        times.put(RESTORED, nowMillis);
    }

    @Nullable
    Long restoredMillis() {
        return times.get(RESTORED);
    }

    boolean beganBeforeRestore(MoneyLock lock) {
        Long restoredMillis = restoredMillis();
        return restoredMillis != null && lock.startSeconds() * Millis.SECOND < restoredMillis + CLOCK_ERROR_MILLIS;
    }

    boolean has(Hash lock) {
        return knownMicros.containsKey(lock);
    }

    List<Hash> locks() {
        return List.copyOf(knownMicros.keySet());
    }

    void add(Hash lock, long servedMicros) {
        knownMicros.putIfAbsent(lock, servedMicros);
    }

    /** Returns the most that is now known to have been served. */
    long closed(Hash lock, long totalMicros) {
        return knownMicros.merge(lock, totalMicros, Math::max);
    }

    /** Returns what was known to have been served; null if the lock was not among these. */
    @Nullable
    Long remove(Hash lock) {
        return knownMicros.remove(lock);
    }
}
