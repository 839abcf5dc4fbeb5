package io.omerta.scenarios.load.session;

import io.omerta.sim.network.workload.WorkloadKinds;
import io.omerta.sim.network.workload.WorkloadSpec;
import io.omerta.sim.schema.UnionSchema;
import java.util.List;

/** Declares the workloads that run sessions of the protocol. */
public final class SessionKinds implements WorkloadKinds {
    @Override
    public List<UnionSchema.Kind<? extends WorkloadSpec>> kinds() {
        return List.of(SessionsSchema.KIND, ClubSchema.KIND);
    }
}
