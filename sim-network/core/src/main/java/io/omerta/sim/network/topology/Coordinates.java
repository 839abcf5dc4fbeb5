package io.omerta.sim.network.topology;

import io.omerta.sim.network.measured.DataError;
import io.omerta.sim.network.measured.FileNotes;
import io.omerta.sim.network.measured.Heading;
import io.omerta.sim.network.measured.Table;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Delays from the latitude and longitude of vertices: the great-circle distance at the speed of light in fibre. */
final class Coordinates {
    static final String DESCRIPTION = "their distance at 200 km/ms";

    private static final double EARTH_RADIUS_KM = 6371;
    private static final double KM_PER_MILLI = 200;

    private final GraphFile graph;
    private final int latitude;
    private final int longitude;

    // In radians, with those of placed vertices; empty if none are placed.
    private final double[] latitudes;
    private final double[] longitudes;

    private Coordinates(GraphFile graph, boolean placing) {
        this.graph = graph;
        latitude =
                Heading.only(graph.vertexHeadings(), each -> each.is("lat|latitude"), "the latitude", 0, "remove one");
        longitude = Heading.only(
                graph.vertexHeadings(), each -> each.is("lon|lng|long|longitude"), "the longitude", 0, "remove one");
        latitudes = new double[placing ? graph.vertices().size() : 0];
        longitudes = new double[latitudes.length];
        if (placing) {
            Arrays.setAll(latitudes, vertex -> radians(vertex, latitude, 90));
            Arrays.setAll(longitudes, vertex -> radians(vertex, longitude, 360));
            List<Integer> missing = IntStream.range(0, latitudes.length)
                    .filter(vertex -> !has(vertex))
                    .boxed()
                    .toList();
            Placement.fill(graph.edges(), latitudes, longitudes);
            graph.notes()
                    .say(FileNotes.count(missing.stream().filter(this::has).count(), "node")
                            + " without coordinates placed between neighbours");
        }
    }

    /** @param placing whether vertices without coordinates lie between their neighbours */
    static Coordinates of(GraphFile graph, boolean placing) {
        return new Coordinates(graph, placing);
    }

    /** The attribute's column, or -1. */
    int latitude() {
        return latitude;
    }

    int longitude() {
        return longitude;
    }

    boolean has(int vertex) {
        return !Double.isNaN(north(vertex) + east(vertex));
    }

    private double north(int vertex) {
        return latitudes.length > 0 ? latitudes[vertex] : radians(vertex, latitude, 90);
    }

    private double east(int vertex) {
        return longitudes.length > 0 ? longitudes[vertex] : radians(vertex, longitude, 360);
    }

    /** By the haversine formula; NaN if an end has no coordinates. */
    double millis(GraphFile.Edge edge) {
        double first = north(edge.from());
        double second = north(edge.to());
        double north = StrictMath.sin((second - first) / 2);
        double east = StrictMath.sin((east(edge.to()) - east(edge.from())) / 2);
        double chord = Math.sqrt(north * north + StrictMath.cos(first) * StrictMath.cos(second) * east * east);
        return 2 * StrictMath.asin(Math.min(1, chord)) * EARTH_RADIUS_KM / KM_PER_MILLI;
    }

    private double radians(int vertex, int column, int mostDegrees) {
        Table.Row row = graph.vertices().get(vertex).attributes();
        double degrees = graph.numbers().parse(row.field(column), row.line());
        if (!row.field(column).isEmpty() && !(Math.abs(degrees) <= mostDegrees)) {
            throw new DataError(
                    row.line(),
                    FileNotes.quote(row.field(column)) + " is not a coordinate",
                    "write degrees from -" + mostDegrees + " to " + mostDegrees);
        }
        return Math.toRadians(degrees);
    }
}
