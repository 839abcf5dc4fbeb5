package io.omerta.sim.network.topology;

import io.omerta.sim.network.measured.DataError;
import io.omerta.sim.network.measured.FileNotes;
import io.omerta.sim.network.measured.Heading;
import io.omerta.sim.network.measured.Table;

/** Delays from the latitude and longitude of vertices: the great-circle distance at the speed of light in fibre. */
record Coordinates(GraphFile graph, int latitude, int longitude) {
    static final String DESCRIPTION = "their distance at 200 km/ms";

    private static final double EARTH_RADIUS_KM = 6371;
    private static final double KM_PER_MILLI = 200;

    static Coordinates of(GraphFile graph) {
        return new Coordinates(
                graph,
                Heading.only(graph.vertexHeadings(), each -> each.is("lat|latitude"), "the latitude", 0, "remove one"),
                Heading.only(
                        graph.vertexHeadings(),
                        each -> each.is("lon|lng|long|longitude"),
                        "the longitude",
                        0,
                        "remove one"));
    }

    /** By the haversine formula; NaN if an end has no coordinates. */
    double millis(GraphFile.Edge edge) {
        double first = radians(edge.from(), latitude, 90);
        double second = radians(edge.to(), latitude, 90);
        double north = StrictMath.sin((second - first) / 2);
        double east = StrictMath.sin((radians(edge.to(), longitude, 360) - radians(edge.from(), longitude, 360)) / 2);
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
