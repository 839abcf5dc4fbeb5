package io.omerta.protocol.money.books;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads JSON values one after the other, as maps, lists, texts, whole numbers and truths. */
final class JsonLines implements AutoCloseable {
    private final JsonParser parser;

    JsonLines(InputStream in) throws IOException {
        this.parser = new JsonFactory().createParser(in);
    }

    @SuppressWarnings("unchecked")
    @Nullable
    Map<String, Object> next() throws IOException {
        return parser.nextToken() == null ? null : (Map<String, Object>) value();
    }

    private Object value() throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> {
                Map<String, Object> fields = new LinkedHashMap<>();
                while (parser.nextToken() != JsonToken.END_OBJECT) {
                    String name = parser.currentName();
                    parser.nextToken();
                    fields.put(name, value());
                }
                yield fields;
            }
            case START_ARRAY -> {
                List<Object> elements = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    elements.add(value());
                }
                yield elements;
            }
            case VALUE_NUMBER_INT -> parser.getLongValue();
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_NULL -> "";
            default -> parser.getText();
        };
    }

    @Override
    public void close() throws IOException {
        parser.close();
    }
}
