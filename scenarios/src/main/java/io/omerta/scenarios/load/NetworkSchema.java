package io.omerta.scenarios.load;

import io.omerta.scenarios.model.NetworkModel;
import io.omerta.scenarios.model.NetworkModel.Counted;
import io.omerta.scenarios.model.NetworkModel.Listed;
import io.omerta.scenarios.model.NetworkModel.Nodes;
import io.omerta.sim.network.Contention;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.fault.SelectorSchema;
import io.omerta.sim.network.measured.MeasuredNetwork;
import io.omerta.sim.network.measured.SuppliedPreset;
import io.omerta.sim.network.overlay.OverlayKinds;
import io.omerta.sim.network.overlay.OverlayRule;
import io.omerta.sim.network.overlay.OverlaySpec;
import io.omerta.sim.network.region.AccessType;
import io.omerta.sim.network.region.DelayLaw;
import io.omerta.sim.network.region.DelayLawKinds;
import io.omerta.sim.network.region.NetworkPreset;
import io.omerta.sim.network.region.NetworkPreset.Assignment;
import io.omerta.sim.network.region.NodePlacement;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.network.region.PairLawSchema;
import io.omerta.sim.network.region.Region;
import io.omerta.sim.network.topology.TopologySchema;
import io.omerta.sim.network.transport.TransportSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.EitherSchema;
import io.omerta.sim.schema.EitherSchema.Form;
import io.omerta.sim.schema.EitherSchema.Shape;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.MapSchema;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.Shares;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.text.YamlNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Declares the network of a scenario. */
public final class NetworkSchema {
    private static final Key<String> ID =
            Key.required("id", TextSchema.key("a node id", "alice"), "Name of the node, unique.");
    private static final Key<String> REGION =
            Key.required("region", TextSchema.reference(Names.Kind.REGION, "europe"), "Its region.");
    private static final Key<String> CONNECTION =
            Key.required("connection", TextSchema.reference(Names.Kind.CONNECTION, "cable"), "Its connection type.");
    private static final SchemaNode<NodePlacement> MEMBER = ObjectSchema.of(
                    "a node",
                    List.of(ID, REGION, CONNECTION),
                    fields -> new NodePlacement(fields.get(ID), fields.get(REGION), fields.get(CONNECTION)))
            .checking(fields -> {
                String id = fields.find(ID);
                if (id != null) {
                    fields.reading().names().define(Names.Kind.NODE, id, fields.span(ID));
                }
            });

    private static final Key<SuppliedPreset> PRESET = Key.required(
            "preset",
            new EitherSchema<SuppliedPreset>(List.of(
                            new Form<>(
                                    Shape.TEXT,
                                    TextSchema.free(
                                                    "the name of a built-in preset or the path of a preset file",
                                                    "omerta")
                                            .<NetworkPreset>refine((name, node, reading) ->
                                                    PresetLoader.load(name, node.span(), reading))
                                            .map(preset -> new SuppliedPreset(preset, List.of()))),
                            new Form<>(Shape.MAPPING, TopologySchema.PRESET)))
                    .refine(NetworkSchema::define),
            "Regions, delays and connections: " + String.join(", ", PresetLoader.shippedNames())
                    + ", or a preset file relative to the scenario; or delays that were measured between hosts; or a topology; or one latency.");
    private static final Key<Nodes> NODES = Key.required(
            "nodes",
            new EitherSchema<Nodes>(List.of(
                    new Form<>(
                            Shape.NUMBER,
                            new IntegerSchema(2, NodePopulation.MOST_NODES).refine((count, node, reading) -> {
                                reading.names().defineNumberedNodes(count.intValue());
                                return new Counted(count.intValue());
                            })),
                    new Form<>(
                            Shape.LIST,
                            new ListSchema<>("nodes", MEMBER, 2, NodePopulation.MOST_NODES)
                                    .refine((members, node, reading) -> {
                                        reading.names().complete(Names.Kind.NODE);
                                        return new Listed(members);
                                    })),
                    new Form<>(
                            Shape.TEXT,
                            ChoiceSchema.of("measured", true)
                                    .<Nodes>refine(
                                            (word, node, reading) -> NetworkNodes.measured(node.span(), reading))),
                    new Form<>(Shape.TEXT, ChoiceSchema.of("overlay", NetworkNodes.OF_OVERLAY)),
                    new Form<>(Shape.MAPPING, NetworkNodes.CLUSTER))),
            "The number of nodes, named node_0, node_1 ...; or a list with id, region and connection; or"
                    + " measured, for one node per measured host or topology vertex; or overlay, for the nodes of"
                    + " the overlay file; or servers and clients, for the workload maelstrom.");
    private static final Key<Assignment> ASSIGNMENT = Key.optional(
            "assignment",
            ChoiceSchema.of(Assignment.class),
            "the preset's",
            "How nodes are assigned from shares: by exact quotas, or independently at random.");
    private static final Key<Map<String, Double>> REGIONS = Key.optional(
            "regions",
            Shares.byName(Names.Kind.REGION, "europe"),
            "the preset's",
            "Share of nodes in each region; regions left out have none.");
    private static final Key<Map<String, Double>> CONNECTIONS = Key.optional(
            "connections",
            Shares.byName(Names.Kind.CONNECTION, "cable"),
            "the preset's",
            "Share of nodes with each connection; connections left out have none.");
    private static final Key<Contention> CONTENTION = Key.withDefault(
            "contention",
            ChoiceSchema.of(Contention.class),
            "queues",
            "Whether concurrent messages queue for a link (queues), or each get its full bandwidth (none), as many published models assume.");
    private static final Key<Long> BUFFER = Key.optional(
            "buffer",
            QuantitySchema.durationAtLeast(0),
            "1 h",
            "Size of the queue at each uplink, edge and downlink, as a time at the link's full rate. What would wait longer is dropped.");
    private static final Key<Boolean> LOSS = Key.withDefault(
            "loss", ChoiceSchema.of("on", true, "off", false), "on", "Whether connections lose messages.");
    private static final Key<DelayLaw> DELAY_LAW = Key.optional(
            "delay_law", DelayLawKinds.UNION, "the preset's", "Distribution of delays around their means.");

