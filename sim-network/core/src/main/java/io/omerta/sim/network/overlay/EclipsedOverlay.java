package io.omerta.sim.network.overlay;

import io.omerta.sim.network.overlay.OverlaySpec.Link;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** An overlay in which some nodes know nobody but an adversary (Heilman et al., "Eclipse Attacks on Bitcoin's Peer-to-Peer Network", 2015). */
public final class EclipsedOverlay {
    private EclipsedOverlay() {}

    /**
     * The links of an overlay but for those of the victims, each of which is linked to all nodes of the adversary instead.
     *
     * @param wanted the victims. Where they include all nodes of the adversary, those are none
     * @param adversary his nodes; any other that is a victim is none of them
     */
    public static Overlay of(Overlay overlay, BitSet wanted, BitSet adversary) {
        BitSet by = (BitSet) adversary.clone();
        by.andNot(wanted);
        if (by.isEmpty()) {
            by = adversary;
        }
        BitSet victims = (BitSet) wanted.clone();
        victims.andNot(by);
        List<Link> links = new ArrayList<>();
        for (int node = 0; node < overlay.nodes(); node++) {
            for (int i = 0; i < overlay.degree(node); i++) {
                int neighbour = overlay.neighbour(node, i);
                if (node < neighbour && !victims.get(node) && !victims.get(neighbour)) {
                    links.add(new Link(node, neighbour));
                }
            }
        }
        BitSet attackers = by;
        victims.stream().forEach(victim -> attackers.stream().forEach(node -> links.add(new Link(victim, node))));
        return ExplicitGraph.build(new OverlaySpec.Explicit(links), overlay.nodes());
    }
}
