package io.omerta.scenarios.load.session;

import io.omerta.sim.network.workload.WorkloadKinds;
import io.omerta.sim.network.workload.WorkloadSpec;
import io.omerta.sim.schema.UnionSchema;
import java.util.List;

/** Declares drawn clubs as a workload. A plug-in of the same name takes precedence. */
public final class ClubKinds implements WorkloadKinds {
    @Override
    public List<UnionSchema.Kind<? extends WorkloadSpec>> kinds() {
        return List.of(ClubSchema.KIND);
    }

    @Override
    public boolean yieldsItsNames() {
        return true;
    }
}
