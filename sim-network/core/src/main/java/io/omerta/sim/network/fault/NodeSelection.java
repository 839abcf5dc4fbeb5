package io.omerta.sim.network.fault;

import io.omerta.sim.network.region.AccessType;
import io.omerta.sim.network.region.NetworkPreset;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.network.region.Region;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Turns selectors into nodes. */
public final class NodeSelection {
    private final NodePopulation population;

    public NodeSelection(NodePopulation population) {
        this.population = population;
    }

    /** The population with groups that have names; each draws from a stream of its own, by its name. */
    public static NodePopulation grouped(
            NodePopulation population, Map<String, NodeSelector> groups, RandomStreams streams) {
        if (groups.isEmpty()) {
            return population;
        }
        Map<String, BitSet> members = new LinkedHashMap<>();
        groups.forEach((name, selector) -> members.put(
                name, new NodeSelection(population).select(selector, streams.stream("group." + name), new BitSet())));
        return population.withGroups(members);
    }

    int nodes() {
        return population.nodes();
    }

    /**
     * @param stream for selectors that draw
     * @param taken nodes that earlier groups hold, for {@link NodeSelector.Others}
     */
    public BitSet select(NodeSelector selector, RandomStream stream, BitSet taken) {
        int nodes = population.nodes();
        BitSet selected = new BitSet(nodes);
        if (selector instanceof NodeSelector.All) {
            selected.set(0, nodes);
        } else if (selector instanceof NodeSelector.Ids ids) {
            for (String id : ids.ids()) {
                int node = population.indexOf(id);
                if (node < 0) {
                    throw new IllegalArgumentException(
                            "a selection names the node \"" + id + "\", which does not exist");
                }
                selected.set(node);
            }
        } else if (selector instanceof NodeSelector.InRegion in) {
            NetworkPreset preset = population.preset();
            int region = known(
                    preset.regionIndex(in.region()),
                    "region",
                    in.region(),
                    preset.regions().stream().map(Region::key).toList());
            for (int node = 0; node < nodes; node++) {
                selected.set(node, population.regionOf(node) == region);
            }
        } else if (selector instanceof NodeSelector.WithAccess with) {
            NetworkPreset preset = population.preset();
            int access = known(
                    preset.accessIndex(with.access()),
                    "access type",
                    with.access(),
                    preset.accessTypes().stream().map(AccessType::key).toList());
            for (int node = 0; node < nodes; node++) {
                selected.set(node, population.accessOf(node) == access);
            }
        } else if (selector instanceof NodeSelector.InGroup in) {
            selected.or(population.group(in.group()));
        } else if (selector instanceof NodeSelector.Fraction part) {
            selected.or(draw(part.of(nodes), stream, new BitSet()));
        } else if (selector instanceof NodeSelector.Count count) {
            selected.or(draw(count.count(), stream, new BitSet()));
        } else if (selector instanceof NodeSelector.Others) {
            selected.set(0, nodes);
            selected.andNot(taken);
        }
        return selected;
    }

    /** The next group of a partition: it holds none of the nodes of earlier groups, and is drawn from those that are left. */
    public BitSet group(NodeSelector selector, RandomStream stream, BitSet taken) {
        if (selector instanceof NodeSelector.Fraction part) {
            return draw(part.of(nodes()), stream, taken);
        }
        if (selector instanceof NodeSelector.Count count) {
            return draw(count.count(), stream, taken);
        }
        BitSet members = select(selector, stream, taken);
        members.andNot(taken);
        return members;
    }

    /** The other ends of paths from some nodes. Those that are drawn at random are none of these. */
    BitSet peers(NodeSelector selector, RandomStream stream, BitSet senders) {
        boolean drawn = selector instanceof NodeSelector.Fraction || selector instanceof NodeSelector.Count;
        return drawn ? group(selector, stream, senders) : select(selector, stream, senders);
    }

    /** Nobody lives in a region that does not exist, but a selection that names one is a mistake. */
    private int known(int index, String what, String key, List<String> keys) {
        if (index < 0) {
            throw new IllegalArgumentException("a selection names the " + what + " \"" + key + "\", but preset '"
                    + population.preset().name() + "' has " + String.join(", ", keys));
        }
        return index;
    }

    private BitSet draw(int count, RandomStream stream, BitSet spared) {
        int[] order = new int[population.nodes()];
        for (int i = 0; i < order.length; i++) {
            order[i] = i;
        }
        stream.shuffle(order);
        BitSet drawn = new BitSet(order.length);
        Arrays.stream(order).filter(node -> !spared.get(node)).limit(count).forEach(drawn::set);
        return drawn;
    }
}
