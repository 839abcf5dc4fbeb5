package io.omerta.sim.network.topology;

import io.omerta.sim.network.measured.DataError;
import io.omerta.sim.network.measured.FileNotes;
import io.omerta.sim.network.measured.HeapLimit;
import io.omerta.sim.network.measured.Layout;
import io.omerta.sim.network.measured.OtherFormats;
import io.omerta.sim.network.measured.PairColumns;
import io.omerta.sim.network.measured.Sheet;
import io.omerta.sim.network.measured.Table.Row;
import io.omerta.sim.network.measured.TableOptions;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the formats that have a line for each edge or router. */
final class EdgeLines {
    /** Two autonomous systems, -1 or 1 for provider and customer, 0 for peers or 2 for siblings, and perhaps the source of that. */
    static final Pattern RELATIONSHIP = Pattern.compile("([0-9]+)\\|([0-9]+)\\|(-1|[012])(\\|.*)?");

    /** A router of a Rocketfuel map: its number, its location and, behind the arrow, its neighbours. */
    static final Pattern ROUTER = Pattern.compile("([0-9]++)\\s++@.*?->");

    private static final Pattern NEIGHBOUR = Pattern.compile("<([0-9]+)>");
    private static final Pattern EXTERNAL = Pattern.compile("-[0-9]+\\s+=");
    private static final Pattern WEIGHTED = Pattern.compile("(\\S++)\\s++(\\S++)\\s++(\\S++)");

    private static final int HEAD_LINES = 100;
    private static final int PART_LINES = 20_000;

    private EdgeLines() {}

    static void readCaida(String text, GraphBuilder graph) {
        forEachLine(text, (line, number) -> {
            Matcher fields = RELATIONSHIP.matcher(line);
            if (!fields.matches()) {
                throw new DataError(
                        number,
                        FileNotes.quote(line) + " is not an AS relationship",
                        "write 64500|64501|-1 or 64500|64501|0, or set format: edges");
            }
            graph.link(
                    fields.group(1),
                    fields.group(2),
                    Collections.singletonMap("relationship", fields.group(3)),
                    number);
        });
    }

    /** @param latencies whether the numbers are milliseconds; files of routing weights differ in name only */
    static void readRocketfuel(String text, boolean latencies, GraphBuilder graph, FileNotes notes) {
        forEachLine(text, (line, number) -> {
            Matcher router = ROUTER.matcher(line);
            Matcher weighted = WEIGHTED.matcher(line);
            if (router.lookingAt()) {
                graph.mention(router.group(1), number);
                NEIGHBOUR
                        .matcher(line)
                        .results()
                        .forEach(other -> graph.link(router.group(1), other.group(1), Collections.emptyMap(), number));
            } else if (!EXTERNAL.matcher(line).lookingAt()) {
                if (!weighted.matches()) {
                    throw new DataError(
                            number,
                            FileNotes.quote(line) + " is not a line of a Rocketfuel file",
                            "write two routers and a number, or check the key format");
                }
                graph.link(
                        weighted.group(1),
                        weighted.group(2),
                        Collections.singletonMap(latencies ? "latency_ms" : "weight", weighted.group(3)),
                        number);
            }
        });
        if (text.contains("->")) {
            notes.say("locations, DNS names and external routers not used");
        }
    }

    private static void forEachLine(String text, ObjLongConsumer<String> action) {
        long number = 0;
        for (String line : (Iterable<String>) text.lines()::iterator) {
            number++;
            if (!line.isBlank() && !line.startsWith("#")) {
                action.accept(line.strip(), number);
            }
        }
    }

    static void readTable(String text, Layout layout, TableOptions options, GraphBuilder graph, FileNotes notes) {
        OtherFormats.refuseJson(text, "from,to", "paris,tokyo");
        long rows = HeapLimit.rows(text);
        if (2 * rows > graph.mostVertices()) {
            graph.limitVertices(countVertices(text, layout, options, graph.mostVertices(), graph.mostLinks()), 0);
        }
        graph.limitLinks(rows - HEAD_LINES, 0); // some are titles; the links themselves are counted as they are added
        Sheet sheet = new Sheet(text, layout, options, notes);
        OtherFormats.refuseAdjacencyMatrix(sheet);
        for (Row row : sheet.rows()) {
            if (row.fields().size() < 2) {
                throw new DataError(
                        row.line(),
                        "a link is two nodes; this line has one word, " + FileNotes.quote(row.field(0)),
                        "separate them as in the other lines: by commas, semicolons, tabs, bars or blanks");
            }
        }
        if (sheet.rows().isEmpty()) {
            return;
        }
        PairColumns ends = PairColumns.ends(sheet, notes);
        graph.numbers(sheet.numbers());
        int[] others = sheet.unused().toArray();
        for (Row row : sheet.rows()) {
            Map<String, String> attributes = new LinkedHashMap<>();
            for (int column : others) {
                String name = sheet.headings().get(column).text();
                if (attributes.put(name, row.field(column)) != null && !name.isEmpty()) {
                    throw new DataError(
                            sheet.line(), "two columns are called " + FileNotes.quote(name), "rename one of them");
                }
            }
            graph.link(row.field(ends.from()), row.field(ends.to()), attributes, row.line());
        }
    }

    /** Counts until a limit is passed. A whole table takes ten times the memory of its text, so it is read in parts below its first lines. */
    private static int countVertices(String text, Layout layout, TableOptions options, int most, long mostLines) {
        Iterator<String> lines = text.lines().limit(mostLines).iterator();
        String head = take(lines, HEAD_LINES);
        Set<String> names = new LinkedHashSet<>();
        try {
            while (lines.hasNext() && names.size() <= most) {
                Sheet part = new Sheet(head + take(lines, PART_LINES), layout, options, new FileNotes());
                PairColumns ends = PairColumns.ends(part, new FileNotes());
                part.rows().forEach(row -> Collections.addAll(names, row.field(ends.from()), row.field(ends.to())));
            }
        } catch (DataError e) {
            return 0; // reading the whole table reports it, with the right line
        }
        return names.size();
    }

    private static String take(Iterator<String> lines, int count) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < count && lines.hasNext(); i++) {
            text.append(lines.next()).append('\n');
        }
        return text.toString();
    }
}
