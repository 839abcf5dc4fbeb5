package io.omerta.sim.economics.study;

import io.omerta.sim.schema.Extension;
import io.omerta.sim.schema.OpenUnion;
import io.omerta.sim.schema.SchemaNode;
import org.apiguardian.api.API;

/** Kinds of economic study that scenarios can name. */
@API(status = API.Status.STABLE)
public interface StudyKinds extends Extension<EconomicStudy> {
    /** A study of any kind. */
    SchemaNode<EconomicStudy> UNION = new OpenUnion<>("an economic study", "type", StudyKinds.class);
}
