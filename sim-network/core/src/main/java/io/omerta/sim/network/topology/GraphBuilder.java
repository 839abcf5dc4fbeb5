package io.omerta.sim.network.topology;

import io.omerta.sim.network.measured.DataError;
import io.omerta.sim.network.measured.FileNotes;
import io.omerta.sim.network.measured.Heading;
import io.omerta.sim.network.measured.HeapLimit;
import io.omerta.sim.network.measured.HostNames;
import io.omerta.sim.network.measured.Numbers;
import io.omerta.sim.network.measured.Table.Row;
import io.omerta.sim.network.topology.GraphFile.Direction;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects vertices and edges from a parser. Edges may come before the vertices that they join. */
final class GraphBuilder {
    private static final int MOST_ATTRIBUTES = 200;

    private record Pending(String from, String to, @Nullable Direction direction, Row attributes) {}

    private final FileNotes notes;
    private final int mostVertices;
    private final HeapLimit heap;
    private final int itemBytes;
    private final long mostItems;
    private final Map<String, Integer> indices = new LinkedHashMap<>();
    private final HostNames mentioned = new HostNames();
    private final List<GraphFile.Vertex> vertices = new ArrayList<>();
    private final List<Pending> edges = new ArrayList<>();
    private final List<String> vertexColumns = new ArrayList<>();
    private final List<String> edgeColumns = new ArrayList<>();
    private Direction usual = Direction.BOTH_WAYS;
    private Numbers numbers = Numbers.PLAIN;

    GraphBuilder(FileNotes notes, int mostVertices, HeapLimit heap, int itemBytes) {
        this.notes = notes;
        this.heap = heap;
        this.itemBytes = itemBytes;
        this.mostItems = heap.most(itemBytes);
        this.mostVertices = mostVertices;
    }

    int mostVertices() {
        return mostVertices;
    }

    void limitVertices(int count, long line) {
        if (count > mostVertices) {
            throw new DataError(
                    line,
                    "the graph has more than the limit of " + FileNotes.count(mostVertices, "node"),
                    "keep a part of the graph");
        }
        if (count > mostItems) {
            heap.require(count, "node", itemBytes, line);
        }
    }

    long mostLinks() {
        return Math.min(GraphFile.MOST_LINKS, mostItems);
    }

    void limitLinks(long count, long line) {
        if (count > GraphFile.MOST_LINKS) {
            throw new DataError(
                    line,
                    "the graph has more than the limit of " + FileNotes.count(GraphFile.MOST_LINKS, "link"),
                    "keep a part of the graph");
        }
        if (count > mostItems) {
            heap.require(count, "link", itemBytes, line);
        }
    }

    /** Of edges that do not give their own. */
    void direction(Direction direction) {
        usual = direction;
    }

    void numbers(Numbers notation) {
        numbers = notation;
    }

    /** @param attributes loses the one that names the vertex */
    void vertex(@Nullable String id, Map<String, String> attributes, long line) {
        if (id == null || indices.putIfAbsent(id, indices.size()) != null) {
            throw new DataError(
                    line,
                    id == null ? "a node has no id" : "a second node has the id " + FileNotes.quote(id),
                    "give each node an id of its own");
        }
        limitVertices(indices.size(), line);
        String label = Stream.of("label", "Label", "name", "Name")
                .filter(attributes::containsKey)
                .findFirst()
                .map(attributes::remove)
                .filter(text -> !text.isBlank())
                .orElse(id);
        vertices.add(new GraphFile.Vertex(
                id, Normalizer.normalize(label.strip(), Normalizer.Form.NFC), row(attributes, vertexColumns, line)));
    }

    void edge(
            @Nullable String from,
            @Nullable String to,
            @Nullable Direction direction,
            Map<String, String> attributes,
            long line) {
        if (from == null || to == null) {
            throw new DataError(
                    line, "an edge has no " + (from == null ? "source" : "target"), "give it the id of a node");
        }
        limitLinks(edges.size() + 1L, line);
        edges.add(new Pending(shared(from), shared(to), direction, row(attributes, edgeColumns, line)));
    }

    /** One copy of the id of a known vertex serves all its edges. */
    private String shared(String id) {
        Integer index = indices.get(id);
        return index == null ? id : vertices.get(index).id();
    }

    /** An edge of a format that declares no vertices. */
    void link(String from, String to, Map<String, String> attributes, long line) {
        mention(from, line);
        mention(to, line);
        edge(from, to, Direction.BACK_IF_MISSING, attributes, line);
    }

    void mention(String name, long line) {
        if (mentioned.add(name, line) == vertices.size()) {
            vertex(name, Collections.emptyMap(), line);
        }
    }

    private static Row row(Map<String, String> attributes, List<String> columns, long line) {
        for (String name : attributes.keySet()) {
            if (!columns.contains(name)) {
                columns.add(name);
            }
            if (columns.size() > MOST_ATTRIBUTES) {
                throw new DataError(
                        line,
                        "there are more than " + MOST_ATTRIBUTES + " different attributes",
                        "remove those that are not needed");
            }
        }
        String[] fields = new String[columns.size()];
        Arrays.setAll(fields, i -> attributes.getOrDefault(columns.get(i), "").strip());
        return new Row(line, List.of(fields));
    }

    GraphFile build(GraphFormat format) {
        if (edges.isEmpty()) {
            throw new DataError(
                    0, "the file has no links, read as " + format.title(), "check the file and the key format");
        }
        List<GraphFile.Edge> resolved = edges.stream()
                .map(edge -> new GraphFile.Edge(
                        index(edge.from(), edge),
                        index(edge.to(), edge),
                        Objects.requireNonNullElse(edge.direction(), usual),
                        edge.attributes()))
                .toList();
        notes.say(FileNotes.count(vertices.size(), "node") + ", " + FileNotes.count(edges.size(), "edge"));
        return new GraphFile(
                format,
                withUniqueNames(),
                vertexColumns.stream().map(Heading::of).toList(),
                resolved,
                edgeColumns.stream().map(Heading::of).toList(),
                numbers,
                notes);
    }

    private int index(String id, Pending edge) {
        Integer index = indices.get(id);
        if (index == null) {
            throw new DataError(
                    edge.attributes().line(),
                    "an edge names the unknown node " + FileNotes.quote(id),
                    "declare a node with that id");
        }
        return index;
    }

    private List<GraphFile.Vertex> withUniqueNames() {
        Set<String> seen = new LinkedHashSet<>();
        Set<String> shared = new LinkedHashSet<>();
        for (GraphFile.Vertex vertex : vertices) {
            if (!seen.add(vertex.name())) {
                shared.add(vertex.name());
            }
        }
        if (!shared.isEmpty()) {
            notes.say("nodes that share a label are called LABEL#ID: " + FileNotes.list(shared));
        }
        return vertices.stream()
                .map(vertex -> shared.contains(vertex.name())
                        ? new GraphFile.Vertex(vertex.id(), vertex.name() + "#" + vertex.id(), vertex.attributes())
                        : vertex)
                .toList();
    }
}
