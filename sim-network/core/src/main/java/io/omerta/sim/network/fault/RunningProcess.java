package io.omerta.sim.network.fault;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;

/**
 * A process that runs as a fault.
 *
 * @param number place of the fault in its list
 * @param kind for traces
 * @param endNanos when it ends; beyond the last time that can be scheduled for never
 */
record RunningProcess(EventKernel kernel, RandomStreams streams, int number, String kind, long endNanos)
        implements ProcessFault.Schedule {
    @Override
    public long now() {
        return kernel.now();
    }

    @Override
    public void after(long nanos, Runnable action) {
        if (nanos < Math.min(endNanos, EventKernel.MAX_TIME_NANOS) - kernel.now()) {
            kernel.scheduleControl(kernel.now() + nanos, kind, action);
        }
    }

    @Override
    public void atEnd(Runnable action) {
        if (endNanos <= EventKernel.MAX_TIME_NANOS) {
            kernel.scheduleControl(endNanos, kind + " ends", action);
        }
    }

    @Override
    public RandomStream stream(int node) {
        return streams.stream("fault.process." + number, node);
    }
}
