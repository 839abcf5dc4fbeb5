package io.omerta.sim.network.topology;

import io.omerta.sim.network.measured.DataError;
import io.omerta.sim.network.measured.FileNotes;
import io.omerta.sim.network.measured.Heading;
import io.omerta.sim.network.measured.Numbers;
import io.omerta.sim.network.measured.Role;
import io.omerta.sim.network.measured.Table.Row;
import io.omerta.sim.network.measured.TableOptions;
import io.omerta.sim.network.measured.Unit;
import io.omerta.sim.network.measured.Values;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads the delay, loss and bandwidth of edges. */
final class EdgeValues {
    /** One hour; more is a timestamp or a wrong unit. */
    private static final double LONGEST_MILLIS = 3.6e6;

    private static final String PLACE =
            "set missing_coordinates: neighbours to place such nodes between their neighbours";

    private final GraphFile graph;
    private final Topology.Options options;
    private final @Nullable Coordinates coordinates;
    private final List<Heading> headings;
    private final Map<Integer, Values> values = new LinkedHashMap<>();
    private final int delay;
    private final int loss;
    private final int bandwidth;
    private final boolean roundTrip;
    private int byDistance;
    private int byDefault;

    EdgeValues(GraphFile graph, Topology.Options options, @Nullable Coordinates coordinates) {
        this.graph = graph;
        this.options = options;
        this.coordinates = coordinates;
        headings = graph.edgeHeadings();
        TableOptions table = options.table();
        long line = graph.edges().get(0).attributes().line();
        // The third column of a table without a header, unless the scenario has named the ends and gives all delays.
        int third = table.names(Role.DELAY) || (table.names(Role.FROM) && options.edgeNanos() != null)
                ? -1
                : Heading.texts(headings).indexOf("column 3");
        delay = read(
                Role.DELAY,
                third >= 0 ? third : table.findOptional(Role.DELAY, headings, Heading::namesDelay, line),
                Unit.Kind.TIME,
                table.unit());
        loss = read(
                Role.LOSS,
                table.findOptional(Role.LOSS, headings, each -> each.namesLoss() || holds(each, Unit.Kind.SHARE), line),
                Unit.Kind.SHARE,
                graph.format().lossUnit(table, headings));
        // The Internet Topology Zoo gives a speed in parts, and once more in bits per second.
        int raw = table.names(Role.BANDWIDTH) ? -1 : Heading.texts(headings).indexOf("LinkSpeedRaw");
        bandwidth = raw >= 0
                ? read(Role.BANDWIDTH, raw, Unit.Kind.RATE, Unit.of("bit/s"))
                : read(
                        Role.BANDWIDTH,
                        table.findOptional(
                                Role.BANDWIDTH,
                                headings,
                                each -> each.namesRate() || holds(each, Unit.Kind.RATE),
                                line),
                        Unit.Kind.RATE,
                        options.vertices().unit());
        roundTrip = delay >= 0 && headings.get(delay).has("rtts?|trip|roundtrip|ping");
    }

    /** Without a header, only the unit in its cells shows what a column may be. */
    private boolean holds(Heading heading, Unit.Kind kind) {
        return heading.text().startsWith("column ")
                && Numbers.hasUnit(graph.edges().get(0).attributes().field(headings.indexOf(heading)), kind);
    }

    private int read(Role role, int column, Unit.Kind kind, @Nullable Unit unit) {
        long line = graph.edges().get(0).attributes().line();
        if (column >= 0
                && values.put(column, new Values(role.key(), kind, headings.get(column), graph.numbers(), unit, line))
                        != null) {
            throw new DataError(
                    line,
                    FileNotes.quote(headings.get(column).text()) + " cannot be both the " + role.key()
                            + " and another value",
                    "check the key columns");
        }
        return column;
    }

    Arc arc(GraphFile.Edge edge) {
        Row row = edge.attributes();
        double millis = value(row, delay, Double.NaN) / (roundTrip ? 2 : 1);
        if (millis > LONGEST_MILLIS) {
            throw new DataError(
                    row.line(),
                    "the delay " + FileNotes.quote(row.field(delay)) + " is longer than an hour",
                    "check the keys unit and columns");
        }
        return new Arc(
                edge.from(),
                edge.to(),
                Double.isNaN(millis) ? missingNanos(edge) : Math.round(millis * 1e6),
                value(row, loss, 0),
                value(row, bandwidth, Double.POSITIVE_INFINITY));
    }

