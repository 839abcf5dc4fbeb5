package io.omerta.scenarios.program;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import io.omerta.sim.kernel.EventKernel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One element of a program's answer. A field that is null counts as absent. The accessors throw {@link InvalidAnswer}. */
final class Effect {
    static final int PER_ANSWER_MAX = 100_000;
    private static final int DEPTH_MAX = 1_000;

    /** Of a number that is read as one, which takes quadratic time. Those in a body are only passed on. */
    private static final int DIGITS_MAX = 1_000;

    /** The length of a line bounds numbers and names. */
    static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxNestingDepth(DEPTH_MAX)
                    .build())
            .build();

    /** The values of the field {@code do}, with their other fields. */
    enum Kind {
        DECLARE("messages", "metrics", "checks", "uses"),
        SEND("to", "type", "body", "bytes"),
        WAKE("after", "id", "name"),
        CANCEL("id"),
        BUSY("for"),
        WRITE("key", "body", "atomic"),
        APPEND("key", "body"),
        TRUNCATE("key", "length"),
        DELETE("key"),
        FLUSH("id"),
        SYNC,
        STATE("name", "detail"),
        SAMPLE("name", "value"),
        CHECK("id", "ok", "detail"),
        DECIDE("key", "value"),
        CALL("id", "op", "key", "value", "expected", "final"),
        RESULT("id", "outcome", "value"),
        WARN("text", "unanimous");

        private static final Map<String, Kind> BY_NAME = Stream.of(values())
                .collect(Collectors.toMap(Kind::toString, kind -> kind, (one, other) -> one, LinkedHashMap::new));

        @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
        private final List<String> fields;

        Kind(String... fields) {
            this.fields = List.of(fields);
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Map<String, Object> fields;
    private final Kind kind;

    private Effect(Map<String, Object> fields) {
        this.fields = fields;
        String name = String.valueOf(fields.remove("do"));
        Kind known = Kind.BY_NAME.get(name);
        if (known == null) {
            throw new InvalidAnswer("\"do\" must be one of " + String.join(", ", Kind.BY_NAME.keySet()) + "; this is "
                    + Excerpt.of(name));
        }
        this.kind = known;
        for (String field : fields.keySet()) {
            if (!kind.fields.contains(field)) {
                throw new InvalidAnswer("\"" + kind + "\" has no field \"" + Excerpt.of(field) + "\"; allowed: "
                        + String.join(", ", kind.fields));
            }
        }
        fields.values().removeIf(Body.NULL::equals);
    }

    /** Reads one answer. */
    static List<Effect> parse(byte[] line) {
        if (line.length == 2 && line[0] == '[' && line[1] == ']') {
            return List.of();
        }
        try (JsonParser parser = JSON.createParser(line)) {
            // The parser counts no bytes in UTF-16 and UTF-32, which it would otherwise accept.
            if (parser.nextToken() != JsonToken.START_ARRAY
                    || parser.currentLocation().getByteOffset() < 0) {
                throw notEffects("");
            }
            List<Effect> effects = new ArrayList<>();
            while (parser.nextToken() == JsonToken.START_OBJECT) {
                if (effects.size() == PER_ANSWER_MAX) {
                    throw new InvalidAnswer(
                            "it has more than 100,000 effects, the limit for one event; spread them over several events with \"wake\"");
                }
                effects.add(read(parser, line));
            }
            if (parser.currentToken() != JsonToken.END_ARRAY || parser.nextToken() != null) {
                throw notEffects("");
            }
            return effects;
        } catch (StreamConstraintsException e) {
            throw new InvalidAnswer(
                    "it nests arrays and objects more than 1,000 deep, the limit; send a flat list instead");
        } catch (IOException e) {
            throw notEffects(
                    e instanceof JsonProcessingException json && line[0] == '['
                            ? " (" + Excerpt.of(json.getOriginalMessage().replaceFirst("(?s)(: | \\().*", "")) + ")"
                            : "");
        }
    }

    /** Whether two answers differ only in layout, warnings and the order of an effect's fields. */
    static boolean areAlike(byte[] one, byte[] other) {
        try {
            return content(one).equals(content(other));
        } catch (InvalidAnswer wrong) {
            return false;
        }
    }

    private static List<List<Object>> content(byte[] answer) {
        return parse(answer).stream()
                .filter(effect -> effect.kind != Kind.WARN)
                .map(effect -> List.<Object>of(effect.kind, effect.fields))
                .toList();
    }

    private static InvalidAnswer notEffects(String reason) {
        return new InvalidAnswer("the line is not a JSON array of effects" + reason
                + "; answer [] to do nothing, and print everything else to standard error");
    }

    private static Effect read(JsonParser parser, byte[] line) throws IOException {
        Map<String, Object> fields = new HashMap<>();
        for (String field = parser.nextFieldName(); field != null; field = parser.nextFieldName()) {
            parser.nextToken();
            fields.put(field, field.equals("body") ? body(parser, line) : value(parser));
        }
        return new Effect(fields);
    }

    private static Body body(JsonParser parser, byte[] line) throws IOException {
        int from = (int) parser.currentTokenLocation().getByteOffset();
        parser.skipChildren().finishToken();
        return new Body(
                Arrays.copyOfRange(line, from, (int) parser.currentLocation().getByteOffset()));
    }

    private static Object value(JsonParser parser) throws IOException {
        return switch (parser.currentToken()) {
            case VALUE_STRING -> parser.getText();
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> {
                if (parser.getTextLength() > DIGITS_MAX) {
                    throw new InvalidAnswer("a number outside \"body\" has more than 1,000 digits, the limit");
                }
                yield parser.getNumberValue();
            }
            case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
            case START_ARRAY -> {
                List<Object> items = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    items.add(value(parser));
                }
                yield items;
            }
            case START_OBJECT -> {
                Map<String, Object> members = new TreeMap<>();
                for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                    parser.nextToken();
                    members.put(name, value(parser));
                }
                yield members;
            }
            default -> Body.NULL;
        };
    }

    Kind kind() {
        return kind;
    }

    boolean has(String field) {
        return fields.containsKey(field);
    }

    Body body() {
        return fields.get("body") instanceof Body body ? body : Body.NULL;
    }

    /** A field of any form as lists, maps and scalars; null if it is absent. */
    @Nullable
    Object json(String field) {
        return plain(fields.get(field));
    }

    /** The same of a body. */
    static @Nullable Object json(Body body) {
        try (JsonParser parser = JSON.createParser(body.json)) {
            parser.nextToken();
            return plain(value(parser));
        } catch (IOException e) {
            throw new InvalidAnswer("the body cannot be read: " + Excerpt.of(String.valueOf(e.getMessage())));
        }
    }

    private static @Nullable Object plain(@Nullable Object value) {
        if (value instanceof List<?> items) {
            return items.stream().map(Effect::plain).toList();
        }
        if (value instanceof Map<?, ?> members) {
            Map<Object, @Nullable Object> plain = new LinkedHashMap<>();
            members.forEach((name, member) -> plain.put(name, plain(member)));
            return plain;
        }
        return Body.NULL.equals(value) ? null : value;
    }

    String text(String field) {
        if (fields.get(field) instanceof String text) {
            return text;
        }
        throw wrong(field, "a string");
    }

    String detail() {
        return has("detail") ? text("detail") : "";
    }

    boolean flag(String field) {
        if (fields.get(field) instanceof Boolean flag) {
            return flag;
        }
        throw wrong(field, "true or false");
    }

    double number(String field) {
        if (fields.get(field) instanceof Number number && Double.isFinite(number.doubleValue())) {
            return number.doubleValue();
        }
        throw wrong(field, "a finite number");
    }

    /** Also accepts {@code 1e9}, as languages without integers write it. */
    long integer(String field, String noun, long max) {
        if (fields.get(field) instanceof Number number
                && number.doubleValue() == (double) number.longValue()
                && number.longValue() >= 0
                && number.longValue() <= max) {
            return number.longValue();
        }
        throw wrong(field, noun + " from 0 to " + max);
    }

    long nanos(String field) {
        return integer(field, "whole nanoseconds", EventKernel.MAX_TIME_NANOS);
    }

    List<String> texts(String field) {
        if (fields.getOrDefault(field, List.of()) instanceof List<?> items
                && items.stream().allMatch(String.class::isInstance)) {
            return items.stream().map(String.class::cast).toList();
        }
        throw wrong(field, "an array of strings");
    }

    Map<String, String> textsByName(String field) {
        if (fields.getOrDefault(field, Map.of()) instanceof Map<?, ?> members
                && members.values().stream().allMatch(String.class::isInstance)) {
            Map<String, String> texts = new TreeMap<>();
            members.forEach((name, text) -> texts.put((String) name, Excerpt.of((String) text)));
            return texts;
        }
        throw wrong(field, "an object of strings");
    }

    private InvalidAnswer wrong(String field, String allowed) {
        Object value = fields.get(field);
        return new InvalidAnswer("\"" + field + "\" of \"" + kind + "\" must be " + allowed + "; "
                + (value == null
                        ? "it is missing"
                        : "this is " + Excerpt.of(value instanceof String ? "\"" + value + "\"" : value.toString())));
    }
}
