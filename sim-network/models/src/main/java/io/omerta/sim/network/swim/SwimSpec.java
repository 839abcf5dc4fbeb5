package io.omerta.sim.network.swim;

import io.omerta.sim.network.workload.ModelledWorkload;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.study.ReplicationModel;

/**
 * Members of one group.
 *
 * @param periodNanos time in which a member probes one other
 * @param timeoutNanos how long it waits for an answer before it asks others to probe
 * @param helpers how many others it asks
 * @param suspicionPeriods periods that a suspect has to say that it lives; 0 to take it for failed at once
 * @param updates news that a message carries
 */
public record SwimSpec(long periodNanos, long timeoutNanos, int helpers, int suspicionPeriods, int updates)
        implements ModelledWorkload {
    @Override
    public String type() {
        return "swim";
    }

    @Override
    public ReplicationModel model(WorkloadContext context) {
        return new SwimModel(this, context.network(), context.streams());
    }
}
