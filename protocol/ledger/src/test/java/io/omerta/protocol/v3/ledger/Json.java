package io.omerta.protocol.v3.ledger;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/** A value of JSON. The elements of an array are fields that are named by their index. */
record Json(String text, Map<String, Json> fields) {
    /** @param file read in place of the resource, if there is one. Both are gzipped, with a value in each line. */
    static void forEachLine(String resource, @Nullable String file, Consumer<Json> action) {
        try (InputStream in =
                        file == null ? Json.class.getResourceAsStream(resource) : Files.newInputStream(Path.of(file));
                JsonParser parser = new JsonFactory().createParser(new GZIPInputStream(in))) {
            while (parser.nextToken() != null) {
                action.accept(read(parser));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Json read(JsonParser parser) throws IOException {
        Json json = new Json(parser.getText(), new LinkedHashMap<>());
        boolean isObject = parser.isExpectedStartObjectToken();
        if (parser.currentToken().isStructStart()) {
            while (!parser.nextToken().isStructEnd()) {
                String name = isObject ? parser.getText() : String.valueOf(json.fields.size());
                if (isObject) {
                    parser.nextToken();
                }
                json.fields.put(name, read(parser));
            }
        }
        return json;
    }

    Json get(String name) {
        return requireNonNull(fields.get(name), name);
    }

    long number() {
        return Long.parseLong(text);
    }

    PeerId peer() {
        return Vector.peer(text);
    }

    boolean isTrue() {
        return Boolean.parseBoolean(text);
    }

    Hash id() {
        return id(text);
    }

    static Hash id(String text) {
        return Hash.of(Arrays.copyOf(HexFormat.of().parseHex(text), 32));
    }

    @Nullable
    Hash previous() {
        return get("prev").text.equals("null") ? null : get("prev").id();
    }

    <T> List<T> list(Function<Json, T> element) {
        return fields.values().stream().map(element).toList();
    }

    <T> Map<PeerId, T> byPeer(Function<Json, T> value) {
        Map<PeerId, T> map = new TreeMap<>();
        fields.forEach((name, json) -> map.put(Vector.peer(name), value.apply(json)));
        return map;
    }
}
