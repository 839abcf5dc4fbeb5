package io.omerta.sim.network.club;

import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.fault.Fault;
import java.util.List;

/** When the scenario's faults act, on whichever node. A club's plan knows nothing of them, so its deadlines hold only without them. */
record Disturbances(List<Fault> faults) {
    /** The audit waits no longer for a fault to end. */
    private static final long AWAITED_NANOS_MAX = 365 * VirtualTime.DAY;

    private static long endNanos(Fault fault) {
        return fault.healedAt() + Math.min(fault.lingerNanos(), Fault.FOREVER - fault.healedAt());
    }

    /** Whether no fault acts in a period. */
    boolean spare(long fromNanos, long untilNanos) {
        return faults.stream().noneMatch(fault -> fault.at() < untilNanos && endNanos(fault) > fromNanos);
    }

    /** From when on no fault acts, of those for which the audit waits. */
    int healedMinute() {
        long nanos = faults.stream()
                .mapToLong(Disturbances::endNanos)
                .filter(end -> end <= AWAITED_NANOS_MAX)
                .max()
                .orElse(0);
        return (int) Math.ceilDiv(nanos, VirtualTime.MINUTE);
    }
}