    private static final Key<List<PairLawSchema.Draft>> PAIRS =
            Key.optional("pairs", PairLawSchema.LIST, "none", "Pairs of regions with their own delay distribution.");
    private static final Key<Map<String, NodeSelector>> GROUPS = Key.optional(
            "groups",
            new MapSchema<>(null, "servers", SelectorSchema.NODES).refine(NetworkSchema::defineGroups),
            "none",
            "Named groups of nodes, which other keys select with {group: NAME}. A random group has the"
                    + " same members wherever it is used.");
    private static final Key<OverlayRule> OVERLAY =
            Key.withDefault("overlay", OverlayKinds.UNION, "{type: complete}", "The graph of neighbours.");

    static final ObjectSchema<NetworkModel> ROOT = ObjectSchema.of(
                    "a network",
                    List.of(
                            PRESET,
                            NODES,
                            ASSIGNMENT,
                            REGIONS,
                            CONNECTIONS,
                            CONTENTION,
                            BUFFER,
                            LOSS,
                            TransportSchema.KEY,
                            DELAY_LAW,
                            PAIRS,
                            OVERLAY,
                            PathsSchema.LINKS,
                            GROUPS),
                    NetworkSchema::bind)
            .checking(NetworkSchema::checkLaw)
            .checking(NetworkSchema::checkShares)
            .checking(NetworkSchema::checkOverlay)
            .checking(PathsSchema::checkPaths);

    /** The same without the keys for nodes and their neighbours. The nodes are those that an earlier key has shared. */
    public static final ObjectSchema<NetworkModel> OF_SHARED_NODES = ObjectSchema.of(
                    "a network",
                    ROOT.keys().stream()
                            .filter(key -> !List.of(NODES, OVERLAY).contains(key))
                            .toList(),
                    NetworkSchema::bind)
            .checking(NetworkSchema::checkLaw)
            .checking(NetworkSchema::checkShares)
            .checking(PathsSchema::checkPaths);

    private NetworkSchema() {}

    private static SuppliedPreset define(SuppliedPreset supplied, YamlNode node, Reading reading) {
        NetworkPreset preset = supplied.preset();
        Names names = reading.names();
        preset.regions().forEach(region -> names.define(Names.Kind.REGION, region.key(), node.span()));
        preset.accessTypes().forEach(access -> names.define(Names.Kind.CONNECTION, access.key(), node.span()));
        names.complete(Names.Kind.REGION);
        names.complete(Names.Kind.CONNECTION);
        return supplied;
    }

    private static @Nullable NetworkPreset declaredPreset(Fields fields) {
        SuppliedPreset supplied = fields.find(PRESET);
        return supplied == null ? null : supplied.preset();
    }

    /** Null if a key that they depend on has a problem. */
    private static @Nullable Nodes nodes(Fields fields) {
        NetworkPreset preset = declaredPreset(fields);
        Nodes given = fields.find(NODES);
        OverlayRule rule = fields.find(OVERLAY);
        return preset == null || given == null || rule == null
                ? given
                : NetworkNodes.resolve(given, rule, preset, fields.span(NODES), fields.reading());
    }

    private static Map<String, NodeSelector> defineGroups(
            Map<String, NodeSelector> groups, YamlNode node, Reading reading) {
        groups.forEach((name, selector) -> {
            reading.names().define(Names.Kind.GROUP, name, node.span());
            if (selector instanceof NodeSelector.InGroup) {
                reading.problem(node.span(), "the group " + name + " cannot refer to another group", "");
            }
        });
        return groups;
    }

