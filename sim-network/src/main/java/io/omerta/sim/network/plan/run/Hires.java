package io.omerta.sim.network.plan.run;

import io.omerta.protocol.machine.MachineView;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Rentals between honest nodes. Their owners begin them, and the nodes do the rest. */
final class Hires {
    /** One rental. */
    static final class Hire {
        final int consumer;
        final int provider;

        /** Null until the consumer has signed it. */
        @Nullable
        MoneyLock lock;

        /** The highest receipt that the provider has had. */
        long owedMicros;

        String refusal = "the provider never began";

        private Hire(int consumer, int provider) {
            this.consumer = consumer;
            this.provider = provider;
        }
    }

    private final Arena arena;
    private final Map<Hash, Hire> hires = new LinkedHashMap<>();
    private final Set<Hash> started = new TreeSet<>();

    Hires(Arena arena) {
        this.arena = arena;
    }

    Collection<Hire> all() {
        return hires.values();
    }

    boolean contains(Hash session) {
        return hires.containsKey(session);
    }

    Hire begin(int consumer, int provider, long seconds) {
        ByteString salt = ByteString.of(
                arena.members.hash(new Text("hire " + hires.size())).toByteArray());
        Hash session = SessionId.of(arena.members.peer(consumer), salt, arena.members.hasher);
        Hire hire = new Hire(consumer, provider);
        hires.put(session, hire);
        arena.trigger(
                consumer,
                new SessionKey(ShippedTransactions.MONEY_LOCK.id(), session, "Consumer"),
                "lock",
                salt,
                arena.members.peer(provider),
                new Value.Int(arena.priceMicros(seconds)),
                new Value.Int(arena.challenge.world().rateMicros()),
                new Value.Timestamp(1000 * (arena.clockSeconds() + seconds)),
                ValueList.EMPTY);
        return hire;
    }

    /** A state machine of an honest node has made a step. */
    void observe(int node, SessionKey key, MachineView machine) {
        Hire hire = hires.get(key.session());
        if (hire == null) {
            return;
        }
        if (node == hire.consumer && key.transaction().equals(ShippedTransactions.MONEY_LOCK.id())) {
            if (machine.variable("reason") instanceof Text reason) {
                hire.refusal = reason.text();
            } else if (machine.variable("lock") instanceof Struct lock) {
                hire.lock = arena.members.reader.lock(lock);
            }
        } else if (node == hire.provider && key.transaction().equals(ShippedTransactions.METERING.id())) {
            if (machine.variable("total") instanceof Value.Int total) {
                hire.owedMicros = Math.max(hire.owedMicros, total.value());
            }
            if (machine.state().name().equals("STARTING") && started.add(key.session())) {
                arena.trigger(
                        node,
                        key,
                        "ready",
                        arena.members.peer(node),
                        AttackerSessions.TUNNEL_KEY,
                        AttackerSessions.ENDPOINT);
            }
        }
    }
}