    private long missingNanos(GraphFile.Edge edge) {
        double millis = coordinates == null ? Double.NaN : coordinates.millis(edge);
        if (!Double.isNaN(millis)) {
            byDistance++;
            return Math.round(millis * 1e6);
        }
        Long usual = options.edgeNanos();
        if (usual != null) {
            byDefault++;
            return usual;
        }
        if (coordinates != null) {
            GraphFile.Vertex vertex = graph.vertices().get(coordinates.has(edge.from()) ? edge.to() : edge.from());
            throw new DataError(
                    vertex.attributes().line(),
                    "the node " + FileNotes.quote(vertex.name()) + " has no coordinates, so its edges have no distance",
                    mayPlace() ? PLACE : "give it a latitude and a longitude, or set edge_delay, such as 5 ms");
        }
        Row row = edge.attributes();
        List<String> others = unused().filter(
                        i -> Numbers.isQuantity(row.field(i)) && graph.format() != GraphFormat.CAIDA)
                .mapToObj(i -> headings.get(i).text() + " " + row.field(i))
                .toList();
        throw new DataError(
                row.line(),
                "the edge from " + FileNotes.quote(graph.names().get(edge.from())) + " to "
                        + FileNotes.quote(graph.names().get(edge.to())) + " has no delay"
                        + (others.isEmpty() ? "" : ", only " + FileNotes.list(others)),
                "set edge_delay, such as 5 ms" + (others.isEmpty() ? "" : "; or columns: {delay: NAME} and unit")
                        + (Coordinates.of(graph, false).latitude() >= 0 ? "; or delay_from_distance: true" : ""));
    }

    private boolean mayPlace() {
        return coordinates != null && coordinates.latitude() >= 0 && !options.placing();
    }

    private double value(Row row, int column, double otherwise) {
        Values reader = values.get(column);
        double value = reader == null ? Double.NaN : reader.checked(row.field(column), row.line());
        return Double.isNaN(value) ? otherwise : value;
    }

    private IntStream unused() {
        return IntStream.range(0, headings.size()).filter(column -> !values.containsKey(column));
    }

    /** Says how the edges were read, once all have been. */
    void describe(FileNotes notes) {
        values.forEach((column, reader) -> notes.say("edge " + reader.descriptionWithMissing()
                + (column != delay ? "" : roundTrip ? ", round trips, halved" : ", one-way")));
        if (coordinates != null) {
            describeFallback("delay_from_distance", byDistance, Coordinates.DESCRIPTION, notes);
        }
        if (options.edgeNanos() != null) {
            describeFallback("edge_delay", byDefault, "edge_delay", notes);
        }
        if (byDefault > 0 && mayPlace()) {
            notes.warn(new Warning(
                    WarningId.ASSUMED_DELAY,
                    "edge_delay applies to " + FileNotes.count(byDefault, "edge")
                            + " at nodes without coordinates, so routes through them may be faster than light; "
                            + PLACE));
        }
        if (delay < 0 && options.table().unit() != null) {
            notes.warn(new Warning(
                    WarningId.UNUSED_SETTING, "the key unit has no effect: no attribute is read as the delay"));
        }
        notes.unused(
                "edge attributes",
                unused().mapToObj(i -> headings.get(i).text()).toList(),
                this::matters,
                "routes follow the least delay, and an edge has one delay, loss and bandwidth: see the key columns");
    }

    private static void describeFallback(String key, int edges, String source, FileNotes notes) {
        if (edges == 0) {
            notes.warn(
                    new Warning(WarningId.UNUSED_SETTING, "the key " + key + " has no effect: it applies to no edge"));
        } else {
            notes.say("delay of " + FileNotes.count(edges, "edge") + " from " + source);
        }
    }

    /** Shadow's files have a jitter of 0 on every edge, which loses nothing. */
    private boolean matters(String name) {
        Heading heading = Heading.of(name);
        int column = headings.indexOf(heading);
        return (heading.shapesNetwork() || heading.has("column"))
                && !(heading.namesRate() && bandwidth >= 0)
                && graph.edges().stream()
                        .anyMatch(
                                edge -> edge.attributes().field(column).chars().anyMatch(c -> c >= '1' && c <= '9'));
    }
}
