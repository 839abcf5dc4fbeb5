package io.omerta.sim.network.session;

import io.omerta.protocol.machine.MachineEffect;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.wire.Hash;
import io.omerta.sim.stats.Observation;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** What faulty nodes did, so that a run in which no attack was made does not pass for one that resisted it. */
final class FaultyMarks {

    private record Done(int node, Hash session) {}

    /** A request for a lock is repeated until it is answered. */
    private final Set<Done> locks = new LinkedHashSet<>();

    /** A machine of a faulty node took a step. */
    void count(int node, Hash session, Outcome outcome) {
        for (MachineEffect effect : outcome.effects()) {
            if (effect instanceof MachineEffect.Send send
                    && send.message().name().equals("LOCK_REQUEST")) {
                locks.add(new Done(node, session));
            }
        }
    }

    List<Observation> observations() {
        return List.of(new Observation("sessions.faulty.locks", "locks that faulty nodes asked for", "", locks.size()));
    }
}
