package io.omerta.sim.network.workload;

import io.omerta.sim.study.ReplicationModel;
import org.apiguardian.api.API;

/** A workload that makes its own model: all that one needs to be named in a scenario, beside its keys. Immutable. */
@API(status = API.Status.STABLE)
public non-sealed interface ModelledWorkload extends WorkloadSpec {
    /** What the nodes of one replication do; everything in it follows from this description and the context. */
    ReplicationModel model(WorkloadContext context);

    /** Whether it goes on for ever, so that a scenario needs a duration; as most do. */
    @Override
    default boolean isEndless() {
        return true;
    }

    /** Whether its models check properties, see {@link ReplicationModel#checks()}, which hunts can try to violate. */
    default boolean hasProperties() {
        return false;
    }

    /** A workload without a class of its own. */
    static ModelledWorkload of(String type, Maker maker) {
        return new ModelledWorkload() {
            @Override
            public String type() {
                return type;
            }

            @Override
            public ReplicationModel model(WorkloadContext context) {
                return maker.model(context);
            }
        };
    }

    /** Makes the model of one replication. */
    @FunctionalInterface
    interface Maker {
        ReplicationModel model(WorkloadContext context);
    }
}
