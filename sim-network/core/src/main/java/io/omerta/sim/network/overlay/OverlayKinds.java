package io.omerta.sim.network.overlay;

import io.omerta.sim.schema.Extension;
import io.omerta.sim.schema.OpenUnion;
import io.omerta.sim.schema.SchemaNode;
import org.apiguardian.api.API;

/** Kinds of overlay that scenarios can name. */
@API(status = API.Status.STABLE)
public interface OverlayKinds extends Extension<OverlayRule> {
    /** An overlay of any kind. */
    SchemaNode<OverlayRule> UNION = new OpenUnion<>("an overlay", "type", OverlayKinds.class);
}
