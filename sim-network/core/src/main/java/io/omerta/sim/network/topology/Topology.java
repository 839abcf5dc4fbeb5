package io.omerta.sim.network.topology;

import io.omerta.sim.network.measured.DataError;
import io.omerta.sim.network.measured.FileNotes;
import io.omerta.sim.network.measured.Heading;
import io.omerta.sim.network.measured.Host;
import io.omerta.sim.network.measured.HostColumns;
import io.omerta.sim.network.measured.MeasuredNetwork;
import io.omerta.sim.network.measured.TableOptions;
import io.omerta.sim.network.topology.GraphFile.Direction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jgrapht.Graph;
import org.jgrapht.alg.connectivity.KosarajuStrongConnectivityInspector;
import org.jgrapht.alg.util.UnionFind;
import org.jgrapht.graph.DirectedPseudograph;
import org.jspecify.annotations.Nullable;

/** Turns a graph file into hosts and the routes between them. */
final class Topology {
    static final int MOST_VERTICES = 200_000;

    /** Of the heap, for a link or a vertex, at the peak between its line and the routes made of it. */
    static final int ITEM_BYTES = 320;

    /**
     * @param edgeNanos delay of edges that have none
     * @param localNanos delay within vertices that have no self-loop
     * @param placing whether vertices without coordinates lie between their neighbours
     * @param routing null if the scenario does not choose
     */
    record Options(
            TableOptions table,
            TableOptions vertices,
            @Nullable Long edgeNanos,
            boolean byDistance,
            @Nullable Long localNanos,
            boolean largestOnly,
            boolean placing,
            @Nullable Routing routing) {}

    private Topology() {}

    /** @throws DataError if a value is missing or wrong, or the graph is not connected */
    static MeasuredNetwork.Hosts of(GraphFile graph, Options options) {
        FileNotes notes = graph.notes();
        Coordinates coordinates = options.byDistance() ? Coordinates.of(graph, options.placing()) : null;
        EdgeValues values = new EdgeValues(graph, options, coordinates);
        List<Arc> all = arcs(graph, values);
        values.describe(notes);
        List<Host> everyHost = hosts(graph, options, coordinates);
        Set<Integer> connected = connected(graph, options.largestOnly());
        List<Host> hosts = new ArrayList<>();
        List<String> dropped = new ArrayList<>();
        int[] places = new int[everyHost.size()];
        for (int vertex = 0; vertex < places.length; vertex++) {
            places[vertex] = connected.contains(vertex) ? hosts.size() : -1;
            if (places[vertex] < 0) {
                dropped.add(everyHost.get(vertex).name());
            } else {
                hosts.add(everyHost.get(vertex));
            }
        }
        if (options.largestOnly()) {
            notes.say(FileNotes.count(dropped.size(), "node") + " outside the largest component dropped"
                    + (dropped.isEmpty() ? "" : ": " + FileNotes.list(dropped)));
        }
        List<Arc> arcs = all.stream()
                .map(arc -> arc.between(places[arc.from()], places[arc.to()]))
                .filter(arc -> arc.from() >= 0 && arc.to() >= 0)
                .collect(Collectors.toCollection(ArrayList::new));
        if (arcs.isEmpty()) {
            throw new DataError(
                    0, "no two nodes can reach each other", "add edges that lead back, or make the graph undirected");
        }
        List<String> guessed = addLoops(arcs, hosts, options.localNanos());
        boolean direct = options.routing() == Routing.DIRECT;
        notes.say(direct ? "routed over the direct edge, else by least delay" : "routed by least delay");
        if (options.routing() == null) {
            Routing.refuseDetours(arcs, hosts);
        }
        return new MeasuredNetwork.Hosts(
                hosts, new ShortestRoutes(hosts.size(), arcs, direct), guessed, dropped, notes);
    }

    /** At most one for each ordered pair: no route takes the slower of two parallel edges. */
    private static List<Arc> arcs(GraphFile graph, EdgeValues values) {
        long size = graph.vertices().size();
        Map<Long, Arc> byEnds = new LinkedHashMap<>();

        int parallel = 0;
        for (GraphFile.Edge edge : graph.edges()) {
            Arc arc = values.arc(edge);
            long ends = arc.from() * size + arc.to();
            parallel += byEnds.containsKey(ends) ? 1 : 0;
            byEnds.merge(ends, arc, Topology::better);
            if (edge.direction() == Direction.BOTH_WAYS) {
                byEnds.merge(arc.to() * size + arc.from(), arc.between(arc.to(), arc.from()), Topology::better);
            }
        }
        List<Arc> arcs = new ArrayList<>(byEnds.values());
        if (!graph.format().declaresVertices()) { // all its edges are BACK_IF_MISSING
            for (Arc arc : byEnds.values()) {
                if (!byEnds.containsKey(arc.to() * size + arc.from())) {
                    arcs.add(arc.between(arc.to(), arc.from()));
                }
            }
        }
        if (parallel > 0) {
            graph.notes().say(FileNotes.count(parallel, "parallel edge") + " dropped in favour of the fastest");
        }
        return arcs;
    }

