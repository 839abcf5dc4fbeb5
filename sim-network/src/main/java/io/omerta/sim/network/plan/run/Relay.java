package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.Decline;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.sim.network.plan.Challenge;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Passes each statement that enters an honest ledger to the other honest nodes, after the lag that the attacker has chosen. */
final class Relay {

    /**
     * Where and when a statement first entered an honest ledger.
     *
     * @param receivedSeconds when it entered each ledger that has it
     */
    record Origin(Struct statement, int node, long seconds, Map<Integer, Long> receivedSeconds) {}

    private final V2Arena arena;
    private final Map<Struct, Origin> origins = new LinkedHashMap<>();
    private final Map<Struct, BitSet> holders = new LinkedHashMap<>();
    private long lagSeconds;
    private long lagMaxSeconds;

    Relay(V2Arena arena) {
        this.arena = arena;
    }

    /** 0 while the attacker leaves gossip alone. */
    long lagSeconds() {
        return lagSeconds;
    }

    Collection<Origin> origins() {
        return origins.values();
    }

    /** What gossip could do in the run so far. */
    Reach reach() {
        return new Reach(arena.challenge.world(), lagMaxSeconds, arena.seconds());
    }

    void delay(long seconds) {
        lagMaxSeconds = Math.max(lagMaxSeconds, seconds);
        lagSeconds = seconds;
        holders.forEach(this::forward); // gossip that is under way is cut off
    }

    MoneyObserver observer(int node) {
        return new MoneyObserver() {
            @Override
            public void heard(Struct statement) {
                BitSet known = holders.computeIfAbsent(statement, first -> new BitSet());
                origins.computeIfAbsent(statement, first -> new Origin(first, node, arena.seconds(), new TreeMap<>()))
                        .receivedSeconds()
                        .putIfAbsent(node, arena.seconds());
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
            long sent = arena.seconds();
            arena.after(lagSeconds, "gossip", () -> {
                for (int node = 0; node < arena.nodes(); node++) {
                    deliver(node, statement, known, sent);
                }
            });
        }
    }

    private void deliver(int node, Struct statement, BitSet known, long sentSeconds) {
        if (known.get(node)) {
            return;
        }
        Challenge.World world = arena.challenge.world();
        long now = arena.seconds();
        if (!arena.isOnline(node) || !(meets(node, known, sentSeconds) || meets(node, known, now))) {
            long back = (arena.isOnline(node) ? known.stream() : IntStream.of(node))
                    .mapToLong(absent -> world.returnSeconds(absent, now))
                    .min()
                    .orElseThrow();
            if (back != Challenge.Offline.NEVER) {
                arena.after(back - now + 1, "gossip", () -> deliver(node, statement, known, back));
            }
        } else if (lagSeconds > 0 || !arena.hasGossip()) {
            arena.tell(node, statement);
        }
    }

    /** Nodes that are offline pass nothing on, except in the campaigns of earlier versions. */
    private boolean meets(int node, BitSet holders, long seconds) {
        Challenge.World world = arena.challenge.world();
        if (arena.challenge.version() < 3) {
            return true;
        }
        return world.isOnline(node, seconds, seconds)
                && holders.stream().anyMatch(holder -> world.isOnline(holder, seconds, seconds));
    }
}
