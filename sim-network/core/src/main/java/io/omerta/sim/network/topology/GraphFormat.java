package io.omerta.sim.network.topology;

import io.omerta.sim.network.measured.FileNotes;
import io.omerta.sim.network.measured.Heading;
import io.omerta.sim.network.measured.HeapLimit;
import io.omerta.sim.network.measured.Layout;
import io.omerta.sim.network.measured.TableOptions;
import io.omerta.sim.network.measured.Unit;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Key;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The formats of graph files. */
public enum GraphFormat {
    GML("GML"),
    GRAPHML("GraphML"),
    CAIDA("CAIDA AS relationships"),
    ROCKETFUEL("Rocketfuel"),
    EDGES("an edge list");

    public static final Key<GraphFormat> KEY = Key.optional(
            "format", ChoiceSchema.of(GraphFormat.class), "as its name and content show", "Format of the graph file.");

    private static final Pattern GML_START = Pattern.compile("^[ \\t]*+graph\\s*+\\[", Pattern.MULTILINE);
    private static final int LINES_SAMPLED = 20;

    private final String title;

    GraphFormat(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    /** Whether a file lists its vertices, so that they have an order. */
    public boolean declaresVertices() {
        return this == GML || this == GRAPHML;
    }

    /** The scenario's unit of loss. Without one, GML and GraphML give a fraction, as Shadow defines it, unless a heading says otherwise. */
    @Nullable
    Unit lossUnit(TableOptions options, List<Heading> headings) {
        return options.lossUnit() == null
                        && declaresVertices()
                        && headings.stream().noneMatch(each -> each.namesLoss() && each.unit() != null)
                ? Unit.FRACTION
                : options.lossUnit();
    }

    /**
     * Reads the graph of a topology.
     *
     * @param given null to recognise the format
     * @param mostVertices checked while reading
     * @throws DataError if the text is no graph in that format
     */
    public static GraphFile read(
            String path, String text, @Nullable GraphFormat given, TableOptions options, int mostVertices) {
        return read(path, text, given, options, mostVertices, Topology.ITEM_BYTES, Layout.EDGES);
    }

    /** The same for another use, which takes {@code itemBytes} of the heap for each link or vertex. */
    public static GraphFile read(
            String path,
            String text,
            @Nullable GraphFormat given,
            TableOptions options,
            int mostVertices,
            int itemBytes,
            Layout layout) {
        String name = path.substring(path.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
        GraphFormat format = given == null ? recognise(name, text) : given;
        FileNotes notes = new FileNotes();
        notes.say(format.title);
        if (format != EDGES
                && (options.decimal() != null
                        || options.header() != null
                        || Stream.of("from", "to").anyMatch(options.columns()::containsKey))) {
            notes.warn(new Warning(
                    WarningId.UNUSED_SETTING,
                    "the keys decimal, header, columns.from and columns.to have no effect on " + format.title));
        }
        // GML and GraphML take that much while they are parsed, whatever their use.
        int bytesEach = format.declaresVertices() ? Topology.ITEM_BYTES : itemBytes;
        GraphBuilder graph = new GraphBuilder(notes, mostVertices, HeapLimit.of(text), bytesEach);
        switch (format) {
            case GML -> Gml.read(text, graph);
            case GRAPHML -> GraphMl.read(text, graph);
            case CAIDA -> EdgeLines.readCaida(text, graph);
            case ROCKETFUEL -> EdgeLines.readRocketfuel(text, name.contains("latenc"), graph, notes);
            case EDGES -> EdgeLines.readTable(text, layout, options, graph, notes);
        }
        return graph.build(format);
    }

    private static GraphFormat recognise(String name, String text) {
        List<String> lines = text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .limit(LINES_SAMPLED)
                .toList();
        String first = lines.isEmpty() ? "" : lines.get(0);
        if (first.startsWith("<")) {
            return GRAPHML;
        }
        if (name.endsWith(".gml") || GML_START.matcher(String.join("\n", lines)).find()) {
            return GML;
        }
        if (name.endsWith(".cch")
                || name.endsWith(".intra")
                || EdgeLines.ROUTER.matcher(first).lookingAt()) {
            return ROCKETFUEL;
        }
        // A third field of 1 or 2 could also be a delay.
        Matcher fields = EdgeLines.RELATIONSHIP.matcher(first);
        return fields.matches()
                        && (fields.group(3).equals("0")
                                || name.contains("as-rel")
                                || lines.stream().anyMatch(line -> line.contains("|-1")))
                ? CAIDA
                : EDGES;
    }
}
