package io.omerta.sim.network.session.check;

import io.omerta.protocol.machine.MachineView;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Price;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Values service at the price that its provider offered. The consumer writes the lock, so a check that took the lock's price would
 * trust the very guard that it tests. Only a session whose offer was not observed is valued by its lock.
 */
public final class OfferedPrices {
    private final Map<Hash, Long> hourlyMicros = new LinkedHashMap<>();

    /** A state machine has taken a step. */
    public void observe(SessionKey key, MachineView machine) {
        if (key.transaction().equals("00@2")
                && key.role().equals("Provider")
                && machine.state().name().equals("SERVING")
                && machine.variable("offer") instanceof Struct offer) {
            hourlyMicros.put(key.session(), number(offer.get("rate")));
        }
    }

    /** A session will take no more steps. */
    public void retire(Hash session) {
        hourlyMicros.remove(session);
    }

    /** The price of an hour. */
    public long hourlyMicros(Hash session, Struct lock) {
        return hourlyMicros.getOrDefault(session, number(lock.get("rate")));
    }

    /** What some seconds of a session are worth, even if its lock holds less. */
    long worthMicros(Hash session, Struct lock, long seconds) {
        long mostMicros = hourlyMicros.containsKey(session) ? MoneyTerms.AMOUNT_MAX : number(lock.get("amount"));
        return Price.ofSeconds(seconds, hourlyMicros(session, lock), mostMicros);
    }

    /** What a provider of transaction 01 has served by its own count. Its last seconds show only in what it is owed. */
    public long servedMicros(Hash session, MachineView provider) {
        return provider.variable("lock") instanceof Struct lock
                ? Math.max(
                        number(provider.variable("owed")),
                        worthMicros(session, lock, number(provider.variable("count")) / 1_000))
                : 0;
    }

    private static long number(@Nullable Value value) {
        return value instanceof Value.Int number ? number.value() : 0;
    }
}
