package io.omerta.scenarios.load.session;

import io.omerta.sim.network.workload.WorkloadKinds;
import io.omerta.sim.network.workload.WorkloadSpec;
import io.omerta.sim.schema.UnionSchema;
import java.util.List;

/** Declares sessions of the protocol as a workload. */
public final class SessionKinds implements WorkloadKinds {
    @Override
    public List<UnionSchema.Kind<? extends WorkloadSpec>> kinds() {
        return List.of(SessionsSchema.KIND);
    }
}
