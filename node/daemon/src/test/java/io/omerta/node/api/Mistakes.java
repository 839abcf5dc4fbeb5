package io.omerta.node.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Generates from a record, without the code that binds it, a right request and every request with one wrong field. */
public final class Mistakes {
    /** @param field as the refusal has to name it */
    public record Mistake(String field, ObjectNode request) {}

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final JsonNode FLAG = NODES.booleanNode(true);
    private static final JsonNode INTEGER = NODES.numberNode(1);
    private static final JsonNode NEGATIVE = NODES.numberNode(-1);
    private static final JsonNode FRACTION = NODES.numberNode(0.5);
    private static final JsonNode PAST_INT = NODES.numberNode(1L << 31);
    private static final JsonNode PAST_LONG = NODES.numberNode(BigInteger.ONE.shiftLeft(63));
    private static final List<JsonNode> TEXTS =
            List.of(NODES.textNode("1"), NODES.textNode("true"), NODES.textNode(""));

    private Mistakes() {}

    private static List<JsonNode> wrongValues(Type type) {
        List<JsonNode> values = new ArrayList<>(TEXTS);
        values.addAll(List.of(
                NODES.nullNode(),
                FLAG,
                INTEGER,
                NEGATIVE,
                FRACTION,
                PAST_INT,
                PAST_LONG,
                NODES.arrayNode(),
                NODES.objectNode()));
        switch (kind(type)) {
            case "boolean" -> values.remove(FLAG);
            case "int", "integer" -> values.remove(INTEGER);
            case "long" -> values.removeAll(List.of(INTEGER, PAST_INT));
            case "double" -> values.removeIf(JsonNode::isNumber);
            case "string", "byte[]" -> values.removeAll(TEXTS);
            case "list" -> values.removeIf(JsonNode::isArray);
            default -> values.removeIf(JsonNode::isObject);
        }
        return values;
    }

    private static String kind(Type type) {
        Class<?> raw = (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
        return raw.isRecord() ? "record" : raw.getSimpleName().toLowerCase(Locale.ROOT);
    }

    private static Type content(Type type) {
        Type[] arguments = ((ParameterizedType) type).getActualTypeArguments();
        return arguments[arguments.length - 1];
    }

    private static Map<String, Type> fields(Type record) {
        Map<String, Type> fields = new LinkedHashMap<>();
        for (RecordComponent component : ((Class<?>) record).getRecordComponents()) {
            JsonProperty renamed = component.getAccessor().getAnnotation(JsonProperty.class);
            if (component.isAnnotationPresent(Changes.class)) {
                fields.putAll(fields(component.getAnnotation(Changes.class).value()));
            } else {
                String name = component.getName().replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT);
                fields.put(renamed == null ? name : renamed.value(), component.getGenericType());
            }
        }
        return fields;
    }

    /** A value of the right type, in which no field is left out. */
    public static JsonNode right(Type type) {
        return switch (kind(type)) {
            case "boolean" -> FLAG;
            case "int", "integer" -> INTEGER;
            case "long" -> NODES.numberNode(1L);
            case "double" -> FRACTION;
            case "string", "byte[]" -> NODES.textNode("word");
            case "list" -> NODES.arrayNode().add(right(content(type)));
            case "map" -> NODES.objectNode().set("KEY", right(content(type)));
            default -> {
                ObjectNode record = NODES.objectNode();
                fields(type).forEach((name, field) -> record.set(name, right(field)));
                yield record;
            }
        };
    }

    public static List<Mistake> of(Class<?> record) {
        List<Mistake> all = new ArrayList<>();
        addWithin(record, "", value -> value, all);
        return all;
    }

    /** @param around makes the request that has a value at this path */
    private static void add(Type type, String path, UnaryOperator<JsonNode> around, List<Mistake> all) {
        wrongValues(type).forEach(value -> all.add(new Mistake(path, (ObjectNode) around.apply(value))));
        switch (kind(type)) {
            case "list" -> add(
                    content(type), path + "[1]", item -> around.apply(((ArrayNode) right(type)).add(item)), all);
            case "map" -> add(
                    content(type),
                    path + ".KEY",
                    item -> around.apply(NODES.objectNode().set("KEY", item)),
                    all);
            case "record" -> addWithin(type, path + ".", around, all);
            default -> {}
        }
    }

    private static void addWithin(Type record, String prefix, UnaryOperator<JsonNode> around, List<Mistake> all) {
        all.add(new Mistake(
                prefix + "surplus", (ObjectNode) around.apply(((ObjectNode) right(record)).put("surplus", 1))));
        fields(record).forEach((name, type) -> {
            for (String misspelt : List.of(name + "x", name.toUpperCase(Locale.ROOT))) {
                ObjectNode wrong = (ObjectNode) right(record);
                wrong.set(misspelt, wrong.remove(name));
                all.add(new Mistake(prefix + misspelt, (ObjectNode) around.apply(wrong)));
            }
            add(type, prefix + name, value -> around.apply(((ObjectNode) right(record)).set(name, value)), all);
        });
    }
}
