package io.omerta.sim.network.topology;

import io.omerta.sim.network.measured.FileNotes;
import io.omerta.sim.network.measured.Heading;
import io.omerta.sim.network.measured.Numbers;
import io.omerta.sim.network.measured.Table.Row;
import java.util.List;

/**
 * A graph as a file of any format gives it. Attributes are still text, laid out as the columns of a table.
 *
 * @param notes how it was read
 */
public record GraphFile(
        GraphFormat format,
        List<Vertex> vertices,
        List<Heading> vertexHeadings,
        List<Edge> edges,
        List<Heading> edgeHeadings,
        Numbers numbers,
        FileNotes notes) {
    /** Largest file, in bytes. */
    public static final int LONGEST_FILE = 64 << 20;

    /** More different links than this hardly fit into the largest file. A small heap holds fewer. */
    static final int MOST_LINKS = 10_000_000;

    /** @param name its label if it has one, else its id; unique */
    public record Vertex(String id, String name, Row attributes) {}

    /** An edge between two vertices, by index. */
    public record Edge(int from, int to, Direction direction, Row attributes) {}

    /** Which ways an edge leads. */
    public enum Direction {
        ONE_WAY,
        BOTH_WAYS,
        /** Also back, unless the file has a row for that. */
        BACK_IF_MISSING
    }

    public List<String> names() {
        return vertices.stream().map(Vertex::name).toList();
    }
}
