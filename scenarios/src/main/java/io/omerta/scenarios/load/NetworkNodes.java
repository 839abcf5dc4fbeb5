package io.omerta.scenarios.load;

import io.omerta.scenarios.maelstrom.Cluster;
import io.omerta.scenarios.model.NetworkModel.Counted;
import io.omerta.scenarios.model.NetworkModel.Listed;
import io.omerta.scenarios.model.NetworkModel.Named;
import io.omerta.scenarios.model.NetworkModel.Nodes;
import io.omerta.sim.network.measured.DataError;
import io.omerta.sim.network.measured.FileNotes;
import io.omerta.sim.network.measured.HostNames;
import io.omerta.sim.network.measured.MeasuredNetwork;
import io.omerta.sim.network.overlay.OverlayRule;
import io.omerta.sim.network.region.NetworkPreset;
import io.omerta.sim.network.region.NodePlacement;
import io.omerta.sim.network.topology.ClusterPreset;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.text.NearestMatch;
import io.omerta.sim.schema.text.Span;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The nodes of a network where data files name them. */
final class NetworkNodes {
    /** Stands for the nodes of the overlay until that has been read. */
    static final Nodes OF_OVERLAY = new Counted(0);

    private static final Key<Long> SERVERS = Key.required(
            "servers",
            new IntegerSchema(1, 200),
            "So many nodes n0, n1 ... come first, then the services lin-kv, seq-kv and lww-kv.");
    private static final Key<Long> CLIENTS = Key.optional(
            "clients", new IntegerSchema(1, 2_000), "as many as servers", "So many nodes c1, c2 ... come last.");

    /** Nodes with Maelstrom's names. */
    static final SchemaNode<Nodes> CLUSTER =
            ObjectSchema.of("a cluster", List.of(SERVERS, CLIENTS), NetworkNodes::cluster);

    private NetworkNodes() {}

    private static Nodes cluster(Fields fields) {
        int servers = fields.get(SERVERS).intValue();
        Cluster cluster = new Cluster(
                servers,
                Objects.requireNonNullElse(fields.find(CLIENTS), (long) servers).intValue());
        Names names = fields.reading().names();
        List<String> ids = cluster.ids();
        names.defineNodes(ids, fields.span());
        if (!names.all(Names.Kind.REGION).equals(List.of(ClusterPreset.SERVERS, ClusterPreset.CLIENTS))
                || names.indexOf(Names.Kind.CONNECTION, ClusterPreset.CONNECTION) < 0) {
            return new Named(ids);
        }
        return new Listed(IntStream.range(0, ids.size())
                .mapToObj(node -> new NodePlacement(
                        ids.get(node),
                        node < cluster.firstClient() ? ClusterPreset.SERVERS : ClusterPreset.CLIENTS,
                        ClusterPreset.CONNECTION))
                .toList());
    }

    /** Each measured host once; null after problems. */
    static @Nullable Nodes measured(Span span, Reading reading) {
        List<NodePlacement> hosts = MeasuredNetwork.nodes(reading.names());
        if (hosts == null || hosts.size() == 1) {
            reading.problem(
                    span,
                    hosts == null ? "the preset was not measured between hosts" : "the preset has only one host",
                    "give a number of nodes, or list them");
            return null;
        }
        if (hosts.isEmpty()) {
            return null; // the preset has a problem
        }
        reading.names().defineNodes(hosts.stream().map(NodePlacement::id).toList(), span);
        return new Listed(hosts);
    }

    /** The nodes as given, or those that the overlay's file names; null after problems. */
    static @Nullable Nodes resolve(Nodes given, OverlayRule overlay, NetworkPreset preset, Span span, Reading reading) {
        List<String> ids = given instanceof Counted ? overlay.nodeIds(preset, given.count()) : List.of();
        if (ids.isEmpty() && given.count() > 0) {
            return given;
        }
        if (ids.size() < 2) {
            reading.problem(
                    span,
                    "the overlay does not name two or more nodes",
                    "give a number of nodes, or overlay: {type: file, path: FILE}");
            return null;
        }
        if (given.count() > 0 && given.count() != ids.size()) {
            reading.problem(
                    span,
                    "network.nodes is " + given.count() + ", but the overlay's file names "
                            + FileNotes.count(ids.size(), "node"),
                    "write nodes: overlay, or use the names of the network in the file");
            return null;
        }
        List<NodePlacement> hosts = MeasuredNetwork.isMeasured(preset) ? MeasuredNetwork.nodes(reading.names()) : null;
        Nodes nodes = hosts == null ? new Named(ids) : atHosts(ids, hosts, span, reading);
        if (nodes != null) {
            reading.names().defineNodes(ids, span);
        }
        return nodes;
    }

    /** Nodes that have the names of measured hosts are at those hosts. */
    private static @Nullable Nodes atHosts(List<String> ids, List<NodePlacement> hosts, Span span, Reading reading) {
        HostNames names = HostNames.of(hosts.stream().map(NodePlacement::id).toList());
        try {
            List<String> unknown =
                    ids.stream().filter(id -> names.find(id, 0) < 0).toList();
            if (unknown.isEmpty()) {
                return new Listed(
                        ids.stream().map(id -> hosts.get(names.find(id, 0))).toList());
            }
            if (unknown.size() == ids.size()) {
                return new Named(ids);
            }
            reading.problem(
                    span,
                    "the overlay names measured hosts, but there are no delays for " + FileNotes.list(unknown),
                    NearestMatch.hint(unknown.get(0), names.names()));
        } catch (DataError e) {
            e.report("network.overlay", span, reading);
        }
        return null;
    }

    /** Refuses nodes that may share a host for which nothing gives the delay between them. */
    static void checkLocalDelays(List<String> guessed, NetworkPreset preset, Nodes nodes, Span span, Reading reading) {
        if (guessed.isEmpty()) {
            return;
        }
        Map<String, Double> expected = new LinkedHashMap<>();
        if (nodes instanceof Listed listed) {
            listed.members().forEach(member -> expected.merge(member.region(), 1.0, Double::sum));
        } else {
            boolean drawn = preset.assignment() == NetworkPreset.Assignment.INDEPENDENT;
            preset.regions()
                    .forEach(region -> expected.put(
                            region.key(), (drawn ? Math.ceil(region.share()) : region.share()) * nodes.count()));
        }
        List<String> shared = guessed.stream()
                .filter(host -> expected.getOrDefault(host, 0.0) > 1 + 1e-9)
                .toList();
        if (!shared.isEmpty()) {
            reading.problem(
                    span,
                    "nothing gives the delay between nodes at the same host (" + FileNotes.list(shared) + ")",
                    "set network.preset.local_delay, such as 0.5 ms");
        }
    }
}
