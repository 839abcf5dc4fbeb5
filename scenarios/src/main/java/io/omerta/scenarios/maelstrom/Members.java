package io.omerta.scenarios.maelstrom;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.omerta.scenarios.program.Body;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The members of a JSON object, each as its writer spelt it, so that a body is passed on without being read. */
final class Members {
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private final Map<String, String> spelt = new HashMap<>();
    private final Map<String, String> texts = new HashMap<>();

    private Members() {}

    /** Null unless the text is one JSON object. */
    static @Nullable Members of(String json) {
        byte[] bytes = json.getBytes(UTF_8);
        try (JsonParser parser = JSON.createParser(bytes)) {
            // The parser counts no bytes in what it takes for UTF-16 or UTF-32.
            if (parser.nextToken() != JsonToken.START_OBJECT
                    || parser.currentLocation().getByteOffset() < 0) {
                return null;
            }
            Members members = new Members();
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                if (parser.nextToken() == JsonToken.VALUE_STRING) {
                    members.texts.put(name, parser.getText());
                }
                int from = (int) parser.currentTokenLocation().getByteOffset();
                parser.skipChildren().finishToken();
                int length = (int) parser.currentLocation().getByteOffset() - from;
                members.spelt.put(name, new String(bytes, from, length, UTF_8));
            }
            return parser.nextToken() == null ? members : null;
        } catch (IOException malformed) {
            return null;
        }
    }

    boolean has(String name) {
        return spelt.containsKey(name);
    }

    /** Sorted. */
    List<String> names() {
        return spelt.keySet().stream().sorted().toList();
    }

    /** Whether it is spelt as an integer; 1.0 is not. */
    boolean isInteger(String name) {
        return json(name).matches("-?\\d+");
    }

    /** As JSON; "null" if it is absent. */
    String json(String name) {
        return spelt.getOrDefault(name, "null");
    }

    /** Empty unless it is a string. */
    String text(String name) {
        return texts.getOrDefault(name, "");
    }

    @Nullable
    Object value(String name) {
        return Body.value(json(name));
    }

    /** @param otherwise unless it is a whole number */
    long whole(String name, long otherwise) {
        return value(name) instanceof Long number ? number : otherwise;
    }
}
