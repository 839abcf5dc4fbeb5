package io.omerta.node.api;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.Base64Variants;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.protocol.language.source.Spelling;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Binds JSON to records. A component is a field with its name in snake case, and is required unless it has a {@link Default} or is
 * nullable. No value is converted, null is no value, and no integer is negative.
 *
 * <p>The fields are checked before Jackson sees them. It reports an unknown field only after it has built the record, so a misspelt
 * one would be blamed on the field that it leaves missing.
 */
public final class Binding {
    private enum Mode {
        WHOLE,
        /** A field that is left out stays so. */
        CHANGES,
        /** Nothing is refused. */
        SALVAGE
    }

    private static final int NAME_SHOWN_MAX = 60;
    private static final JsonMapper JSON = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .visibility(PropertyAccessor.IS_GETTER, Visibility.NONE)
            .defaultPropertyInclusion(JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, null))
            .defaultBase64Variant(Base64Variants.MIME_NO_LINEFEEDS.withPaddingAllowed())
            .build();

    private Binding() {}

    /** @throws InvalidRequestException if a field is unknown, mistyped or missing, or the record refuses its value */
    public static <T> T read(JsonNode json, Class<T> type) {
        try {
            return JSON.treeToValue(checked(json, JSON.constructType(type), "", Mode.WHOLE), type);
        } catch (ValueInstantiationException e) {
            throw new InvalidRequestException(
                    e.getCause() == null
                            ? e.getOriginalMessage()
                            : "" + e.getCause().getMessage(),
                    e);
        } catch (JsonMappingException e) {
            String path = e.getPath().stream()
                    .map(JsonMappingException.Reference::getFieldName)
                    .collect(Collectors.joining("."));
            throw new InvalidRequestException(named(path) + " cannot be read: " + e.getOriginalMessage(), e);
        } catch (JsonProcessingException e) {
            throw new InvalidRequestException(e.getOriginalMessage(), e);
        }
    }

    /** Makes JSON fit that was stored unchecked: drops the fields that are unknown, and converts those that are mistyped. */
    public static JsonNode salvaged(JsonNode json, Class<? extends Record> type) {
        return checked(json, JSON.constructType(type), "", Mode.SALVAGE);
    }

    /** What {@link #read} reads. */
    public static ObjectNode write(Object record) {
        return JSON.valueToTree(record);
    }

    /** Returns the value with its defaults. */
    private static JsonNode checked(JsonNode given, JavaType type, String path, Mode mode) {
        Shape shape = Shape.of(type);
        if (!shape.fits(given) && mode != Mode.SALVAGE) {
            throw new InvalidRequestException(
                    named(path) + " must be " + shape.words() + ", not " + Shape.words(given));
        }
        JsonNode value = shape.fits(given) ? given : shape.nearest(given);
        if (value.isIntegralNumber() && value.bigIntegerValue().signum() < 0) {
            if (mode != Mode.SALVAGE) {
                throw new InvalidRequestException(named(path) + " must be 0 or more, not " + value);
            }
            return shape.nearest(MissingNode.getInstance());
        }
        return switch (shape) {
            case LIST -> {
                ArrayNode items = JSON.createArrayNode();
                value.forEach(
                        item -> items.add(checked(item, type.getContentType(), path + "[" + items.size() + "]", mode)));
                yield items;
            }
            case MAP -> {
                ObjectNode entries = JSON.createObjectNode();
                value.forEachEntry(
                        (key, item) -> entries.set(key, checked(item, type.getContentType(), within(path, key), mode)));
                yield entries;
            }
            case RECORD -> record(value, Field.allOf(type.getRawClass()), path, mode);
            default -> value;
        };
    }

    private static ObjectNode record(JsonNode given, Map<String, Field> fields, String path, Mode mode) {
        given.forEachEntry((name, value) -> {
            if (!fields.containsKey(name) && mode != Mode.SALVAGE) {
                throw new InvalidRequestException(
                        "there is no field " + named(within(path, name)) + choices(name, fields.keySet()));
            }
        });
        ObjectNode record = JSON.createObjectNode();
        fields.forEach((name, field) -> {
            JsonNode value = given.path(name);
            if (value.isMissingNode() || (value.isNull() && mode == Mode.SALVAGE)) {
                if (field.isNullable() || mode == Mode.CHANGES) {
                    return;
                }
                value = absent(field, within(path, name), mode);
            }
            record.set(name, checked(value, field.type(), within(path, name), field.isChange() ? Mode.CHANGES : mode));
        });
        return record;
    }

    private static JsonNode absent(Field field, String path, Mode mode) {
        Shape shape = Shape.of(field.type());
        Default otherwise = field.otherwise();
        if (otherwise == null && mode != Mode.SALVAGE) {
            throw new InvalidRequestException(named(path) + " is missing; it must be " + shape.words());
        }
        try {
            return otherwise == null || otherwise.value().isEmpty()
                    ? shape.nearest(MissingNode.getInstance())
                    : JSON.readTree(otherwise.value());
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the default of " + path + " is not JSON", e);
        }
    }

    private static String choices(String given, Collection<String> known) {
        return known.isEmpty()
                ? "; there are none"
                : nearest(given, known) + "; the fields are " + String.join(", ", known);
    }

    /** A question in brackets, or an empty text. */
    static String nearest(String given, Collection<String> known) {
        return Spelling.suggest(shown(given), known).stream()
                .findFirst()
                .map(name -> " (did you mean \"" + name + "\"?)")
                .orElse("");
    }

    static String shown(String name) {
        return name.length() > NAME_SHOWN_MAX ? name.substring(0, NAME_SHOWN_MAX) + "..." : name;
    }

    private static String within(String path, String name) {
        return path.isEmpty() ? shown(name) : path + "." + shown(name);
    }

    private static String named(String path) {
        return path.isEmpty() ? "a request" : "\"" + path + "\"";
    }
}
