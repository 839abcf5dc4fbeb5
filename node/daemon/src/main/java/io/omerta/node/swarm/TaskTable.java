package io.omerta.node.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table of a job's tasks, as CSV by RFC 4180. */
public final class TaskTable {
    public static final String FILE = "tasks.csv";

    /** New columns go last: programs may read the others by position. */
    private static final List<String> COLUMNS = List.of(
            "task", "exit_code", "seconds", "begun", "machine", "provider", "provider_name", "argument", "problem");

    /** What a spreadsheet would compute, unless it is a signed quantity such as {@code -3 dB}. */
    private static final Pattern FORMULA = Pattern.compile(
            "(?![+-](Infinity|[0-9.]+([eE][+-]?[0-9]+)?)( ?[\\p{L}%/]+)?\\z)[=+\\-@\t\r].+", Pattern.DOTALL);

    private TaskTable() {}

    /**
     * @param ends as {@link TaskEnd#toJson} gives them
     * @param names of providers, by short id
     */
    public static void write(Path file, Stream<? extends JsonNode> ends, UnaryOperator<String> names)
            throws IOException {
        ResultFiles.replace(file, draft -> {
            try (Writer out =
                    new BufferedWriter(new OutputStreamWriter(Files.newOutputStream(draft), StandardCharsets.UTF_8))) {
                out.write(row(COLUMNS.stream()));
                for (Iterator<? extends JsonNode> rest = ends.iterator(); rest.hasNext(); ) {
                    JsonNode end = rest.next();
                    out.write(row(COLUMNS.stream().map(column -> field(end, column, names))));
                }
            }
        });
    }

    private static String field(JsonNode end, String column, UnaryOperator<String> names) {
        if (column.equals("provider_name")) {
            return names.apply(end.path("provider").asText());
        }
        return column.equals("exit_code") && end.path("given_up").asBoolean()
                ? ""
                : end.path(column).asText();
    }

    private static String row(Stream<String> fields) {
        return fields.map(field -> FORMULA.matcher(field).matches() ? "'" + field : field)
                .map(field -> field.matches("[^,\"\r\n]*") ? field : '"' + field.replace("\"", "\"\"") + '"')
                .collect(Collectors.joining(",", "", "\r\n"));
    }
}
