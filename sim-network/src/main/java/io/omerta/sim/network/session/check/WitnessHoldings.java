package io.omerta.sim.network.session.check;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the chains of witnesses say that they hold of others' funds, and what they charged by settlements: an account of its
 * own, apart from the nodes'. Several checks may share it: each shows it every block, and it takes each once.
 */
public final class WitnessHoldings {
    /** A key with its methods written out: those that Java gives a record are slow until its second compiler has them. */
    private record Name(int node, PeerId consumer) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Name that && node == that.node && consumer.equals(that.consumer);
        }

        @Override
        public int hashCode() {
            return node + consumer.hashCode();
        }
    }

    /**
     * Funds held or charged.
     *
     * @param untilMillis after which a promise is void; a commitment holds until it is released
     * @param sinceNanos virtual time of the first block about it
     * @param isCharged whether they are spent, and never held again
     */
    record Held(int node, Hash session, long micros, long untilMillis, long sinceNanos, boolean isCharged) {
        boolean isLive(long nowMillis) {
            return nowMillis < untilMillis;
        }
    }

    /** By witness and consumer, then by session. */
    private final Map<Name, Map<Hash, Held>> held = new LinkedHashMap<>();

    /** Sessions whose consumer's chain proves that a quorum has let go of the lock. */
    private final Set<Hash> released = new LinkedHashSet<>();

    private @Nullable SignedBlock last;

    @SuppressWarnings("ReferenceEquality")
    void observe(SignedBlock block) {
        if (block == last) {
            return;
        }
        last = block;
        Hash session = block.session();
        if (session != null && block.block().type().equals("BALANCE_RELEASE")) {
            released.add(session);
        }
        if (session == null || !(block.block().body().get("consumer") instanceof PeerId consumer)) {
            return;
        }
        Name name = new Name(block.node(), consumer);
        switch (block.block().type()) {
            case "WITNESS_RESERVATION" -> reserve(name, session, block);
            case "WITNESS_COMMITMENT" -> put(name, session, block, block.number("amount"), Long.MAX_VALUE, false);
            case "SETTLEMENT_COMMITMENT" -> put(
                    name, session, block, block.number("payment") + block.number("burn"), Long.MAX_VALUE, true);
            case "RESERVATION_RELEASED" -> release(name, session);
            default -> {}
        }
    }

    /** A reservation beside a commitment is for a top-up: the larger counts, for as long as the commitment. */
    private void reserve(Name name, Hash session, SignedBlock block) {
        Held before = of(name).get(session);
        long micros = block.number("amount");
        if (before != null && before.untilMillis() == Long.MAX_VALUE) {
            put(name, session, block, Math.max(before.micros(), micros), Long.MAX_VALUE, false);
        } else if (block.block().body().get("expires_at") instanceof Value.Timestamp until) {
            put(name, session, block, micros, until.millis(), false);
        }
    }

    private void release(Name name, Hash session) {
        Held before = of(name).get(session);
        if (before != null && !before.isCharged()) {
            of(name).remove(session);
        }
    }

    private void put(Name name, Hash session, SignedBlock block, long micros, long untilMillis, boolean isCharged) {
        Map<Hash, Held> sessions = of(name);
        Held before = sessions.get(session);
        long since = before == null ? block.timeNanos() : before.sinceNanos();
        sessions.put(session, new Held(name.node(), session, micros, untilMillis, since, isCharged));
    }

    private Map<Hash, Held> of(Name name) {
        return held.computeIfAbsent(name, any -> new TreeMap<>());
    }

    /**
     * Micro-credits that a witness holds of a consumer, or has charged it. What it still holds for a lock whose release is
     * on the consumer's chain, it promises to nobody.
     */
    long micros(int node, PeerId consumer, long nowMillis) {
        long micros = 0;
        for (Held each : of(new Name(node, consumer)).values()) {
            if (each.isLive(nowMillis) && (each.isCharged() || !released.contains(each.session()))) {
                micros = Math.addExact(micros, each.micros());
            }
        }
        return micros;
    }

    /** What is held and not charged. */
    List<Held> uncharged() {
        return held.values().stream()
                .flatMap(sessions -> sessions.values().stream())
                .filter(each -> !each.isCharged())
                .sorted(Comparator.comparingLong(Held::sinceNanos))
                .toList();
    }
}
