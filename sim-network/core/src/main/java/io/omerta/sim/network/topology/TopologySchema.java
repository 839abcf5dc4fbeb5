package io.omerta.sim.network.topology;

import io.omerta.protocol.crypto.RecentlyUsed;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.measured.DataError;
import io.omerta.sim.network.measured.HeapLimit;
import io.omerta.sim.network.measured.MeasuredNetwork;
import io.omerta.sim.network.measured.SuppliedPreset;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Dimension;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.NamedFiles.Wanted;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Declares presets that come from a user's data: a topology, a table of delays, or one latency. */
public final class TopologySchema {
    private static final Key<String> TOPOLOGY = Key.optional(
            "topology",
            TextSchema.free("a path", "network.gml"),
            "a table of delays is given",
            "Graph relative to the scenario: GML, GraphML, CAIDA AS relationships, Rocketfuel or an edge list. Messages take the path of least delay, with its loss and bandwidth.");
    private static final Key<Long> EDGE_DELAY = Key.optional(
            "edge_delay",
            new QuantitySchema(Dimension.DURATION, 1, VirtualTime.HOUR, false),
            "such edges are refused",
            "One-way delay of edges that have none.");
    private static final Key<Boolean> BY_DISTANCE = Key.withDefault(
            "delay_from_distance",
            new BooleanSchema(),
            "false",
            "Whether edges without a delay get one from the latitude and longitude of their ends, at 200 km/ms.");
    private static final Key<Boolean> LARGEST = Key.withDefault(
            "component",
            ChoiceSchema.of("all", false, "largest", true),
            "all",
            "Whether all nodes of the graph must be connected, or only its largest connected component is kept.");
    private static final Key<Boolean> PLACING = Key.optional(
            "missing_coordinates",
            ChoiceSchema.of("neighbours", true),
            "their edges need a delay or edge_delay",
            "With delay_from_distance: places vertices without coordinates between their neighbours.");
    private static final Key<Routing> ROUTING = Key.optional(
            "routing",
            ChoiceSchema.of(Routing.class),
            "least-delay",
            "Whether messages always take the path of least delay, or the direct edge where there is one.");
    private static final List<Key<?>> OPTIONS =
            List.of(GraphFormat.KEY, EDGE_DELAY, BY_DISTANCE, PLACING, LARGEST, ROUTING);

    /** Becomes a preset with a region for each host or vertex. */
    public static final SchemaNode<SuppliedPreset> PRESET = ObjectSchema.of(
                    "a measured network",
                    Stream.of(
                                    MeasuredNetwork.KEYS,
                                    List.<Key<?>>of(TOPOLOGY),
                                    OPTIONS,
                                    List.<Key<?>>of(ClusterPreset.LATENCY))
                            .<Key<?>>flatMap(List::stream)
                            .toList(),
                    fields -> fields)
            .withAlternatives(List.of(
                    MeasuredNetwork.TABLE_KEYS,
                    new ObjectSchema.Alternative(List.of(TOPOLOGY), OPTIONS),
                    new ObjectSchema.Alternative(List.of(ClusterPreset.LATENCY), List.of())))
            .refine((fields, node, reading) -> fields.isGiven(ClusterPreset.LATENCY)
                    ? ClusterPreset.read(fields)
                    : fields.isGiven(TOPOLOGY) ? read(fields) : MeasuredNetwork.read(fields));

    private record Request(String path, String text, @Nullable GraphFormat format, Topology.Options options) {}

    /** The points of a sweep share a graph and its routes. */
    private static final Map<Request, MeasuredNetwork.Hosts> READ = Collections.synchronizedMap(new RecentlyUsed<>(2));

    private TopologySchema() {}

    private static @Nullable SuppliedPreset read(Fields fields) {
        String path = fields.get(TOPOLOGY);
        Reading reading = fields.reading();
        String text = reading.files()
                .read(
                        path,
                        new Wanted(
                                "topology",
                                "graph file",
                                GraphFile.LONGEST_FILE,
                                "give an uncompressed UTF-8 file of at most 64 MiB"),
                        fields.span(TOPOLOGY),
                        reading);
        if (text == null) {
            return null;
        }
        Topology.Options options = new Topology.Options(
                MeasuredNetwork.options(fields),
                MeasuredNetwork.vertexOptions(fields),
                fields.find(EDGE_DELAY),
                fields.get(BY_DISTANCE),
                fields.find(MeasuredNetwork.LOCAL_DELAY),
                fields.get(LARGEST),
                fields.find(PLACING) != null,
                fields.find(ROUTING));
        if (options.placing() && !options.byDistance()) {
            fields.problem(PLACING, "missing_coordinates needs delay_from_distance: true", "");
            return null;
        }
        try {
            MeasuredNetwork.Hosts hosts = READ.computeIfAbsent(
                    new Request(path, text, fields.find(GraphFormat.KEY), options),
                    request -> HeapLimit.reading(
                            text,
                            () -> Topology.of(
                                    GraphFormat.read(
                                            path, text, request.format(), options.table(), Topology.MOST_VERTICES),
                                    options)));
            hosts.notes().report("Topology", path, reading);
            return MeasuredNetwork.preset(hosts, path, fields);
        } catch (DataError e) {
            e.report(path, fields.span(TOPOLOGY), reading);
            return null;
        }
    }
}
