package io.omerta.sim.network.session;

import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.Network;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Whether a consumer reaches its machine. Its tunnel leads through the provider's node, and is not simulated message
 * by message: it is there or not.
 */
final class MachineReach implements SessionListener {
    /** For so long after its last answer a live consumer takes a machine for reached. */
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(35);

    private final Network network;
    private final SessionPopulation population;
    private final BitSet closedLids = new BitSet();

    /** Sessions that their providers have ended. */
    private final Set<Hash> deleted = new LinkedHashSet<>();

    /** When the consumers of sessions that go on have last found the way open. */
    private final Map<Hash, Long> openNanos = new LinkedHashMap<>();

    MachineReach(Network network, SessionPopulation population) {
        this.network = network;
        this.population = population;
    }

    /** Nobody reaches a machine on a laptop whose lid is closed. */
    void lid(int node, boolean isOpen) {
        closedLids.set(node, !isOpen);
    }

    boolean reaches(int consumer, Hash session, PeerId provider) {
        int node = population.addressOr(provider, -1);
        if (node < 0) {
            return true;
        }
        if (!population.serves(provider) || closedLids.get(node) || deleted.contains(session)) {
            return false;
        }
        long now = network.kernel().now();
        if (isOpen(consumer, node)) {
            openNanos.put(session, now);
        }
        return now - openNanos.getOrDefault(session, now - FRESH_NANOS) < FRESH_NANOS;
    }

    /** Whether the two can talk at this moment. */
    boolean isOpen(int consumer, int provider) {
        return !closedLids.get(consumer)
                && !closedLids.get(provider)
                && network.getsThrough(consumer, provider)
                && network.getsThrough(provider, consumer);
    }

    @Override
    public void stepped(long timeNanos, int node, SessionKey session, MachineInput input, Outcome outcome) {
        if (outcome.next().state().terminal()
                && session.transaction().equals("01@2")
                && session.role().equals("Provider")) {
            deleted.add(session.session());
            openNanos.remove(session.session());
        }
    }

    @Override
    public void retire(Hash session) {
        deleted.remove(session);
    }
}
