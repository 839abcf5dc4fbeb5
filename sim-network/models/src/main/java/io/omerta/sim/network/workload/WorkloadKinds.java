package io.omerta.sim.network.workload;

import io.omerta.sim.schema.Extension;
import io.omerta.sim.schema.OpenUnion;
import io.omerta.sim.schema.SchemaNode;
import org.apiguardian.api.API;

/** Kinds of workload that scenarios can name. A new one is a {@link ModelledWorkload} with its keys. */
@API(status = API.Status.STABLE)
public interface WorkloadKinds extends Extension<WorkloadSpec> {
    /** A workload of any kind. */
    SchemaNode<WorkloadSpec> UNION = new OpenUnion<>("a workload", "type", WorkloadKinds.class);
}
