package io.omerta.sim.network.workload;

import io.omerta.sim.network.Network;
import io.omerta.sim.network.overlay.Overlay;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.study.ReplicationModel;
import java.util.List;

/** What the nodes of one replication do. */
public interface Workload extends ReplicationModel {
    /**
     * The workload that a specification describes, of those that are a model of their own in this package.
     *
     * @deprecated {@link ModelledWorkload#model} makes any workload
     */
    @Deprecated
    static Workload of(WorkloadSpec spec, Network network, Overlay overlay, RandomStreams streams) {
        if (spec instanceof ModelledWorkload modelled
                && modelled.model(new WorkloadContext(network, overlay, streams, List.of()))
                        instanceof Workload workload) {
            return workload;
        }
        throw new IllegalStateException("no workload for " + spec);
    }
}
