package io.omerta.scenarios.hunt;

import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.sim.kernel.EventKernel;

/** Sees the messages of a run as they arrive. */
interface MessageWatch extends ScenarioReplication.TraceWatch {
    void arrived(long nanos, int node);

    @Override
    default AutoCloseable watch(int replication, EventKernel kernel) {
        kernel.trace().observe((index, time, source, counter, type, target, a, b, c) -> {
            // Source 0 is control, and a node's own events are its timers.
            if (source > 0 && source - 1 != target) {
                arrived(time, target);
            }
        });
        return () -> {};
    }
}
