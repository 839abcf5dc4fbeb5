package io.omerta.sim.network.overlay;

import io.omerta.sim.network.region.NetworkPreset;
import java.util.List;
import org.apiguardian.api.API;

/** An overlay as declared, to be completed when preset and nodes are known. */
@FunctionalInterface
@API(status = API.Status.STABLE)
public interface OverlayRule {
    /** Completes the overlay and reports what does not fit. */
    OverlaySpec complete(NetworkPreset preset, int nodes);

    /**
     * The nodes, if the overlay has names of its own for them; otherwise empty.
     *
     * @param count how many numbered nodes the scenario has; 0 if it leaves the nodes to the overlay
     */
    default List<String> nodeIds(NetworkPreset preset, int count) {
        return List.of();
    }
}
