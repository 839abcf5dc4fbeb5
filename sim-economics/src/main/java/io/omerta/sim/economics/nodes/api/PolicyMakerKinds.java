package io.omerta.sim.economics.nodes.api;

import io.omerta.sim.schema.Extension;
import io.omerta.sim.schema.OpenUnion;
import io.omerta.sim.schema.SchemaNode;
import org.apiguardian.api.API;

/** What a scenario can name under {@code economy.policy.decides}. */
@API(status = API.Status.INTERNAL)
public interface PolicyMakerKinds extends Extension<PolicyMakerSpec> {
    /** A policy maker of any kind. */
    SchemaNode<PolicyMakerSpec> UNION = new OpenUnion<>("a policy maker", "type", PolicyMakerKinds.class);
}
