package io.omerta.sim.network.kademlia;

import io.omerta.sim.network.workload.ModelledWorkload;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.study.ReplicationModel;

/**
 * Nodes that look each other up.
 *
 * @param lookups how many there are
 * @param intervalNanos mean time between two
 * @param bucket contacts that a node keeps for each distance, and closest nodes that it asks and tells: k
 * @param parallel nodes asked at the same time: alpha
 * @param timeoutNanos how long an answer is waited for
 * @param silent share of nodes that never answer
 */
public record KademliaSpec(int lookups, long intervalNanos, int bucket, int parallel, long timeoutNanos, double silent)
        implements ModelledWorkload {
    @Override
    public String type() {
        return "kademlia";
    }

    @Override
    public boolean isEndless() {
        return false;
    }

    @Override
    public ReplicationModel model(WorkloadContext context) {
        return new KademliaModel(this, context.network(), context.streams());
    }
}
