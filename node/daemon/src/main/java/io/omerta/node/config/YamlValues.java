package io.omerta.node.config;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** The values of a YAML file by their paths, as texts: a list is one line for each item. */
final class YamlValues {
    /**
     * @param line of the key, from 1
     * @param column of the key, from 1
     */
    record Given(String text, int line, int column) {}

    private final String file;
    private final Map<String, Given> values = new LinkedHashMap<>();

    private YamlValues(String file) {
        this.file = file;
    }

    /**
     * Reads a file.
     *
     * @param file its name, for messages
     * @throws InvalidConfigException if it is no YAML, or has something else than sections, texts and lists of texts
     */
    static Map<String, Given> read(String file, String content) {
        YamlValues read = new YamlValues(file);
        YAMLFactory yaml = YAMLFactory.builder()
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .build();
        try (JsonParser parser = yaml.createParser(content)) {
            JsonToken first = parser.nextToken();
            if (first == JsonToken.START_OBJECT) {
                read.section(parser, "");
            } else if (first != null && first != JsonToken.VALUE_NULL) {
                throw read.invalid(parser.currentTokenLocation(), "a configuration consists of keys and their values");
            }
            for (JsonToken more = parser.nextToken(); more != null; more = parser.nextToken()) {
                if (more.isStructStart()
                        || (more != JsonToken.VALUE_NULL && !parser.getText().isEmpty())) {
                    throw read.invalid(
                            parser.currentTokenLocation(),
                            "a configuration is one document; remove the --- before this");
                }
            }
        } catch (JsonProcessingException e) {
            throw read.invalid(
                    e.getLocation(),
                    "this is not valid YAML: "
                            + e.getOriginalMessage()
                                    .lines()
                                    .filter(line -> !line.startsWith(" ")) // where it is, which is said already
                                    .collect(Collectors.joining(", ")));
        } catch (IOException e) {
            throw new IllegalStateException("a text can always be read", e);
        }
        return read.values;
    }

    private void section(JsonParser parser, String prefix) throws IOException {
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String path = prefix + parser.currentName();
            JsonLocation at = parser.currentTokenLocation();
            JsonToken token = parser.nextToken();
            if (token == JsonToken.START_OBJECT) {
                section(parser, path + ".");
            } else if (token == JsonToken.START_ARRAY) {
                put(path, items(parser), at);
            } else {
                put(path, token == JsonToken.VALUE_NULL ? "" : text(parser), at);
            }
        }
    }

    private String items(JsonParser parser) throws IOException {
        StringBuilder items = new StringBuilder();
        for (JsonToken token = parser.nextToken(); token != JsonToken.END_ARRAY; token = parser.nextToken()) {
            if (!token.isScalarValue()) {
                throw invalid(parser.currentTokenLocation(), "an item of a list is a text here");
            }
            items.append(text(parser)).append('\n');
        }
        return items.toString();
    }

    private String text(JsonParser parser) throws IOException {
        if (parser instanceof YAMLParser yaml && yaml.isCurrentAlias()) {
            throw invalid(
                    parser.currentTokenLocation(),
                    "*" + parser.getText() + " stands for a value elsewhere; write the value itself here");
        }
        return parser.getText();
    }

    private void put(String path, String text, JsonLocation at) {
        Given before = values.put(path, new Given(text, at.getLineNr(), at.getColumnNr()));
        if (before != null) { // once in its section, and once by its whole path
            throw invalid(at, path + " is given in line " + before.line() + " already");
        }
    }

    private InvalidConfigException invalid(JsonLocation at, String what) {
        return new InvalidConfigException(
                at == null ? file + ": error: " + what : place(file, at.getLineNr(), at.getColumnNr()) + what);
    }

    /** The beginning of a message, as compilers put it. */
    static String place(String file, int line, int column) {
        return file + ":" + line + ":" + column + ": error: ";
    }
}
