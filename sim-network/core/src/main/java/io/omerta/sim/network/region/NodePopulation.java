package io.omerta.sim.network.region;

import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.random.law.Categorical;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Who lives where: the region and the access type of every node, and what follows from them. Nodes are the indices 0 to
 * {@link #nodes} - 1, regions and access types indices in the preset's order.
 */
@API(status = API.Status.STABLE)
public final class NodePopulation {
    /** Most nodes that a scenario may ask for. */
    public static final int MOST_NODES = 2_000_000;

    private final NetworkPreset preset;
    private final SmallNumbers regions;
    private final SmallNumbers accessTypes;

    private final @Nullable Routes routes;

    // By access type.
    private final long[] addedDelayNanos;
    private final double[] loss;

    private final NodeIds ids;
    private final Map<String, BitSet> groups;
    private final Set<String> usedGroups = new TreeSet<>();

    private NodePopulation(NetworkPreset preset, int[] regions, int[] accessTypes, NodeIds ids) {
        this(preset, new SmallNumbers(regions), new SmallNumbers(accessTypes), ids, new LinkedHashMap<>());
    }

    private NodePopulation(
            NetworkPreset preset,
            SmallNumbers regions,
            SmallNumbers accessTypes,
            NodeIds ids,
            Map<String, BitSet> groups) {
        this.groups = groups;
        this.preset = preset;
        this.regions = regions;
        this.accessTypes = accessTypes;
        this.ids = ids;
        this.routes = preset.routes();
        addedDelayNanos = preset.accessTypes().stream()
                .mapToLong(AccessType::addedDelayNanos)
                .toArray();
        loss = preset.accessTypes().stream()
                .mapToDouble(AccessType::lossProbability)
                .toArray();
        for (int node = 0; node < regions.size(); node++) {
            requireRates(node);
        }
    }

    /**
     * Gives {@code nodes} nodes a region and an access type by the preset's shares and its way of assignment, from the
     * streams "population.region" and "population.access". Nodes are called node_0, node_1 and so on. Under independent
     * assignment the first nodes are the same whatever the number of nodes.
     *
     * @throws IllegalArgumentException if shares do not sum to 1, or a node would have no link rate
     */
    public static NodePopulation of(NetworkPreset preset, int nodes, RandomStreams streams) {
        if (nodes < 1) {
            throw new IllegalArgumentException(
                    "a population needs at least one node, but " + nodes + " were asked for");
        }
        Categorical regionLaw = new Categorical(
                preset.regions().stream().map(Region::share).toList(),
                "region shares of preset '" + preset.name() + "'");
        Categorical accessLaw = new Categorical(
                preset.accessTypes().stream().map(AccessType::share).toList(),
                "access type shares of preset '" + preset.name() + "'");
        int[] regions = assign(regionLaw, preset.assignment(), nodes, streams.stream("population.region"));
        int[] accessTypes = preset.hasAccessByRegion()
                ? regions
                : assign(accessLaw, preset.assignment(), nodes, streams.stream("population.access"));
        return new NodePopulation(preset, regions, accessTypes, new NumberedIds(nodes));
    }

    /** The same nodes under other names, one for each. */
    public NodePopulation withIds(List<String> names) {
        return new NodePopulation(preset, regions, accessTypes, new ListedIds(names), groups);
    }

    /**
     * The nodes of a list, in its order.
     *
     * @throws IllegalArgumentException if an identifier comes twice, a region or an access type is not in the preset, or
     *     a node would have no link rate
     */
    public static NodePopulation of(NetworkPreset preset, List<NodePlacement> placements) {
        if (placements.isEmpty()) {
            throw new IllegalArgumentException("a population needs at least one node, but the list is empty");
        }
        int[] regions = new int[placements.size()];
        int[] accessTypes = new int[placements.size()];
        Map<String, Integer> regionIndices = indices(preset.regions().stream().map(Region::key));
        Map<String, Integer> accessIndices =
                indices(preset.accessTypes().stream().map(AccessType::key));
        for (int node = 0; node < regions.length; node++) {
            NodePlacement placement = placements.get(node);
            regions[node] = regionIndices.getOrDefault(placement.region(), -1);
            if (regions[node] < 0) {
                throw new IllegalArgumentException("node '" + placement.id() + "': preset '" + preset.name()
                        + "' has no region '" + placement.region() + "'; it has "
                        + String.join(
                                ", ", preset.regions().stream().map(Region::key).toList()));
            }
            accessTypes[node] = accessIndices.getOrDefault(placement.access(), -1);
            if (accessTypes[node] < 0) {
                throw new IllegalArgumentException("node '" + placement.id() + "': preset '" + preset.name()
                        + "' has no access type '" + placement.access() + "'; it has "
                        + String.join(
                                ", ",
                                preset.accessTypes().stream()
                                        .map(AccessType::key)
                                        .toList()));
            }
        }
        return new NodePopulation(
                preset,
                regions,
                accessTypes,
                new ListedIds(placements.stream().map(NodePlacement::id).toList()));
    }

    /**
     * The same nodes, some of which belong to groups.
     *
     * @param members by name of the group; not to be changed any more
     */
    public NodePopulation withGroups(Map<String, BitSet> members) {
        return new NodePopulation(preset, regions, accessTypes, ids, new LinkedHashMap<>(members));
    }

    /**
     * The nodes of a group.
     *
     * @throws IllegalArgumentException if there is none of that name
     */
    public BitSet group(String name) {
        BitSet members = groups.get(name);
        if (members == null) {
            throw new IllegalArgumentException(
                    "there is no group \"" + name + "\"; there are " + String.join(", ", groups.keySet()));
        }
        usedGroups.add(name);
        return (BitSet) members.clone();
    }

    /** The groups that nothing has asked for so far. */
    public List<String> unusedGroups() {
        return groups.keySet().stream()
                .filter(name -> !usedGroups.contains(name))
                .toList();
    }

    /** Number of nodes. */
    public int nodes() {
        return regions.size();
    }

    /** The preset whose regions and access types the indices mean. */
    public NetworkPreset preset() {
        return preset;
    }

    public int regionOf(int node) {
        return regions.get(node);
    }

    public int accessOf(int node) {
        return accessTypes.get(node);
    }

    /** Rate of the node's uplink: its access type's, or else its region's. */
    public long uploadBitsPerSecond(int node) {
        long own = preset.accessTypes().get(accessOf(node)).uploadBitsPerSecond();
        return own > 0 ? own : preset.regions().get(regionOf(node)).uploadBitsPerSecond();
    }

    /** Rate of the node's downlink: its access type's, or else its region's. */
    public long downloadBitsPerSecond(int node) {
        long own = preset.accessTypes().get(accessOf(node)).downloadBitsPerSecond();
        return own > 0 ? own : preset.regions().get(regionOf(node)).downloadBitsPerSecond();
    }

    /** One-way delay that the node's access adds to a path, nanoseconds. */
    public long addedDelayNanos(int node) {
        return addedDelayNanos[accessTypes.get(node)];
    }

    /** Probability in [0, 1] that the node's end of a path loses a message. */
    public double loss(int node) {
        return loss[accessTypes.get(node)];
    }

    /** Probability that a message between two nodes is lost: at the worse of the two ends, or on an edge of the topology. */
    public double pathLoss(int from, int to) {
        double atEnds = Math.max(loss(from), loss(to));
        return routes == null || !routes.hasLoss()
                ? atEnds
                : 1 - (1 - atEnds) * (1 - routes.loss(regionOf(from), regionOf(to)));
    }

    /** Whether any path may lose messages. */
    public boolean losesMessages() {
        return (routes != null && routes.hasLoss())
                || IntStream.range(0, nodes()).anyMatch(node -> loss(node) > 0);
    }

    public String id(int node) {
        return ids.id(node);
    }

    /** The node of this identifier, or -1. */
    public int indexOf(String id) {
        return ids.indexOf(id);
    }

    private static Map<String, Integer> indices(Stream<String> keys) {
        List<String> all = keys.toList();
        Map<String, Integer> indices = new LinkedHashMap<>();
        for (int i = 0; i < all.size(); i++) {
            indices.putIfAbsent(all.get(i), i);
        }
        return indices;
    }

    private void requireRates(int node) {
        if (uploadBitsPerSecond(node) <= 0 || downloadBitsPerSecond(node) <= 0) {
            throw new IllegalArgumentException("node '" + id(node) + "' has no "
                    + (uploadBitsPerSecond(node) <= 0 ? "upload" : "download") + " rate: neither access type '"
                    + preset.accessTypes().get(accessTypes.get(node)).key() + "' nor region '"
                    + preset.regions().get(regions.get(node)).key() + "' of preset '" + preset.name()
                    + "' gives one; give it in bits per second to either");
        }
    }

    private static int[] assign(Categorical law, NetworkPreset.Assignment assignment, int nodes, RandomStream stream) {
        return switch (assignment) {
            case QUOTA -> law.byQuota(nodes, stream);
            case INDEPENDENT -> law.independent(nodes, stream);
        };
    }

    private sealed interface NodeIds {
        String id(int node);

        int indexOf(String id);
    }

    /** Names that are computed, because a hundred thousand strings would outweigh the population itself. */
    private record NumberedIds(int nodes) implements NodeIds {
        private static final String PREFIX = "node_";

        @Override
        public String id(int node) {
            if (node < 0 || node >= nodes) {
                throw new IndexOutOfBoundsException("node " + node + " of " + nodes);
            }
            return PREFIX + node;
        }

        @Override
        public int indexOf(String id) {
            if (!id.startsWith(PREFIX)) {
                return -1;
            }
            long number = 0;
            for (int i = PREFIX.length(); i < id.length(); i++) {
                char digit = id.charAt(i);
                if (digit < '0' || digit > '9' || number >= nodes) {
                    return -1;
                }
                number = number * 10 + (digit - '0');
            }
            // Comparing back rejects "node_" and leading zeros.
            return number < nodes && id(Math.toIntExact(number)).equals(id) ? (int) number : -1;
        }
    }

    private static final class ListedIds implements NodeIds {
        private final List<String> names;
        private final Map<String, Integer> index = new LinkedHashMap<>();

        private ListedIds(List<String> names) {
            this.names = List.copyOf(names);
            for (int node = 0; node < names.size(); node++) {
                String id = names.get(node);
                Integer earlier = index.putIfAbsent(id, node);
                if (earlier != null) {
                    throw new IllegalArgumentException("node '" + id + "' is listed twice, as number " + (earlier + 1)
                            + " and as number " + (node + 1));
                }
            }
        }

        @Override
        public String id(int node) {
            return names.get(node);
        }

        @Override
        public int indexOf(String id) {
            return index.getOrDefault(id, -1);
        }
    }
}
