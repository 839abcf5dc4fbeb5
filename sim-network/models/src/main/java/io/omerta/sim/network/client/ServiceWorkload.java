package io.omerta.sim.network.client;

import io.omerta.sim.network.workload.ModelledWorkload;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.study.ReplicationModel;
import java.util.function.BiFunction;

/** See {@link ServiceModel#workload}. */
record ServiceWorkload(String type, ClientsSpec clients, BiFunction<ClientsSpec, WorkloadContext, ServiceModel> maker)
        implements ModelledWorkload, ClientsSpec.Source {
    @Override
    public ReplicationModel model(WorkloadContext context) {
        return maker.apply(clients, context);
    }

    @Override
    public boolean isEndless() {
        return false;
    }

    @Override
    public boolean hasProperties() {
        return true;
    }

    @Override
    public boolean hasRecoveryPhase() {
        return true;
    }
}