    private static Arc better(Arc one, Arc other) {
        return other.nanos() < one.nanos()
                        || (other.nanos() == one.nanos() && other.bitsPerSecond() > one.bitsPerSecond())
                ? other
                : one;
    }

    private static List<Host> hosts(GraphFile graph, Options options, @Nullable Coordinates coordinates) {
        List<Heading> headings = graph.vertexHeadings();
        HostColumns columns = new HostColumns(
                headings,
                graph.numbers(),
                options.vertices().withNumbers(null, graph.format().lossUnit(options.vertices(), headings)),
                graph.vertices().get(0).attributes().line());
        List<Host> hosts = graph.vertices().stream()
                .map(vertex -> columns.read(new Host(vertex.name(), 0, 0, 0), vertex.attributes()))
                .toList();
        columns.describe(graph.notes());
        graph.notes()
                .unused(
                        "node attributes",
                        IntStream.range(0, headings.size())
                                .filter(i -> !columns.columns().contains(i))
                                .filter(i -> coordinates == null
                                        || (i != coordinates.latitude() && i != coordinates.longitude()))
                                .mapToObj(i -> headings.get(i).text())
                                .toList(),
                        name -> Heading.of(name).shapesNetwork(),
                        "a node has an upload, a download and a loss");
        return hosts;
    }

    /** The largest set of vertices that all reach each other; of equal ones, that which comes first in the file. */
    private static Set<Integer> connected(GraphFile graph, boolean mayDrop) {
        int size = graph.vertices().size();
        List<Set<Integer>> components =
                new KosarajuStrongConnectivityInspector<>(jgrapht(size, skeleton(graph))).stronglyConnectedSets();
        Set<Integer> largest = Collections.max(
                components,
                Comparator.<Set<Integer>>comparingInt(Set::size).thenComparingInt(set -> -Collections.min(set)));
        if (components.size() > 1 && !mayDrop) {
            GraphFile.Vertex outside = graph.vertices()
                    .get(IntStream.range(0, size)
                            .filter(vertex -> !largest.contains(vertex))
                            .findFirst()
                            .orElseThrow());
            throw new DataError(
                    outside.attributes().line(),
                    "the graph is disconnected: it has " + components.size() + " components, and no route leads from "
                            + FileNotes.quote(outside.name()) + " to "
                            + FileNotes.quote(graph.names().get(Collections.min(largest))) + " and back",
                    "add edges, or keep " + largest.size() + " of its " + size + " nodes with component: largest");
        }
        return largest;
    }

    /** Few arcs with the components of the whole graph: of its two-way edges, a spanning forest is enough. */
    private static List<Arc> skeleton(GraphFile graph) {
        UnionFind<Integer> joined = new UnionFind<>(new LinkedHashSet<>());
        IntStream.range(0, graph.vertices().size()).forEach(joined::addElement);
        List<Arc> arcs = new ArrayList<>();
        for (GraphFile.Edge edge : graph.edges()) {
            if (!joined.inSameSet(edge.from(), edge.to())) {
                arcs.add(new Arc(edge.from(), edge.to(), 0, 0, 0));
                if (edge.direction() != Direction.ONE_WAY) {
                    arcs.add(new Arc(edge.to(), edge.from(), 0, 0, 0));
                    joined.union(edge.from(), edge.to());
                }
            }
        }
        return arcs;
    }

    /** Gives every vertex a self-loop, for messages between nodes at it, and returns those that had none. */
    private static List<String> addLoops(List<Arc> arcs, List<Host> hosts, @Nullable Long localNanos) {
        long[] nearest = new long[hosts.size()];
        Arrays.fill(nearest, Long.MAX_VALUE);
        BitSet looped = new BitSet();
        for (Arc arc : arcs) {
            nearest[arc.from()] = Math.min(nearest[arc.from()], arc.nanos());
            if (arc.from() == arc.to()) {
                looped.set(arc.from());
            }
        }
        List<String> without = new ArrayList<>();
        for (int vertex = looped.nextClearBit(0); vertex < nearest.length; vertex = looped.nextClearBit(vertex + 1)) {
            arcs.add(new Arc(
                    vertex, vertex, localNanos == null ? nearest[vertex] : localNanos, 0, Double.POSITIVE_INFINITY));
            without.add(hosts.get(vertex).name());
        }
        return without;
    }

    /** A graph whose edges are the indices of the arcs. */
    static Graph<Integer, Integer> jgrapht(int vertices, List<Arc> arcs) {
        Graph<Integer, Integer> graph = new DirectedPseudograph<>(null, null, false);
        IntStream.range(0, vertices).forEach(graph::addVertex);
        for (int i = 0; i < arcs.size(); i++) {
            graph.addEdge(arcs.get(i).from(), arcs.get(i).to(), i);
        }
        return graph;
    }
}