    /** The delay law with those of pairs of regions; null if neither is given, or the preset has a problem. */
    private static @Nullable DelayLaw law(Fields fields) {
        NetworkPreset preset = declaredPreset(fields);
        DelayLaw law = fields.find(DELAY_LAW);
        List<PairLawSchema.Draft> pairs = fields.find(PAIRS);
        return preset == null || pairs == null || pairs.isEmpty()
                ? law
                : PairLawSchema.with(law == null ? preset.delayLaw() : law, pairs, fields.reading());
    }

    private static void checkLaw(Fields fields) {
        fields.reading().names().complete(Names.Kind.GROUP);
        NetworkPreset preset = declaredPreset(fields);
        DelayLaw law = law(fields);
        if (preset != null && law != null) {
            DelayLawKinds.check(
                    law,
                    preset.regions().stream().map(Region::key).toList(),
                    preset.meanDelayMillis(),
                    fields.span(fields.isGiven(DELAY_LAW) ? DELAY_LAW : PAIRS),
                    fields.reading());
        }
    }

    private static void checkShares(Fields fields) {
        NetworkPreset preset = declaredPreset(fields);
        if (preset != null
                && hasLossByHost(preset)
                && fields.isGiven(CONNECTIONS)
                && fields.isGiven(REGIONS)
                && !fields.get(CONNECTIONS).equals(fields.get(REGIONS))) {
            fields.problem(
                    CONNECTIONS,
                    "network.connections contradicts network.regions: each measured host has its own connection",
                    "remove it");
        }
        if (nodes(fields) instanceof Listed) {
            for (Key<?> key : List.of(ASSIGNMENT, REGIONS, CONNECTIONS)) {
                if (fields.isGiven(key)) {
                    fields.problem(
                            key,
                            "network." + key.name() + " has no effect: every node is listed with its region and"
                                    + " connection",
                            "remove it");
                }
            }
        }
    }

    private static void checkOverlay(Fields fields) {
        overlay(fields);
    }

    private static @Nullable OverlaySpec overlay(Fields fields) {
        NetworkPreset preset = declaredPreset(fields);
        Nodes nodes = nodes(fields);
        OverlayRule rule = fields.find(OVERLAY);
        return preset == null || nodes == null || rule == null ? null : rule.complete(preset, nodes.count());
    }

    private static NetworkModel bind(Fields fields) {
        Map<String, NodeSelector> groups = fields.find(GROUPS);
        NetworkPreset preset = preset(fields);
        Nodes nodes = Objects.requireNonNullElseGet(
                nodes(fields), () -> fields.reading().names().shared(Nodes.class, new Counted(2)));
        NetworkNodes.checkLocalDelays(
                fields.get(PRESET).guessedLocalDelays(), preset, nodes, fields.span(NODES), fields.reading());
        if (fields.isGiven(BUFFER) && fields.get(CONTENTION) == Contention.NONE) {
            fields.reading().notes().unused("network.buffer", "nothing waits with network.contention: none");
        }
        return new NetworkModel(
                preset,
                nodes,
                fields.get(CONTENTION),
                fields.get(LOSS),
                Objects.requireNonNullElseGet(overlay(fields), OverlaySpec.Complete::new),
                PathsSchema.paths(fields),
                groups == null ? new LinkedHashMap<>() : groups,
                TransportSchema.of(fields),
                fields.find(BUFFER));
    }

    private static NetworkPreset preset(Fields fields) {
        NetworkPreset preset = fields.get(PRESET).preset();
        boolean tied = hasLossByHost(preset);
        Map<String, Double> regions = fields.find(tied && !fields.isGiven(REGIONS) ? CONNECTIONS : REGIONS);
        Map<String, Double> connections = tied ? regions : fields.find(CONNECTIONS);
        DelayLaw law = law(fields);
        Assignment assignment = fields.find(ASSIGNMENT);
        return new NetworkPreset(
                preset.name(),
                preset.title(),
                preset.source(),
                regions == null
                        ? preset.regions()
                        : preset.regions().stream()
                                .map(region -> withShare(region, regions.getOrDefault(region.key(), 0.0)))
                                .toList(),
                preset.meanDelayMillis(),
                law == null ? preset.delayLaw() : law,
                assignment == null ? preset.assignment() : assignment,
                connections == null
                        ? preset.accessTypes()
                        : preset.accessTypes().stream()
                                .map(access -> withShare(access, connections.getOrDefault(access.key(), 0.0)))
                                .toList(),
                preset.degreeDistribution());
    }

    /** The loss of a measured host is a connection of its name, which must stay with it whatever the shares. */
    private static boolean hasLossByHost(NetworkPreset preset) {
        return MeasuredNetwork.isMeasured(preset) && preset.hasAccessByRegion();
    }

    private static Region withShare(Region region, double share) {
        return new Region(
                region.key(), region.name(), share, region.uploadBitsPerSecond(), region.downloadBitsPerSecond());
    }

    private static AccessType withShare(AccessType access, double share) {
        return new AccessType(
                access.key(),
                access.name(),
                share,
                access.uploadBitsPerSecond(),
                access.downloadBitsPerSecond(),
                access.addedDelayNanos(),
                access.lossProbability());
    }
}
