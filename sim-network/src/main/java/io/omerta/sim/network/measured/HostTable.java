package io.omerta.sim.network.measured;

import io.omerta.sim.schema.NamedFiles.Wanted;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.text.NearestMatch;
import io.omerta.sim.schema.text.Span;
import io.omerta.sim.schema.text.YamlNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What is known of measured hosts beside their delays. */
final class HostTable {
    private static final int LONGEST_FILE = 64 << 20;
    private static final List<String> NAMES = List.of("host", "id", "name", "node");
    private static final List<String> COLUMNS = List.of("upload", "download", "loss");

    /**
     * A host.
     *
     * @param upload bits per second, 0 if not known
     * @param download the same
     */
    record Host(long upload, long download, double loss) {
        static final Host UNKNOWN = new Host(0, 0, 0);

        long uploadOr(long other) {
            return upload > 0 ? upload : other;
        }

        long downloadOr(long other) {
            return download > 0 ? download : other;
        }
    }

    private HostTable() {}

    /** The hosts by name; null after problems. */
    static @Nullable Map<String, Host> read(String path, List<String> known, Span span, Reading reading) {
        String text =
                reading.files().read(path, new Wanted("network", "table of hosts", LONGEST_FILE, ""), span, reading);
        if (text == null) {
            return null;
        }
        List<Table.Row> rows = Table.of(text).rows();
        List<String> header = rows.isEmpty()
                ? List.of()
                : rows.get(0).fields().stream()
                        .map(field -> field.toLowerCase(Locale.ROOT))
                        .map(field -> NAMES.contains(field) ? "host" : field)
                        .toList();
        if (!header.contains("host") || COLUMNS.stream().noneMatch(header::contains)) {
            reading.problem(
                    span,
                    "hosts " + path + ": the first row must name the columns",
                    "such as host, upload, download, loss");
            return null;
        }
        int before = reading.problems().count();
        Map<String, Host> hosts = new LinkedHashMap<>();
        TreeSet<String> measured = new TreeSet<>(known);
        for (Table.Row row : rows.subList(1, rows.size())) {
            String place = path + ":" + row.line() + " ";
            String name = field(row, header, "host");
            if (!measured.contains(name) || hosts.containsKey(name)) {
                reading.problem(
                        span,
                        "hosts " + place
                                + (hosts.containsKey(name)
                                        ? "names \"" + name + "\" again"
                                        : "names \"" + name + "\", of which there are no delays"),
                        hosts.containsKey(name) ? "" : NearestMatch.hint(name, measured));
                return null;
            }
            Long upload = value(row, header, "upload", QuantitySchema.rate(), place, span, reading);
            Long download = value(row, header, "download", QuantitySchema.rate(), place, span, reading);
            Double loss = value(row, header, "loss", ProbabilitySchema.probability(), place, span, reading);
            if (reading.problems().count() > before) {
                return null;
            }
            hosts.put(name, new Host(orZero(upload), orZero(download), loss == null ? 0 : loss));
        }
        return hosts;
    }

    private static long orZero(@Nullable Long value) {
        return value == null ? 0 : value;
    }

    private static String field(Table.Row row, List<String> header, String column) {
        int index = header.indexOf(column);
        return index < 0 || index >= row.fields().size() ? "" : row.fields().get(index);
    }

    /** A value as a scenario would give it; null if the field is empty, or after a problem. */
    private static <T> @Nullable T value(
            Table.Row row,
            List<String> header,
            String column,
            SchemaNode<T> schema,
            String place,
            Span span,
            Reading reading) {
        String text = field(row, header, column);
        if (text.isEmpty()) {
            return null;
        }
        Reading here = new Reading(
                "host",
                place + column,
                reading.version(),
                reading.files(),
                reading.extensions(),
                reading.problems(),
                reading.names());
        SchemaNode.Bound<T> bound = schema.read(new YamlNode.Scalar(span, text, true), here);
        return bound == null ? null : bound.value();
    }
}
