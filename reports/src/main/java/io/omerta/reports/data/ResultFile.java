package io.omerta.reports.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.record.MetricKind;
import io.omerta.sim.record.RunResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** {@code result.json}: a whole {@link RunResult}, every array included, and back. */
public final class ResultFile {
    /** Name of the file in a run directory. */
    public static final String NAME = "result.json";

    private static final VersionedJson<Content> FORMAT = new VersionedJson<>(
            Content.class,
            "the result of a run",
            "every completed run writes one to its folder",
            "run the scenario again to recreate the file");

    private static final String HIGHLIGHTS = "highlights";
    private static final String ANSWER = "answer";
    private static final String UNFINISHED = "unfinished";
    private static final String PARTIAL = "partial";
    private static final String LOSSES = "losses";
    private static final String DATA = "data";
    private static final String KIND = "kind";
    private static final String WARNINGS = "identified_warnings";

    private ResultFile() {}

    private record Content(int schemaVersion, RunResult result) {}

    public static String text(RunResult result) {
        return JsonFormat.text(new Content(JsonFormat.SCHEMA_VERSION, result));
    }

    /**
     * Reads a file that {@link #text} has written.
     *
     * @throws IllegalArgumentException if it is missing or is not such a file; the message is one line for people
     * @throws IOException if it cannot be read
     */
    public static RunResult read(Path file) throws IOException {
        return FORMAT.read(file, ResultFile::complete).result();
    }

    /** Earlier results lack highlights or their answer, the ids of warnings, and the kinds of metrics and what they leave out. Empty lists of partial values, of losses and of a table's data are omitted. */
    private static void complete(JsonNode file) {
        if (!(file.get("result") instanceof ObjectNode result)) {
            return;
        }
        result.path("metrics").forEach(metric -> {
            if (metric instanceof ObjectNode fields && !fields.has(UNFINISHED)) {
                fields.putArray(UNFINISHED);
            }
            if (metric instanceof ObjectNode fields && !fields.has(KIND)) {
                fields.set(
                        KIND,
                        JsonFormat.strictMapper()
                                .valueToTree(
                                        MetricKind.ofUnit(fields.path("unit").asText())));
            }
        });
        for (JsonNode chart : result.path("charts")) {
            Iterable<JsonNode> parts =
                    chart.path(KIND).asText().equals("lines") ? chart.path("series") : List.of(chart);
            for (JsonNode part : parts) {
                if (part instanceof ObjectNode fields && !fields.has(PARTIAL)) {
                    fields.putArray(PARTIAL);
                }
            }
        }
        for (JsonNode table : result.path("tables")) {
            if (table instanceof ObjectNode fields && !fields.has(DATA)) {
                fields.putArray(DATA);
            }
        }
        if (!result.has(WARNINGS)) {
            result.putArray(WARNINGS);
        }
        if (!result.has(HIGHLIGHTS)) {
            result.set(HIGHLIGHTS, JsonFormat.strictMapper().valueToTree(Highlights.NONE));
        } else if (result.get(HIGHLIGHTS) instanceof ObjectNode highlights && !highlights.has(ANSWER)) {
            highlights.put(ANSWER, Highlights.NONE.answer());
        }
        if (result.get(HIGHLIGHTS) instanceof ObjectNode highlights && !highlights.has(LOSSES)) {
            highlights.putArray(LOSSES);
        }
    }
}
