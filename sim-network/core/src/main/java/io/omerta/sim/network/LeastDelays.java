package io.omerta.sim.network;

import io.omerta.sim.network.delay.PropagationDelays;
import io.omerta.sim.network.region.NodePopulation;
import java.util.List;
import java.util.TreeMap;

/** How long a datagram from each node takes at least until it enters a queue that other senders use. Faults only add to that. */
final class LeastDelays {
    private final long[] byNode;

    LeastDelays(NodePopulation population, PropagationDelays delays, List<PathOverride> overrides) {
        byNode = new long[population.nodes()];
        if (population.preset().routes() != null) {
            return; // the first edge of a topology is shared at once
        }
        TreeMap<Integer, Long> leastAccess = new TreeMap<>();
        for (int node = 0; node < byNode.length; node++) {
            leastAccess.merge(population.regionOf(node), population.addedDelayNanos(node), Math::min);
        }
        long[] byRegion = new long[delays.regions()];
        for (int from : leastAccess.keySet()) {
            byRegion[from] = leastAccess.entrySet().stream()
                    .mapToLong(to -> delays.minimumNanos(from, to.getKey()) + to.getValue())
                    .min()
                    .orElseThrow();
        }
        for (int node = 0; node < byNode.length; node++) {
            byNode[node] = population.addedDelayNanos(node) + byRegion[population.regionOf(node)];
        }
        for (PathOverride path : overrides) {
            if (path.delayNanos() >= 0) {
                byNode[path.from()] = Math.min(byNode[path.from()], path.delayNanos());
            }
        }
    }

    long nanos(int from) {
        return byNode[from];
    }
}
