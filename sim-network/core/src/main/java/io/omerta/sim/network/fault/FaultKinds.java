package io.omerta.sim.network.fault;

import io.omerta.sim.schema.Extension;
import io.omerta.sim.schema.OpenUnion;
import io.omerta.sim.schema.SchemaNode;
import org.apiguardian.api.API;

/** Kinds of fault that scenarios can name. A new one is a {@link NodeFault} with its keys. */
@API(status = API.Status.STABLE)
public interface FaultKinds extends Extension<Fault> {
    /** A fault of any kind. */
    SchemaNode<Fault> UNION = new OpenUnion<>("a fault", "type", FaultKinds.class);
}
