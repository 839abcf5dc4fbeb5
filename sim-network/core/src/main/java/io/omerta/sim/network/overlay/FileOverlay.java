package io.omerta.sim.network.overlay;

import io.omerta.sim.network.measured.DataError;
import io.omerta.sim.network.measured.FileNotes;
import io.omerta.sim.network.measured.Heading;
import io.omerta.sim.network.measured.HeapLimit;
import io.omerta.sim.network.measured.HostNames;
import io.omerta.sim.network.measured.Layout;
import io.omerta.sim.network.measured.MeasuredNetwork;
import io.omerta.sim.network.measured.Role;
import io.omerta.sim.network.measured.TableOptions;
import io.omerta.sim.network.overlay.OverlaySpec.Link;
import io.omerta.sim.network.region.NetworkPreset;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.network.topology.GraphFile;
import io.omerta.sim.network.topology.GraphFile.Vertex;
import io.omerta.sim.network.topology.GraphFormat;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.NamedFiles.Wanted;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.TextSchema;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An overlay from a graph file. Its vertices are matched to nodes by name, and by position only where no name matches. */
final class FileOverlay implements OverlayRule {
    private static final Key<String> PATH = Key.required(
            "path",
            TextSchema.free("a path", "links.txt"),
            "Graph relative to the scenario: an edge list, GML, GraphML, CAIDA AS relationships or Rocketfuel. Nodes are names, or indices from 0.");
    private static final Key<Map<String, String>> COLUMNS =
            TableOptions.columnsKey("columns", "an edge list", Role.FROM, Role.TO);

    static final List<Key<?>> KEYS = List.of(PATH, GraphFormat.KEY, COLUMNS, TableOptions.HEADER);

    private static final Pattern INDEX = Pattern.compile("([0-9]{1,9})(\\.0)?");

    /** Of the heap, for a link or a vertex. An overlay needs no routes, so it takes less than a topology. */
    private static final int ITEM_BYTES = 200;

    private final Fields fields;
    private final HeapLimit heap;
    private final Names names;
    private final GraphFile graph;

    private FileOverlay(Fields fields, HeapLimit heap, GraphFile graph) {
        this.heap = heap;
        this.fields = fields;
        this.names = fields.reading().names();
        this.graph = graph;
    }

    /** Null after a problem. */
    static @Nullable OverlayRule read(Fields fields) {
        String path = fields.get(PATH);
        Reading reading = fields.reading();
        String text = reading.files()
                .read(
                        path,
                        new Wanted("overlay", "file of links", GraphFile.LONGEST_FILE, ""),
                        fields.span(PATH),
                        reading);
        try {
            return text == null
                    ? null
                    : new FileOverlay(
                            fields,
                            HeapLimit.of(text),
                            HeapLimit.reading(
                                    text,
                                    () -> GraphFormat.read(
                                            path,
                                            text,
                                            fields.find(GraphFormat.KEY),
                                            TableOptions.of(fields, COLUMNS, null),
                                            NodePopulation.MOST_NODES,
                                            ITEM_BYTES,
                                            Layout.LINKS)));
        } catch (DataError e) {
            e.report(path, fields.span(PATH), reading);
            return null;
        }
    }

    @Override
    public List<String> nodeIds(NetworkPreset preset, int count) {
        if (count == 0) {
            return kept(preset);
        }
        if (graph.names().stream().anyMatch(name -> name.startsWith("node_"))) {
            return List.of();
        }
        boolean namesHosts = MeasuredNetwork.isMeasured(preset)
                && graph.names().stream()
                        .anyMatch(name -> index(name) < 0 && names.indexOf(Names.Kind.REGION, name) >= 0);
        boolean fitsNumbers = graph.format().declaresVertices()
                ? graph.vertices().size() <= count
                : graph.format() == GraphFormat.EDGES
                        && graph.names().stream().anyMatch(name -> index(name) >= 0 && index(name) < count);
        return fitsNumbers && !namesHosts && !isTopology(preset) ? List.of() : kept(preset);
    }

    private boolean isTopology(NetworkPreset preset) {
        return MeasuredNetwork.isMeasured(preset) && preset.source().equals(fields.get(PATH));
    }

    /** Without the vertices that the preset has dropped from the same file. */
    private List<String> kept(NetworkPreset preset) {
        return isTopology(preset) ? names.all(Names.Kind.REGION) : graph.names();
    }

