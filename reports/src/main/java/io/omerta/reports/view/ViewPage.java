package io.omerta.reports.view;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.omerta.reports.html.InlinePage;
import io.omerta.reports.text.Markup;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * A recording as one file that needs no other. Names and texts are JSON, columns of numbers follow them in binary; all of it
 * is compressed and unpacked by the page.
 */
public final class ViewPage {
    private static final JsonFactory JSON = new JsonFactory();
    private static final Pattern GAP = Pattern.compile("\\{\\{(\\w+)}}");
    private static final InlinePage PAGE = InlinePage.of(
            ViewPage.class,
            List.of("view.css"),
            List.of("view-data.js", "view-map.js", "view-chart.js", "view-states.js", "view-conflict.js", "view.js"));

    private ViewPage() {}

    public static String html(Recording recording) {
        Map<String, String> texts = Map.of(
                "title", Markup.escape(recording.stage().title()),
                "subtitle", Markup.escape(recording.stage().subtitle()),
                "warning", Markup.escape(recording.warning()),
                "data", Base64.getEncoder().encodeToString(packed(recording)));
        String body = GAP.matcher(PAGE.text("view.html"))
                .replaceAll(gap -> Matcher.quoteReplacement(Objects.requireNonNull(texts.get(gap.group(1)))));
        return PAGE.html(recording.stage().title(), body);
    }

    /** Length of the JSON as four bytes, the JSON, then each column as 32-bit numbers, least byte first. */
    private static byte[] packed(Recording recording) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(1 << 16);
        try (GZIPOutputStream packed = new GZIPOutputStream(bytes, 1 << 16)) {
            byte[] head = head(recording);
            packed.write(ByteBuffer.allocate(Integer.BYTES)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .putInt(head.length)
                    .array());
            packed.write(head);
            for (IntColumn column : recording.columns().values()) {
                ByteBuffer numbers =
                        ByteBuffer.allocate(Integer.BYTES * column.size()).order(ByteOrder.LITTLE_ENDIAN);
                for (int i = 0; i < column.size(); i++) {
                    numbers.putInt(column.get(i));
                }
                packed.write(numbers.array());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static byte[] head(Recording recording) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(1 << 16);
        Recording.Stage stage = recording.stage();
        try (JsonGenerator json = JSON.createGenerator(bytes)) {
            json.writeStartObject();
            json.writeNumberField("begin", recording.fromNanos() / 1_000);
            json.writeNumberField("end", recording.endNanos() / 1_000);
            json.writeBooleanField("cutOff", recording.isCutOff());
            strings(json, "regions", stage.regions());
            strings(json, "regionKeys", stage.regionKeys());
            strings(json, "nodes", stage.nodes());
            json.writeFieldName("regionOf");
            json.writeArray(stage.regionOf(), 0, stage.regionOf().length);
            json.writeStringField("land", PAGE.text("land.txt"));
            strings(json, "texts", recording.texts());
            strings(json, "contents", recording.contents());
            json.writeArrayFieldStart("marks");
            for (Recording.Mark mark : recording.marks()) {
                json.writeStartObject();
                json.writeStringField("kind", mark.kind());
                json.writeStringField("text", mark.text());
                json.writeNumberField("from", mark.fromNanos() / 1_000);
                long untilNanos = Math.max(mark.fromNanos(), Math.min(mark.untilNanos(), recording.lastNanos()));
                json.writeNumberField("until", untilNanos / 1_000);
                json.writeEndObject();
            }
            json.writeEndArray();
            Conflict conflict = recording.conflict();
            if (conflict != null) {
                json.writeFieldName("conflict");
                conflict.write(json);
            }
            json.writeArrayFieldStart("status");
            for (Recording.StatusChange change : recording.statusChanges()) {
                json.writeStartArray();
                json.writeNumber(change.nanos() / 1_000);
                json.writeNumber(change.node());
                json.writeString(change.status().name().toLowerCase(Locale.ROOT));
                json.writeString(change.text());
                json.writeEndArray();
            }
            json.writeEndArray();
            json.writeObjectFieldStart("columns");
            for (Map.Entry<String, IntColumn> column : recording.columns().entrySet()) {
                json.writeNumberField(column.getKey(), column.getValue().size());
            }
            json.writeEndObject();
            json.writeEndObject();
        }
        return bytes.toByteArray();
    }

    private static void strings(JsonGenerator json, String name, List<? extends @Nullable String> values)
            throws IOException {
        json.writeArrayFieldStart(name);
        for (String value : values) {
            json.writeString(value);
        }
        json.writeEndArray();
    }
}
