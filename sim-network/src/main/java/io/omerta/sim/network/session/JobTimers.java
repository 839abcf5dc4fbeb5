package io.omerta.sim.network.session;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.world.World;
import java.util.Objects;

/** The timers of simulated jobs and their providers. They also fire while their node is down. */
final class JobTimers {
    private final EventKernel kernel;
    private final int type;

    JobTimers(EventKernel kernel) {
        this.kernel = kernel;
        this.type = kernel.eventType(
                "job: timer", (target, source, a, b, c, body) -> ((Runnable) Objects.requireNonNull(body)).run());
    }

    long nowMillis() {
        return World.clockMillis(kernel.now());
    }

    /** Does nothing for a time beyond the end of the clock. */
    void after(int node, long nanos, Runnable action) {
        if (nanos <= EventKernel.MAX_TIME_NANOS - kernel.now()) {
            kernel.schedule(kernel.now() + nanos, 0, type, node, 0, 0, 0, action);
        }
    }
}
