package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.Decline;
import io.omerta.protocol.money.node.MoneyObserver;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;

/** Passes each statement that enters an honest ledger to the other honest nodes, after the lag that the attacker has chosen. */
final class Relay {

    private final Arena arena;
    private final Map<Struct, BitSet> holders = new LinkedHashMap<>();
    private long lagSeconds;

    Relay(Arena arena) {
        this.arena = arena;
    }

    /** 0 while the attacker leaves gossip alone. */
    long lagSeconds() {
        return lagSeconds;
    }

    void delay(long seconds) {
        lagSeconds = seconds;
        holders.forEach(this::forward); // gossip that is under way is cut off
    }

    MoneyObserver observer(int node) {
        return new MoneyObserver() {
            @Override
            public void heard(Struct statement) {
                BitSet known = holders.computeIfAbsent(statement, first -> new BitSet());
                known.set(node);
                forward(statement, known);
            }

            @Override
            public void declined(PeerId consumer, Decline reason) {
                arena.declines.put(node, reason);
            }
        };
    }

    private void forward(Struct statement, BitSet known) {
        if (known.cardinality() < arena.nodes()) {
            arena.after(lagSeconds, "gossip", () -> {
                for (int node = 0; node < arena.nodes(); node++) {
                    deliver(node, statement, known);
                }
            });
        }
    }

    private void deliver(int node, Struct statement, BitSet known) {
        if (known.get(node)) {
            return;
        }
        if (!arena.isOnline(node)) {
            arena.after(
                    arena.challenge.world().returnSeconds(node, arena.seconds()) - arena.seconds() + 1,
                    "gossip",
                    () -> deliver(node, statement, known));
        } else if (lagSeconds > 0 || !arena.hasGossip()) {
            arena.tell(node, statement);
        }
    }
}