    @Override
    public OverlaySpec complete(NetworkPreset preset, int nodes) {
        FileNotes notes = new FileNotes();
        notes.add(graph.notes());
        try {
            OverlaySpec.Explicit links = heap.reading(() -> links(match(nodes, isTopology(preset), notes), notes));
            if (!isTopology(preset)) {
                List<String> attributes = Stream.concat(graph.edgeHeadings().stream(), graph.vertexHeadings().stream())
                        .map(Heading::text)
                        .distinct()
                        .toList();
                notes.unused(
                        "attributes",
                        attributes,
                        name -> Heading.of(name).shapesNetwork() || name.startsWith("column "),
                        "an overlay defines only links: for delay, loss and bandwidth name the file as network.preset.topology");
            }
            int components =
                    heap.reading(() -> ExplicitGraph.build(links, nodes).components());
            if (components > 1) {
                notes.warn(new Warning(
                        WarningId.DISCONNECTED_OVERLAY,
                        "the overlay is disconnected: its " + FileNotes.count(nodes, "node") + " form " + components
                                + " components"));
            }
            notes.report("Links", fields.get(PATH), fields.reading());
            return links;
        } catch (DataError e) {
            e.report(fields.get(PATH), fields.span(PATH), fields.reading());
            return new OverlaySpec.Explicit(List.of());
        }
    }

    /** The node of each vertex; -1 for those that the topology has dropped. */
    private int[] match(int nodes, boolean isTopology, FileNotes notes) {
        HostNames listed = HostNames.of(names.all(Names.Kind.NODE));
        List<Vertex> vertices = graph.vertices();
        int[] matched = vertices.stream()
                .mapToInt(vertex -> node(vertex.name(), vertex, listed))
                .toArray();
        if (Arrays.stream(matched).allMatch(node -> node < 0)) {
            matched = vertices.stream()
                    .mapToInt(vertex -> node(vertex.id(), vertex, listed))
                    .toArray();
        }
        long byName = Arrays.stream(matched).filter(node -> node >= 0).count();
        boolean mayCount = listed.size() == 0
                && (graph.format() == GraphFormat.EDGES || (graph.format().declaresVertices() && byName == 0));
        int byPosition = 0;
        for (int i = 0; i < matched.length; i++) {
            Vertex vertex = vertices.get(i);
            if (matched[i] < 0 && !(isTopology && names.indexOf(Names.Kind.REGION, vertex.name()) < 0)) {
                matched[i] = !mayCount ? -1 : graph.format().declaresVertices() ? i : index(vertex.name());
                byPosition++;
                if (matched[i] < 0 || matched[i] >= nodes) {
                    throw new DataError(
                            vertex.attributes().line(),
                            "unknown node " + FileNotes.quote(vertex.name()),
                            names.hint(Names.Kind.NODE, vertex.name())
                                    + (mayCount ? ", or an index from 0 to " + (nodes - 1) : "")
                                    + (vertices.size() >= nodes
                                            ? "; nodes: overlay takes the nodes from this file"
                                            : ""));
                }
            }
        }
        notes.say(
                byPosition == 0
                        ? "matched by name"
                        : byName == 0
                                ? "matched by position"
                                : byName + " matched by name, " + byPosition + " by position");
        return matched;
    }

    private int node(String name, Vertex vertex, HostNames listed) {
        return listed.size() > 0 ? listed.find(name, vertex.attributes().line()) : names.indexOf(Names.Kind.NODE, name);
    }

    private static int index(String name) {
        Matcher index = INDEX.matcher(name);
        return index.matches() ? Integer.parseInt(index.group(1)) : -1;
    }

    private OverlaySpec.Explicit links(int[] nodes, FileNotes notes) {
        List<Link> links = new ArrayList<>();
        Set<Long> seen = new LinkedHashSet<>();
        for (GraphFile.Edge edge : graph.edges()) {
            int from = nodes[edge.from()];
            int to = nodes[edge.to()];
            if (from != to
                    && from >= 0
                    && to >= 0
                    && seen.add((long) Math.min(from, to) * NodePopulation.MOST_NODES + Math.max(from, to))) {
                links.add(new Link(from, to));
            }
        }
        int dropped = graph.edges().size() - links.size();
        notes.say(FileNotes.count(links.size(), "two-way link")
                + (dropped > 0
                        ? " (" + FileNotes.count(dropped, "edge") + " dropped, such as self-loops and repeats)"
                        : ""));
        return new OverlaySpec.Explicit(links);
    }
}
