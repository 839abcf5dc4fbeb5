package io.omerta.protocol.account;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What a witness holds of others' funds, across all sessions, as its chain records it: a reservation while a lock is made or
 * raised, which expires, and a commitment when that is final, until it is released. What a settlement has charged is spent for
 * good, also of a consumer that does not show it. A consumer has reservations of its own funds too, until its chain records
 * the lock itself. Mutable; owned by one chain.
 */
public final class HeldFunds {
    private static final String RESERVATION = "WITNESS_RESERVATION";
    private static final String OWN_RESERVATION = "CONSUMER_RESERVATION";
    private static final String COMMITMENT = "WITNESS_COMMITMENT";
    private static final String RELEASE = "RESERVATION_RELEASED";
    private static final String SETTLEMENT = "SETTLEMENT_COMMITMENT";
    private static final int SEARCHED_MAX = 8;

    /** What is held for one session. Most consumers have one or two at a witness, and each new one is weighed against them all. */
    private static final class Held {
        private final Hash session;
        private @Nullable Held earlier;
        private @Nullable Held later;
        private long reservedMicros;
        private long untilMillis;
        private long committedMicros;
        private long chargedMicros;

        Held(Hash session, @Nullable Held earlier) {
            this.session = session;
            this.earlier = earlier;
        }

        void set(long reserved, long until, long committed, long charged) {
            reservedMicros = reserved;
            untilMillis = until;
            committedMicros = committed;
            chargedMicros = charged;
        }

        long heldMicros(long nowMillis) {
            return nowMillis < untilMillis ? Math.max(reservedMicros, committedMicros) : committedMicros;
        }

        long micros(long nowMillis) {
            return Math.max(heldMicros(nowMillis), chargedMicros);
        }
    }

    /** The latest of each. */
    private final Map<PeerId, Held> byConsumer = new LinkedHashMap<>();

    /** All sessions of the consumers whose list was found to be long. */
    private final Map<PeerId, Map<Hash, Held>> indexes = new TreeMap<>();

    public HeldFunds() {}

    public void observe(Block block) {
        Struct body = block.body();
        if (!(body.get("session_id") instanceof Hash session)) {
            return;
        }
        if (block.type().equals(EscrowReader.LOCK) || block.type().equals(EscrowReader.TOPUP)) {
            release(block.owner(), session);
            return;
        }
        if (!(body.get("consumer") instanceof PeerId consumer)) {
            return;
        }
        switch (block.type()) {
            case RESERVATION, OWN_RESERVATION -> {
                if (body.get("amount") instanceof Value.Int amount
                        && body.get("expires_at") instanceof Value.Timestamp until) {
                    Held held = entered(consumer, session);
                    held.set(amount.value(), until.millis(), held.committedMicros, 0);
                }
            }
            case COMMITMENT -> {
                if (body.get("amount") instanceof Value.Int amount) {
                    entered(consumer, session).set(0, 0, amount.value(), 0);
                }
            }
            case SETTLEMENT -> {
                if (body.get("payment") instanceof Value.Int payment && body.get("burn") instanceof Value.Int burn) {
                    entered(consumer, session).set(0, 0, 0, payment.value() + burn.value());
                }
            }
            case RELEASE -> release(consumer, session);
            default -> {}
        }
    }

    /** Micro-credits that are locked for a session by a final lock. */
    public long committedMicros(PeerId consumer, Hash session) {
        Held held = find(consumer, session);
        return held == null ? 0 : held.committedMicros;
    }

    private @Nullable Held find(PeerId consumer, Hash session) {
        Held held = byConsumer.get(consumer);
        for (int searched = 0; held != null && !held.session.equals(session); held = held.earlier) {
            if (++searched == SEARCHED_MAX) {
                return indexes.computeIfAbsent(consumer, this::index).get(session);
            }
        }
        return held;
    }

    private Map<Hash, Held> index(PeerId consumer) {
        Map<Hash, Held> index = new TreeMap<>();
        for (Held held = byConsumer.get(consumer); held != null; held = held.earlier) {
            index.put(held.session, held);
        }
        return index;
    }

    private Held entered(PeerId consumer, Hash session) {
        Held held = find(consumer, session);
        if (held == null) {
            held = new Held(session, byConsumer.get(consumer));
            byConsumer.put(consumer, held);
            if (held.earlier != null) {
                held.earlier.later = held;
            }
            Map<Hash, Held> index = indexes.get(consumer);
            if (index != null) {
                index.put(session, held);
            }
        }
        return held;
    }

    private void release(PeerId consumer, Hash session) {
        Held held = find(consumer, session);
        if (held == null || held.chargedMicros != 0) {
            return;
        }
        Map<Hash, Held> index = indexes.get(consumer);
        if (index != null) {
            index.remove(session);
        }
        if (held.earlier != null) {
            held.earlier.later = held.later;
        }
        if (held.later != null) {
            held.later.earlier = held.earlier;
        } else if (held.earlier != null) {
            byConsumer.put(consumer, held.earlier);
        } else {
            byConsumer.remove(consumer);
            indexes.remove(consumer);
        }
    }

    /** Micro-credits of a consumer that are held for those sessions, or were charged by them; at most what fits. */
    public long micros(PeerId consumer, Predicate<Hash> sessions, long nowMillis) {
        long micros = 0;
        for (Held held = byConsumer.get(consumer); held != null; held = held.earlier) {
            if (sessions.test(held.session)) {
                micros += Math.min(held.micros(nowMillis), Long.MAX_VALUE - micros);
            }
        }
        return micros;
    }
}
